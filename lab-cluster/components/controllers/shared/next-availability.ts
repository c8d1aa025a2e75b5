// When the next ready pod becomes available. Models FindMinNextPodAvailabilityCheck of pkg/controller.
import { isPodReady, podCondition } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Now } from '../../../base/sim/sim.ts';

/** In milliseconds from now. Undefined if no pod waits for `minReadySeconds`. */
export function nextAvailability(
  minReadySeconds: number,
  active: readonly Pod[],
  { nowUs, calendar }: Now,
): number | undefined {
  const waitUs = minReadySeconds * 1_000_000;
  let nextUs: number | undefined;
  for (const pod of active) {
    const since = isPodReady(pod) ? podCondition(pod, 'Ready')?.lastTransitionTime : undefined;
    if (since === undefined) continue;
    const atUs = calendar.instantOf(since) + waitUs;
    if (atUs > nowUs && (nextUs === undefined || atUs < nextUs)) nextUs = atUs;
  }
  return nextUs === undefined ? undefined : Math.ceil((nextUs - nowUs) / 1000);
}
