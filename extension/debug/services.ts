// What the debugger uses of the rest of the extension.
import type { ManifestClient } from '../editor/manifest-client.ts';
import type { ClusterKeeper } from '../lab/cluster-keeper.ts';
import type { LabClient } from '../lab/lab-client.ts';

export interface DebugServices {
  readonly lab: LabClient;
  readonly keeper: ClusterKeeper;
  readonly reader: ManifestClient;
  readonly clusterView: { showLive(): void };
  readonly namespace: string;
  ensureCluster(): Promise<boolean>;
}
