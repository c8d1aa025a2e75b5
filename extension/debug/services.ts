// What the debugger uses of the rest of the extension.
import type { Activities } from '../activity/activities.ts';
import type { ManifestClient } from '../editor/manifest-client.ts';
import type { LabClient } from '../lab/lab-client.ts';

export interface DebugServices {
  readonly lab: LabClient;
  readonly activities: Activities;
  readonly reader: ManifestClient;
  readonly clusterView: { showLive(): void };
  readonly namespace: string;
  ensureCluster(): Promise<boolean>;
}
