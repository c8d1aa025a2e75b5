// Installs custom kinds and the pods of operators in a whole cluster, for tests. Its CRDs accept any fields.
import type { KubeEvent } from '../api/core/event/types.ts';
import type { Condition, KubeObject } from '../api/shared/object/object.ts';
import type { ClusterClient } from './cluster-client.ts';

export interface WithStatus extends KubeObject {
  readonly status?: { readonly conditions?: readonly Partial<Condition>[]; readonly [field: string]: unknown };
}

/** `resource` is `PLURAL.GROUP`. */
export function defineCustomKind(
  client: ClusterClient,
  resource: string,
  kind: string,
  { version = 'v1', scope = 'Namespaced', hasStatus = true } = {},
): void {
  const [plural = '', ...group] = resource.split('.');
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
  const versions = [{ name: version, served: true, storage: true, schema, ...(hasStatus ? { subresources: { status: {} } } : {}) }];
  const metadata = { name: resource, annotations: { 'api-approved.kubernetes.io': 'unapproved' } };
  const spec = { group: group.join('.'), scope, names: { plural, kind }, versions };
  client.post('/apis/apiextensions.k8s.io/v1/customresourcedefinitions', { metadata, spec });
}

/** Starts a pod in the namespace `default`, whose service account has the ClusterRole `role`. */
export function startOperatorPod(client: ClusterClient, name: string, container: object, role = 'cluster-admin'): void {
  client.post('/api/v1/namespaces/default/serviceaccounts', { metadata: { name } });
  client.post('/apis/rbac.authorization.k8s.io/v1/clusterrolebindings', {
    metadata: { name },
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: role },
    subjects: [{ kind: 'ServiceAccount', namespace: 'default', name }],
  });
  const spec = { serviceAccountName: name, restartPolicy: 'OnFailure', containers: [{ name: 'main', ...container }] };
  client.post('/api/v1/namespaces/default/pods', { metadata: { name }, spec });
}

export function conditionOf(client: ClusterClient, path: string, type: string): Partial<Condition> | undefined {
  const { status } = client.get<WithStatus>(path);
  return status?.conditions?.find((one) => one.type === type);
}

/** `Reason: message` of each event about an object in the namespace `default`. */
export function eventsAbout(client: ClusterClient, name: string): readonly string[] {
  const events = client.list<KubeEvent>('/api/v1/namespaces/default/events');
  return events.filter(({ involvedObject }) => involvedObject.name === name).map(({ reason, message }) => `${reason}: ${message}`);
}
