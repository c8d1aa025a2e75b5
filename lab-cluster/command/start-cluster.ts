// Starts a new cluster in virtual time, for the commands that run one without a clock.
import { bootLimitUs, type Cluster, createBootCheck } from '../index.ts';

/** False if the cluster does not start. The add-ons finish their start, too, so that later steps are those of the user's objects. */
export function bootToIdle(cluster: Cluster): boolean {
  const isUp = createBootCheck(cluster);
  const limitUs = bootLimitUs(cluster);
  while (!isUp()) if (cluster.nowUs > limitUs || !cluster.step()) return false;
  cluster.runToIdle(limitUs);
  return true;
}
