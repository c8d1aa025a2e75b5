// Divides the memory for the past of a cluster between the log of its inputs and the archive of its revisions.
import type { ClusterOptions } from '../index.ts';

const DEFAULT_MEGABYTES = 256;
/** The archive has the older ones. Without this limit, etcd would hold the versions that the archive has dropped. */
const ETCD_REVISIONS = 10_000;
/** Even the smallest input takes some memory. */
const LEAST_INPUT_BYTES = 256;

export function historyLimits(megabytes = DEFAULT_MEGABYTES): Pick<ClusterOptions, 'inputLimit' | 'archiveBytes' | 'etcdHistoryLimit'> {
  const bytes = (megabytes * 1024 * 1024) / 2;
  return { inputLimit: { count: Math.floor(bytes / LEAST_INPUT_BYTES), bytes }, archiveBytes: bytes, etcdHistoryLimit: ETCD_REVISIONS };
}
