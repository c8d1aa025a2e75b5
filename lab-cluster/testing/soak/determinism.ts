// Runs a busy history from a seed. Every JavaScript engine must produce the same hash.
import { runChaos } from './chaos.ts';

/** Returns the hash of the history with its length, so that two empty histories do not count as equal. */
export function historyOf(seed: number): { readonly hash: string; readonly events: number; readonly revision: number } {
  const { cluster } = runChaos(seed);
  return { hash: cluster.traceHash, events: cluster.eventCount, revision: cluster.revision };
}
