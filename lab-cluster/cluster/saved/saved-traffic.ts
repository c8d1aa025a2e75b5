// Saves the steady traffic from outside the cluster. A sender inside the cluster is a Deployment, which etcd keeps.
import { isPlainObject } from '../../api/shared/object/plain-object.ts';
import type { ClusterParts } from '../cluster-types.ts';
import { outsideSenders, startOutside } from '../traffic/outside-sender.ts';
import { MAX_SENDERS, startOrderOf } from '../traffic/traffic-action.ts';
import type { Machines } from '../wiring/machines.ts';
import { type SavedState, TRAFFIC } from './saved-state.ts';
import { loadOfOrder, runningLoads, startLoad } from '../traffic/workload-load.ts';

export function withTraffic(state: SavedState, machines: Machines): SavedState {
  const sent = [...outsideSenders(machines).byTarget.values()].map(({ order }) => order);
  const orders = [
    ...sent,
    ...runningLoads(machines).map(({ target, perSecond, cpuMs }) => ({ target, perSecond, cpuMs })),
  ];
  return orders.length === 0 ? state : { ...state, files: { ...state.files, [TRAFFIC]: JSON.stringify(orders) } };
}

/** Leaves out what it cannot read. */
export function resumeTraffic(parts: ClusterParts, state: SavedState | undefined): void {
  for (const entry of entriesIn(state?.files[TRAFFIC] ?? '[]').slice(0, 2 * MAX_SENDERS)) {
    if (!isPlainObject(entry)) continue;
    const read = 'cpuMs' in entry ? loadOfOrder : startOrderOf;
    const order = read({ ...entry, action: 'start' });
    if (typeof order === 'string') continue;
    if ('action' in order) startOutside(parts, order);
    else startLoad(parts, order);
  }
}

function entriesIn(text: string): readonly unknown[] {
  try {
    const entries: unknown = JSON.parse(text);
    return Array.isArray(entries) ? entries : [];
  } catch {
    return [];
  }
}
