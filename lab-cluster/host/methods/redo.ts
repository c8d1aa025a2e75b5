// Brings back the change that the last Undo took back. `redone` is missing if there was none.
import { Undo } from '../undo.ts';
import { defineMethod } from './method.ts';

export const redo = defineMethod({
  name: 'redo',
  params: {},
  run: async (lab) => ({ redone: await lab.feature(Undo).redo(), state: lab.state() }),
});
