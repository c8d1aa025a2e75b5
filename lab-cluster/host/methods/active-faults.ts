// Returns the active faults. It is cheap, so that the editor can ask after each input.
import { defineMethod } from './method.ts';

export const activeFaults = defineMethod({
  name: 'activeFaults',
  params: {},
  run: (lab) => lab.cluster.faults.marks(undefined),
});
