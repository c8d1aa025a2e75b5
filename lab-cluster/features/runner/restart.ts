// Starts the pods of workloads again, as they are or without a command that the simulation cannot judge.
import { cloneValue } from '../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { valueAt } from '../../api/shared/schema/field-path.ts';
import type { KubeApi } from '../../clients/kubectl/kube-api.ts';
import { collectionPath, objectPath, type Resource, resourceByKind } from '../../clients/kubectl/resources.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import { applyEdit } from '../../manifests/application/apply-edit.ts';
import type { FieldEdit } from '../../manifests/application/model-types.ts';
import { type PlacedContainer, workloadOf } from '../../manifests/application/workload.ts';

export const OWN_COMMANDS = ['command', 'args', 'lifecycle', 'startupProbe', 'readinessProbe', 'livenessProbe'];
/** A change of their template replaces their pods. */
export const ROLLING_KINDS = ['Deployment', 'StatefulSet', 'DaemonSet'];

const JSON_BODY = { 'content-type': 'application/json' };
/** The API server has given these to a Job, and would reject them in a new one. */
const JOB_LABELS = ['controller-uid', 'batch.kubernetes.io/controller-uid'];

export async function deletePodsOf(cluster: Cluster, api: KubeApi, workloads: readonly KubeObject[]): Promise<void> {
  const { around } = cluster.parts.application.at();
  const owners = new Set(workloads.map(({ metadata }) => metadata.uid));
  for (const { metadata } of around.ofKind('Pod').filter((pod) => owners.has(around.topOwner(pod).metadata.uid))) {
    const path = `/api/v1/namespaces/${metadata.namespace}/pods/${metadata.name}`;
    await api.request({ method: 'DELETE', path, query: { gracePeriodSeconds: '1' } });
  }
}

/** Ends a rollout that hangs: each Deployment then starts anew from its current template. */
export async function deleteReplicaSetsOf(
  cluster: Cluster,
  api: KubeApi,
  deployments: readonly KubeObject[],
): Promise<void> {
  const { around } = cluster.parts.application.at();
  const owners = new Set(deployments.map(({ metadata }) => metadata.uid));
  for (const { metadata } of around
    .ofKind('ReplicaSet')
    .filter((each) => owners.has(around.topOwner(each).metadata.uid)))
    await api.request({
      method: 'DELETE',
      path: `/apis/apps/v1/namespaces/${metadata.namespace}/replicasets/${metadata.name}`,
    });
}

/** `changed` is an edited copy of a stored workload. */
export async function restartAs(cluster: Cluster, api: KubeApi, changed: KubeObject): Promise<void> {
  const { resourceVersion: _version, ...metadata } = changed.metadata;
  const resource = resourceByKind(changed.apiVersion, changed.kind) as Resource;
  const path = objectPath(resource, metadata.namespace, metadata.name);
  if (ROLLING_KINDS.includes(changed.kind)) {
    await api.request({ method: 'PUT', path, headers: JSON_BODY, body: JSON.stringify({ ...changed, metadata }) });
    return deletePodsOf(cluster, api, [changed]);
  }
  await api.request({ method: 'DELETE', path, query: { propagationPolicy: 'Background', gracePeriodSeconds: '0' } });
  const body = cloneValue({
    ...changed,
    status: undefined,
    metadata: { ...metadata, uid: undefined, managedFields: undefined },
  });
  const generated = [
    ['spec', 'selector'],
    ...JOB_LABELS.map((label) => ['spec', 'template', 'metadata', 'labels', label]),
  ];
  for (const field of changed.kind === 'Job' ? generated : [])
    if (valueAt(body, field)) applyEdit(body, { op: 'remove', path: field });
  await api.request({
    method: 'POST',
    path: collectionPath(resource, metadata.namespace),
    headers: JSON_BODY,
    body: JSON.stringify(body),
  });
}

/** A copy without this init container, or without the command and probes of another container. */
export function withoutCommand(workload: KubeObject, container: string): KubeObject {
  const placed = containerOf(workload, container);
  const copy = cloneValue(workload);
  for (const edit of placed === undefined ? [] : skippingEdits(placed)) applyEdit(copy, edit);
  return copy;
}

export function containerOf(workload: KubeObject | undefined, name: string | undefined): PlacedContainer | undefined {
  return workload && workloadOf(workload)?.containers.find(({ container }) => container.name === name);
}

function skippingEdits({ container, path, role }: PlacedContainer): readonly FieldEdit[] {
  if (role === 'init') return [{ op: 'remove', path }];
  return OWN_COMMANDS.filter((field) => field in container).map((field) => ({ op: 'remove', path: [...path, field] }));
}
