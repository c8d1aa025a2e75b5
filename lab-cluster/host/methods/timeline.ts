// Returns the instants at which the stored state changed, for the timeline of the cluster view. With `since`, only
// later revisions.
import { amount, optional } from './checks.ts';
import { TimeTravel } from '../time-travel.ts';
import { defineMethod } from './method.ts';

export const timeline = defineMethod({
  name: 'timeline',
  params: { since: optional(amount) },
  run(lab, { since = 0 }) {
    const { cluster } = lab;
    const time = lab.feature(TimeTravel);
    const { rewindFromUs, complete, keyframes } = time.reach;
    const { store } = cluster.parts;
    return {
      fromUs: rewindFromUs,
      toUs: cluster.nowUs,
      revisions: store.revisions(since).filter(({ timeUs }) => timeUs >= rewindFromUs),
      /** When it changes, revisions that the caller has got earlier are no longer kept. */
      shape: `${complete.revision} ${keyframes} ${store.archive?.segments.at(-1)?.first.timeUs}`,
      traceHash: cluster.traceHash,
      eventCount: cluster.eventCount,
    };
  },
});
