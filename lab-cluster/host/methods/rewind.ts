// Goes back in time: runs the logged inputs again up to an instant, a revision or a number of events, and drops the
// later ones.
import { TimeTravel } from '../time-travel.ts';
import { amount, flag, optional } from './checks.ts';
import { defineMethod } from './method.ts';
import { goal, goalOf } from './time-checks.ts';

export const rewind = defineMethod({
  name: 'rewind',
  /** With `fork`, a bookmark keeps the present. */
  params: { ...goal, eventCount: optional(amount), fork: optional(flag) },
  async run(lab, { eventCount, fork = false, ...point }) {
    const end = eventCount === undefined ? goalOf(point) : { eventCount };
    const cause = fork ? 'fork' : undefined;
    await lab.feature(TimeTravel).rewind(end, cause);
    return lab.state();
  },
});
