// A snapshot is the result of a history: objects, files, the newest logs and active faults. Any later release can start
// it without a replay.
import type { Micros } from '../../../base/sim/sim.ts';
import type { Cluster } from '../../cluster-types.ts';
import { type SavedFault, savedFaults } from '../../faults/saved-faults.ts';
import { saveLogs } from '../../saved/saved-logs.ts';
import type { SavedState } from '../../saved/saved-state.ts';
import { stateAtRevision } from '../earlier-state.ts';

export interface Snapshot {
  readonly state: SavedState;
  /** The date in the cluster. */
  readonly dateMs: number;
  /** Absent if they are not known. See `migrations/unsaved-faults.ts`. */
  readonly faults?: readonly SavedFault[] | undefined;
}

/** Undefined before etcd has ever started. */
export function takeSnapshot(cluster: Cluster): Snapshot | undefined {
  const all = cluster.save(undefined, 'all');
  if (all === undefined) return undefined;
  const { history, ...newest } = all.etcd;
  return {
    // Old revisions matter only while they fill etcd's quota.
    state: {
      ...all,
      etcd: history?.alarms.length ? all.etcd : newest,
      files: { ...all.files, ...saveLogs(cluster.parts) },
    },
    dateMs: cluster.dateMs,
    faults: savedFaults(cluster),
  };
}

/**
 * Without a replay. Simplified: it has the disks and the clock of the present. Undefined if the revision is not kept.
 */
export function earlierSnapshot(cluster: Cluster, revision: number, timeUs: Micros): Snapshot | undefined {
  const state = stateAtRevision(cluster, revision);
  return state && { state, dateMs: cluster.dateMs, faults: savedFaults(cluster, timeUs) };
}
