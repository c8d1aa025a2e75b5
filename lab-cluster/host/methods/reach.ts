// Says which part of the past can be reached, and how exactly. With a revision or an instant, it also returns the
// nearest kept revision.
import { clockOf, reachText } from '../../cluster/time/reach.ts';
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
    const reachesEarlier = time.isBeforeRestart({ timeUs: time.reach.rewindFromUs - 1 });
    const rewinds = reachesEarlier ? acrossRestarts(time.reach.rewindBeforeUs) : replayed;
    return { ...time.reach, text: [kept, rewinds] as const, nearest, isBeforeRestart };
  },
});

function acrossRestarts(logFullUs: number | undefined): string {
  return logFullUs === undefined
    ? 'You can rewind to any moment, also before the cluster last started.'
    : `You can rewind to any moment before ${clockOf(logFullUs)}, when the log of inputs became full.`;
}
