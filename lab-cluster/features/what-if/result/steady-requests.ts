// Counts the steady requests that the Services of an edit have got, and makes their lane.
import type { Cluster } from '../../../cluster/cluster-types.ts';
import { RequestEnds } from '../../../cluster/observe/requests/request-ends.ts';
import { requestsLane } from '../../../explain/boxes/workload/workload-requests.ts';
import type { TimeWindow } from '../../../explain/boxes/workload/workload-source.ts';
import type { Lane } from '../../../pictures/inside/lane-types.ts';

/**
 * `failed` is undefined without any request. A status from 400 to 499 is no failure, because a sound server may lack
 * the page.
 */
export function steadyRequests(
  cluster: Cluster,
  keys: readonly string[],
  window: TimeWindow,
): { lane: Lane; failed: number | undefined } {
  const ends = new RequestEnds(cluster.parts.store, undefined);
  const requests = [...cluster.parts.packets.requests.since(window.fromUs)].flatMap((request) => {
    const { startUs, origin, isReplaced, result, loss, outcome } = request;
    const isOwn = origin === 'program' && !isReplaced && keys.includes(`services/${ends.serviceOf(request)}`);
    if (!isOwn || startUs > window.toUs || (result === undefined && loss === undefined)) return [];
    const hasFailed = result === undefined || (result.failure !== '' && !result.status.startsWith('4'));
    return { atUs: startUs, hasFailed, isRefused: outcome === 'refused', pod: undefined };
  });
  const [object = ''] = keys;
  const lane = requestsLane({ object, why: (key) => cluster.why(key) }, requests, window);
  return { lane, failed: requests.length === 0 ? undefined : requests.filter(({ hasFailed }) => hasFailed).length };
}
