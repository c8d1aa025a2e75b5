// NamespaceAutoProvision creates the namespace of a new object. NamespaceExists only rejects an object without one.
// Models apiserver's plugin/pkg/admission/namespace.
import { namespaces } from '../../../../api/core/namespace/kind.ts';
import { notFoundStatus } from '../../../../api/shared/errors/status-errors.ts';
import type { AdmissionEnv, AdmissionPlugin, AdmissionRequest } from '../../../apiserver/admission/plugin.ts';
import { registryKey } from '../../../apiserver/storage/registry-key.ts';

export const namespaceAutoProvision: AdmissionPlugin = {
  name: 'NamespaceAutoProvision',
  handles: ({ operation, kind, dryRun }) => operation === 'CREATE' && kind.namespaced && !dryRun,
  ready: hasNamespace,
  *prepare({ namespace: name }, { ask, ctx }) {
    yield* ask(
      { method: 'POST', path: '/api/v1/namespaces', body: { apiVersion: 'v1', kind: 'Namespace', metadata: { name } } },
      ctx,
    );
  },
};

export const namespaceExists: AdmissionPlugin = {
  name: 'NamespaceExists',
  handles: ({ operation, kind }) => operation !== 'CONNECT' && kind.namespaced,
  validate: (request, env) =>
    hasNamespace(request, env) ? undefined : notFoundStatus(namespaces, request.namespace ?? ''),
};

function hasNamespace({ namespace = '' }: AdmissionRequest, { cache }: AdmissionEnv): boolean {
  return cache.get(namespaces, registryKey(namespaces, undefined, namespace)) !== undefined;
}
