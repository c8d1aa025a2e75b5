// Returns the next frame of Home's small cluster, which the first call creates.
import { SmallClusterHolder } from '../small-cluster-holder.ts';
import { numberFrom, optional, text } from './checks.ts';
import { defineMethod } from './method.ts';

export const smallCluster = defineMethod({
  name: 'smallCluster',
  params: { elapsedMs: numberFrom(0, 1000, 'between 0 and 1000'), deletePod: optional(text) },
  run(lab, { elapsedMs, deletePod }) {
    const { cluster } = lab.feature(SmallClusterHolder);
    return deletePod === undefined ? cluster.advance(elapsedMs) : cluster.deletePod(deletePod);
  },
});
