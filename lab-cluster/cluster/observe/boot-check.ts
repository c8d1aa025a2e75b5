// A cheap check whether a cluster has started, for loops that ask after every event. `Cluster.boot()` costs more than an event.
import type { Cluster } from '../cluster-types.ts';

/** A start takes about two thousand events. With ten nodes, one call of `boot()` costs as much as a dozen events. */
const CALLS_BETWEEN_CHECKS = 64;
/** The cost of `boot()` grows with its steps, one for each node. */
const CALLS_PER_STEP = 4;
/** Near the end of a start, events are rare, so the number of calls is not enough. */
const US_BETWEEN_CHECKS = 100_000;

/** Returns a function that is true once every boot step is done. It checks after some calls, and every 100 virtual milliseconds. */
export function createBootCheck(cluster: Cluster): () => boolean {
  let callsLeft = 0;
  let checkedUs = 0;
  return () => {
    if (callsLeft-- > 0 && cluster.nowUs - checkedUs < US_BETWEEN_CHECKS) return false;
    checkedUs = cluster.nowUs;
    const steps = cluster.boot();
    callsLeft = Math.max(CALLS_BETWEEN_CHECKS, steps.length * CALLS_PER_STEP) - 1;
    return steps.every((step) => step.done);
  };
}
