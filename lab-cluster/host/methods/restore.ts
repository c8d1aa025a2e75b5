// Starts every process again, with etcd's keys of an earlier revision. A bookmark keeps the present, unless `fork` is
// false.
import { TimeTravel } from '../time-travel.ts';
import { flag, optional } from './checks.ts';
import { defineMethod } from './method.ts';
import { goal, goalOf } from './time-checks.ts';

export const restore = defineMethod({
  name: 'restore',
  params: { ...goal, fork: optional(flag) },
  run: async (lab, { fork = true, ...point }) => ({
    left: await lab.feature(TimeTravel).restore(goalOf(point), { fork }),
    state: lab.state(),
  }),
});
