// A cheap check whether a cluster has started, for loops that ask after every event. `Cluster.boot()` costs more than
// an event.
import type { Cluster } from '../cluster-types.ts';
import { waitsForNode } from './observe-boot.ts';

/** A start takes about two thousand events. With ten nodes, one call of `boot()` costs as much as a dozen events. */
const CALLS_BETWEEN_CHECKS = 64;
/** The cost of `boot()` grows with its steps, one for each node. */
const CALLS_PER_STEP = 4;
/** Near the end of a start, events are rare, so the number of calls is not enough. */
const US_BETWEEN_CHECKS = 100_000;
const MIN_LIMIT_US = 120_000_000;
/** Controllers keep their rate limits, so each node adds about 60 ms to a start. */
const LIMIT_PER_NODE_US = 100_000;

/** A start fails if it takes more virtual time than this. */
export function bootLimitUs(cluster: Cluster): number {
  return Math.max(MIN_LIMIT_US, cluster.parts.machines.nodes.length * LIMIT_PER_NODE_US);
}

/**
 * Returns a function that is true once every boot step is done. It checks after some calls, and every 100 virtual
 * milliseconds.
 */
export function createBootCheck(cluster: Cluster): () => boolean {
  let callsLeft = 0;
  let checkedUs = 0;
  let callsBetween = 0;
  // The parts that the last `boot()` found unfinished. While one of these nodes still waits, another `boot()` is
  // needless.
  let unfinished: string[] = [];
  return () => {
    if (callsLeft-- > 0 && cluster.nowUs - checkedUs < US_BETWEEN_CHECKS) return false;
    checkedUs = cluster.nowUs;
    const { machines, store } = cluster.parts;
    while (unfinished.length > 0 && !waitsForNode(machines, store, unfinished.at(-1) as string)) unfinished.pop();
    if (unfinished.length === 0) {
      const steps = cluster.boot();
      callsBetween = Math.max(CALLS_BETWEEN_CHECKS, steps.length * CALLS_PER_STEP) - 1;
      unfinished = steps.filter(({ done }) => !done).map(({ part }) => part);
    }
    callsLeft = callsBetween;
    return unfinished.length === 0;
  };
}
