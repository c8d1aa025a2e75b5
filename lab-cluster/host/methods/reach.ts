// Says which part of the past can be reached, and how exactly. With a revision or an instant, it also returns the nearest kept revision.
import { reachText } from '../../cluster/time/reach.ts';
import { TimeTravel } from '../time-travel.ts';
import { defineMethod } from './method.ts';
import { goal } from './time-checks.ts';

export const reach = defineMethod({
  name: 'reach',
  params: goal,
  run(lab, { revision, timeUs }) {
    const { cluster } = lab;
    const time = lab.feature(TimeTravel);
    const { archive } = cluster.parts.store;
    const wanted = revision ?? cluster.parts.store.revisionAt(timeUs);
    const segment = timeUs === undefined ? archive?.holding(wanted) : archive?.at(timeUs);
    const nearest = segment?.nearest(wanted) ?? { revision: cluster.revision, timeUs: cluster.nowUs };
    const isBeforeRestart = time.isBeforeRestart(timeUs === undefined ? { revision: wanted } : { timeUs });
    const [kept, replayed] = reachText(time.reach);
    const earlier = time.isBeforeRestart({ timeUs: time.reach.rewindFromUs - 1 }) ? ' It also reaches the time before the restart.' : '';
    return { ...time.reach, text: [kept, replayed + earlier] as const, nearest, isBeforeRestart };
  },
});
