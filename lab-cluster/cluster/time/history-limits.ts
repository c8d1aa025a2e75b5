// Divides the memory for the past of a cluster between the log of its inputs and the archive of its revisions.
import type { ClusterOptions } from '../cluster-types.ts';

/** The default of upstream's --etcd-compaction-interval. */
export const COMPACTION_INTERVAL_MS = 300_000;
const DEFAULT_MEGABYTES = 256;
/** The archive has the older ones. Without this limit, etcd would hold the versions that the archive has dropped. */
const ETCD_REVISIONS = 10_000;
/** Even the smallest input takes some memory. */
const MIN_INPUT_BYTES = 256;

type HistoryLimits = Pick<ClusterOptions, 'inputLimit' | 'archiveBytes' | 'etcdHistoryLimit' | 'compactionIntervalMs'>;

export function historyLimits(megabytes = DEFAULT_MEGABYTES): HistoryLimits {
  const bytes = (megabytes * 1024 * 1024) / 2;
  return {
    inputLimit: { count: Math.floor(bytes / MIN_INPUT_BYTES), bytes },
    archiveBytes: bytes,
    etcdHistoryLimit: ETCD_REVISIONS,
    compactionIntervalMs: COMPACTION_INTERVAL_MS,
  };
}
