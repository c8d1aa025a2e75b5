// Says which part of the past can be reached, and how exactly. With a revision or an instant, it also returns the
// nearest kept revision.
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
    const reachesEarlier = time.isBeforeRestart({ timeUs: time.reach.rewindFromUs - 1 });
    const isOpenEnded = reachesEarlier && time.reach.rewindBeforeUs === undefined;
    const earlier = reachesEarlier ? ' It also reaches the time before the restart.' : '';
    const rewinds = isOpenEnded
      ? 'You can rewind to any moment, also before the cluster last started.'
      : replayed + earlier;
    return { ...time.reach, text: [kept, rewinds] as const, nearest, isBeforeRestart };
  },
});
