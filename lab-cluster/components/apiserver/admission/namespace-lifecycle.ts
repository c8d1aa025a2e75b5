// NamespaceLifecycle: rejects new objects in a missing or terminating namespace, and the deletion of system namespaces.
// Models apiserver/pkg/admission/plugin/namespace/lifecycle.
import { namespaces } from '../../../api/core/namespace/kind.ts';
import { forbiddenStatus, notFoundStatus } from '../../../api/shared/errors/status-errors.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import { registryKey } from '../storage/registry-key.ts';
import type { AdmissionPlugin } from './plugin.ts';

const PERMANENT = new Set(['default', 'kube-system', 'kube-public']);

export const namespaceLifecycle: AdmissionPlugin = {
  name: 'NamespaceLifecycle',
  handles: (request) =>
    request.operation === 'DELETE'
      ? request.kind.collection === 'namespaces'
      : request.operation !== 'CONNECT' && request.kind.namespaced,
  mutate: (request, { cache, release }) => {
    if (request.operation === 'DELETE') {
      return PERMANENT.has(request.name)
        ? forbiddenStatus(namespaces, request.name, 'this namespace may not be deleted')
        : undefined;
    }
    if (request.operation === 'UPDATE' && release.has('UpdatesWithoutNamespace')) return undefined;
    const name = request.namespace ?? '';
    const namespace = cache.get(namespaces, registryKey(namespaces, undefined, name));
    if (namespace === undefined) return notFoundStatus(namespaces, name);
    if (request.operation !== 'CREATE' || namespace.status.phase !== 'Terminating') return undefined;
    const why = `unable to create new content in namespace ${name} because it is being terminated`;
    return terminating(forbiddenStatus(request.kind, request.name, why), name);
  },
};

function terminating(status: Status, namespace: string): Status {
  const cause = {
    reason: 'NamespaceTerminating',
    message: `namespace ${namespace} is being terminated`,
    field: 'metadata.namespace',
  };
  return { ...status, details: { ...status.details, causes: [cause] } };
}
