// A snapshot is the result of a history: objects, files and active faults. Any later release can start it without a replay.
import type { Micros } from '../../../base/sim/sim.ts';
import type { Cluster } from '../../cluster-types.ts';
import { type SavedFault, savedFaults } from '../../faults/saved-faults.ts';
import { saveEmptyDirs } from '../../saved/saved-empty-dirs.ts';
import type { SavedState } from '../../saved/saved-state.ts';
import { disksTooLarge } from '../../saved/saved-volumes.ts';
import { stateAtRevision } from '../earlier-state.ts';

export interface Snapshot {
  readonly state: SavedState;
  /** The date in the cluster. */
  readonly dateMs: number;
  /** Absent if they are not known. Releases before 0.10 did not save them. */
  readonly faults?: readonly SavedFault[] | undefined;
  /** The volumes and nodes whose files the state lacks, because they exceed the limit. If this is absent, it also lacks emptyDirs. */
  readonly tooLarge?: readonly string[] | undefined;
}

/** Undefined before etcd has ever started. */
export function takeSnapshot(cluster: Cluster): Snapshot | undefined {
  const all = cluster.save(undefined, 'all');
  if (all === undefined) return undefined;
  const { machines } = cluster.parts;
  const { history, ...newest } = all.etcd;
  const emptyDirs = saveEmptyDirs(machines);
  return {
    // Old revisions matter only while they fill etcd's quota.
    state: { ...all, etcd: history?.alarms.length ? all.etcd : newest, files: { ...all.files, ...emptyDirs.files } },
    dateMs: cluster.dateMs,
    faults: savedFaults(cluster),
    tooLarge: [...disksTooLarge(machines), ...emptyDirs.tooLarge],
  };
}

/** Without a replay. Simplified: it has the disks and the clock of the present. Undefined if the revision is not kept. */
export function earlierSnapshot(cluster: Cluster, revision: number, timeUs: Micros): Snapshot | undefined {
  const state = stateAtRevision(cluster, revision);
  return state && { state, dateMs: cluster.dateMs, faults: savedFaults(cluster, timeUs) };
}
