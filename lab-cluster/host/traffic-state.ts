// Tells the editor which objects get steady traffic, so that its menus offer either to send it or to stop it.
import type { Cluster } from '../cluster/cluster-types.ts';
import { outsideSenders } from '../cluster/traffic/outside-sender.ts';
import { runningTraffic } from '../cluster/traffic/traffic-action.ts';

const known = new WeakMap<Cluster, { readonly moment: string; readonly trafficTo: readonly string[] }>();

/**
 * The state is read after every slice, so the senders inside the cluster are looked up only once in a virtual second.
 */
export function trafficState(cluster: Cluster): { readonly trafficTo?: readonly string[] } {
  const moment = `${outsideSenders(cluster.parts.machines).changes} ${Math.floor(cluster.nowUs / 1_000_000)}`;
  const last = known.get(cluster);
  const trafficTo =
    last?.moment === moment ? last.trafficTo : runningTraffic(cluster.parts).map(({ target }) => target);
  known.set(cluster, { moment, trafficTo });
  return trafficTo.length === 0 ? {} : { trafficTo };
}
