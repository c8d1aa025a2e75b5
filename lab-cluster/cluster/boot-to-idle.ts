// Starts a new cluster in virtual time, for the commands that run one without a clock.
import type { Cluster } from './cluster-types.ts';
import { bootLimitUs, createBootCheck } from './observe/boot-check.ts';

/**
 * False if the cluster does not start. The add-ons finish their start, too, so that later steps are those of the user's objects.
 * It calls `stepped` after each event.
 */
export function bootToIdle(cluster: Cluster, stepped?: () => void): boolean {
  const isUp = createBootCheck(cluster);
  const limitUs = bootLimitUs(cluster);
  while (!isUp()) {
    if (cluster.nowUs > limitUs || !cluster.step()) return false;
    stepped?.();
  }
  cluster.runToIdle(limitUs, stepped);
  return true;
}
