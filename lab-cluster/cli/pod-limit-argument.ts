// Checks the flag --pod-limit. A cluster that fills Node's heap ends with a crash, so a limit that does not fit is
// refused at once.
import { getHeapStatistics } from 'node:v8';
import { wholeNumber } from '../features/cluster-commands/command-line.ts';
import { DEFAULT_POD_LIMIT, MAX_POD_LIMIT, type SavedState } from '../index.ts';

/** With the pod's share of nodes, events and old revisions, and with room for garbage. */
const HEAP_BYTES_PER_POD = 40 * 1024;
/** With less, garbage collection takes half of the time before the limit is reached. */
const ADVISED_BYTES_PER_POD = 58 * 1024;
const MEBIBYTE = 1024 * 1024;

export function podLimitProblem(text: string | undefined, heapBytes?: number): string | undefined {
  if (text === undefined) return undefined;
  const limit = wholeNumber(text) ?? 0;
  if (limit < 1 || limit > MAX_POD_LIMIT) return `--pod-limit takes 1 to ${MAX_POD_LIMIT}, not "${text}"`;
  const [needed, has] = [limit * HEAP_BYTES_PER_POD, heapBytes ?? getHeapStatistics().heap_size_limit];
  if (limit <= DEFAULT_POD_LIMIT || needed <= has) return undefined;
  const [neededMiB, advisedMiB] = [needed, limit * ADVISED_BYTES_PER_POD].map((bytes) => Math.ceil(bytes / MEBIBYTE));
  return `${limit} pods need a heap of at least ${neededMiB} MiB, and Node allows ${Math.floor(has / MEBIBYTE)} MiB. Set NODE_OPTIONS=--max-old-space-size=${advisedMiB}`;
}

/** A data directory does not keep the limit, so a saved cluster may be above it. */
export function podLimitWarnings(saved: SavedState | undefined, limit = DEFAULT_POD_LIMIT): readonly string[] {
  const count = saved?.etcd.keys.filter(({ key }) => key.startsWith('/registry/pods/')).length ?? 0;
  if (count <= limit) return [];
  return [
    `the saved cluster has ${count} pods, and the limit is ${limit}. It accepts no new ones, unless you set a higher --pod-limit`,
  ];
}
