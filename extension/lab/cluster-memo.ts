// Keeps a list of the extension with the running cluster, so that the list returns and ends with that cluster.
import type { Subscription } from './emitter.ts';
import type { LabClient } from './lab-client.ts';

export interface ClusterMemo<Entry> extends Subscription {
  save(entries: readonly Entry[]): void;
}

/**
 * Calls `restore` when a cluster with entries has started. A call fails only if the cluster has ended, which needs no
 * message.
 */
export function createMemo<Entry>(
  lab: LabClient,
  name: string,
  restore: (entries: readonly Entry[]) => unknown,
): ClusterMemo<Entry> {
  const read = async (): Promise<void> => {
    const entries = await lab.call('memo', { name });
    if (entries.length > 0) await restore(entries as readonly Entry[]);
  };
  const subscription = lab.onNewCluster(() => void read().catch(() => undefined));
  return {
    save: (entries) => void lab.call('memo', { name, entries }).catch(() => undefined),
    dispose: () => subscription.dispose(),
  };
}
