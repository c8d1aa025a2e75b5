// Runs `ms` of virtual time as fast as it can, then continues at the previous speed. A paused cluster stays paused.
import { duration } from './checks.ts';
import { defineMethod } from './method.ts';

export const skip = defineMethod({
  name: 'skip',
  params: { ms: duration },
  run: (lab, { ms }) => lab.runFast(ms, () => false),
});
