// Continues from an earlier point, and keeps the present as a bookmark. It rewinds if the log of inputs allows it, and
// otherwise restores.
import { TimeTravel } from '../time-travel.ts';
import { defineMethod } from './method.ts';
import { goal, goalOf } from './time-checks.ts';

export const fork = defineMethod({
  name: 'fork',
  params: goal,
  async run(lab, point) {
    const { isExact, bookmark } = await lab.feature(TimeTravel).fork(goalOf(point));
    return { isExact, left: bookmark, state: lab.state() };
  },
});
