// Builds the state for a restore: etcd's keys of an earlier revision, with the disks and the clock of the present.
import type { Pod } from '../../api/core/pod/types.ts';
import type { KeyValue } from '../../components/etcd/api.ts';
import type { Cluster } from '../cluster-types.ts';
import { saveRecords } from '../saved/saved-records.ts';
import type { SavedState } from '../saved/saved-state.ts';

/** The API server gives its Events leases of this length. */
const EVENT_LEASE_SECONDS = 3600;

/** Undefined if the revision is not kept. */
export function stateAtRevision(cluster: Cluster, revision: number): SavedState | undefined {
  const present = cluster.save();
  if (present === undefined || revision === present.etcd.revision) return present;
  const versions = cluster.parts.store.keysAt(revision);
  if (versions === undefined) return undefined;
  const { leases } = present.etcd;
  const known = new Set([0, ...leases.leases.map(({ id }) => id)]);
  // Simplified: a lease that has ended since then starts again with one hour, whatever its length was.
  const ended = [...new Set(versions.map(({ lease }) => lease))].filter((id) => !known.has(id));
  const etcd = {
    ...present.etcd,
    revision,
    leases: { ...leases, leases: [...leases.leases, ...ended.map((id) => ({ id, ttlSeconds: EVENT_LEASE_SECONDS }))] },
    keys: versions.map(({ commit: _, ...key }: KeyValue) => key),
  };
  const pods = (cluster.parts.store.listAtRevision('pods', revision) ?? []) as readonly Pod[];
  return { ...present, etcd, files: { ...present.files, ...saveRecords(cluster.parts.kernel, pods) } };
}
