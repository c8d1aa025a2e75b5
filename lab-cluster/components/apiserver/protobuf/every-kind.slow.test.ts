// Typed Go clients send protobuf for every kind that supports it. So every endpoint that accepts an object must accept
// protobuf too.
import { expect, it } from 'vitest';
import { type Kind, pathOf } from '../../../api/kind.ts';
import { kinds } from '../../../api/registry.ts';
import { NEWEST_RELEASE } from '../../../api/shared/releases/release.ts';
import type { ApiResponse } from '../../../api/shared/requests/request.ts';
import { createApiLab } from '../../../testing/fixtures/api-lab.ts';
import { minimalObject } from '../../../testing/fixtures/minimal-objects.ts';
import { subresourceOf } from '../subresources/registry.ts';
import { encodeProtobuf, isInProtobuf } from './encode-protobuf.ts';

const PROTOBUF = { 'content-type': 'application/vnd.kubernetes.protobuf' };
/** The bodies with which these subresources are created. */
const POSTED: Readonly<Record<string, object>> = {
  binding: { apiVersion: 'v1', kind: 'Binding', metadata: { name: 'least' }, target: { kind: 'Node', name: 'least' } },
  eviction: { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name: 'least' } },
  token: { apiVersion: 'authentication.k8s.io/v1', kind: 'TokenRequest', spec: { audiences: ['a'] } },
};
/** These connect to a pod, a Service or a kubelet, and take no object. */
const CONNECTING: ReadonlySet<string> = new Set(['attach', 'exec', 'portforward', 'proxy']);

it('every kind and every subresource accepts a protobuf body', () => {
  const lab = createApiLab({ release: NEWEST_RELEASE });
  lab.post('/api/v1/namespaces/default/serviceaccounts', { metadata: { name: 'default' } });
  const send = (method: 'POST' | 'PUT', path: string, body: unknown): ApiResponse =>
    lab.ask({ method, path, headers: PROTOBUF, body: encodeProtobuf(body as object) });
  const rejected: string[] = [];
  const accepted: string[] = [];
  const note = (what: string, { code, body }: ApiResponse): void => {
    if (code === 200 || code === 201) accepted.push(what);
    else rejected.push(`${what}: ${code} ${(body as { readonly message?: string }).message}`);
  };
  for (const kind of kinds.filter((one) => one.computed !== true && isInProtobuf(one))) {
    const object = minimalObject(kind.group, kind.version, kind.kind);
    const at = pathOf(kind, kind.namespaced ? 'default' : undefined, object.metadata.name);
    note(`POST ${kind.resource}`, send('POST', at.slice(0, at.lastIndexOf('/')), object));
    // The server itself writes the status of some new objects.
    lab.run(1000);
    note(`PUT ${kind.resource}`, send('PUT', at, lab.get(at).body));
    for (const name of namesOfSubresources(kind).filter((one) => !CONNECTING.has(one))) {
      const subresource = subresourceOf(name);
      const shown = subresource?.get === undefined ? lab.get(at) : lab.get(`${at}/${name}`);
      if (subresource?.update !== undefined)
        note(`PUT ${kind.resource}/${name}`, send('PUT', `${at}/${name}`, shown.body));
      if (subresource?.create !== undefined)
        note(`POST ${kind.resource}/${name}`, send('POST', `${at}/${name}`, POSTED[name]));
    }
    // Another version of the kind may follow, which uses the same name.
    lab.delete(at);
  }
  expect(rejected).toEqual([]);
  expect(accepted).toContain('PUT resourcequotas/status');
  expect(accepted.length).toBeGreaterThan(120);
});

/** An eviction deletes the pod, so it comes last. */
function namesOfSubresources({ subresources }: Kind): readonly string[] {
  return [...subresources.filter((name) => name !== 'eviction'), ...subresources.filter((name) => name === 'eviction')];
}
