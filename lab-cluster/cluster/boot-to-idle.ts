// Starts a new cluster in virtual time, for the commands that run one without a clock.
import type { Cluster } from './cluster-types.ts';
import { bootLimitUs, createBootCheck } from './observe/boot-check.ts';
import type { Pod } from '../api/core/pod/types.ts';

const ADDON_STEP_US = 1_000_000;
const MAX_ADDON_STEPS = 90;

/**
 * False if the cluster does not start. The add-ons finish their start, too, so that later steps are those of the user's
 * objects. It calls `stepped` after each event.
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

/**
 * Whether the pods of a new cluster are ready. The metrics server takes longest, because its first probe waits 20
 * seconds.
 */
function hasReadyAddons({ parts: { store }, idle }: Cluster): boolean {
  const isReady = ({ status }: Pod): boolean =>
    status.conditions?.some((each) => each.type === 'Ready' && each.status === 'True') === true;
  return idle && store.listAt<Pod>('pods').every(isReady);
}

/** Like `bootToIdle`, but it also waits until the add-ons are ready. Throws an error if the cluster does not start. */
export function bootWithAddons(cluster: Cluster): Cluster {
  if (!bootToIdle(cluster)) throw new Error('the cluster did not start');
  return waitForAddons(cluster);
}

export function waitForAddons(cluster: Cluster): Cluster {
  for (let step = 0; step < MAX_ADDON_STEPS; step++) {
    cluster.runUntil(cluster.nowUs + ADDON_STEP_US);
    if (hasReadyAddons(cluster)) break;
  }
  return cluster;
}
