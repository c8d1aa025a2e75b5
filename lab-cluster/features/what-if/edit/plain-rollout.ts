// Replaces the pods of a third copy without changing them. What that copy loses, any rollout would lose, so it isn't
// the edit's fault.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { objectPath, type Resource, resourceByKind } from '../../../clients/kubectl/resources.ts';
import { ROLLING_KINDS } from '../../runner/restart.ts';
import type { CopyRun } from '../run/copy-run.ts';
import type { EditedObject } from './applied-edit.ts';

/** The existing workloads that the edit has changed, as they were before. */
export function editedWorkloads(edited: readonly EditedObject[]): readonly KubeObject[] {
  return edited.flatMap(({ before }) => (before !== undefined && ROLLING_KINDS.includes(before.kind) ? before : []));
}

/** As `kubectl rollout restart` does. */
export function restartRollouts({ api, cluster }: CopyRun, workloads: readonly KubeObject[]): void {
  const annotations = { 'kubectl.kubernetes.io/restartedAt': new Date(cluster.dateMs).toISOString() };
  const body = { spec: { template: { metadata: { annotations } } } };
  for (const { apiVersion, kind, metadata } of workloads) {
    const path = objectPath(resourceByKind(apiVersion, kind) as Resource, metadata.namespace, metadata.name);
    api.requestNow({ method: 'PATCH', path, headers: { 'content-type': 'application/merge-patch+json' }, body });
  }
}
