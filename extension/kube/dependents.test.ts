// Tests that all dependents of an object are found: through its owned objects, and in a namespace.
import { expect, test } from 'vitest';
import type { WatchEvent } from '../../lab-cluster/index.ts';
import { refText } from '../../lab-cluster/clients/kubectl/resources.ts';
import { findDependents } from './dependents.ts';
import { LiveStore } from './live-store.ts';

const meta = (name: string, owner?: string): object => ({
  name,
  namespace: 'shop',
  uid: `uid-${name}`,
  ...(owner !== undefined && {
    ownerReferences: [
      { apiVersion: 'apps/v1', kind: 'ReplicaSet', name: owner, uid: `uid-${owner}`, controller: true },
    ],
  }),
});
const objects: Readonly<Record<string, readonly object[]>> = {
  namespaces: [{ kind: 'Namespace', metadata: { name: 'shop', uid: 'shop' } }],
  deployments: [{ kind: 'Deployment', metadata: meta('web') }],
  replicasets: [{ kind: 'ReplicaSet', metadata: meta('web-1', 'web') }],
  pods: [
    { kind: 'Pod', metadata: meta('web-1-a', 'web-1') },
    { kind: 'Pod', metadata: meta('alone') },
  ],
  configmaps: [{ kind: 'ConfigMap', metadata: meta('kube-root-ca.crt') }],
  endpointslices: [{ kind: 'EndpointSlice', metadata: meta('web-x', 'web') }],
};

function storeOfObjects(): LiveStore {
  const store = new LiveStore({
    request: () => Promise.reject(new Error('not asked')),
    watch: (path, listener) => {
      const listed = objects[path.split('/').at(-1) ?? ''] ?? [];
      queueMicrotask(() => listener.frames(listed.map((object) => ({ type: 'ADDED', object }) as WatchEvent)));
      return { cancel: () => undefined };
    },
  });
  store.connect();
  return store;
}

const dependents = async (plural: string, name: string, namespace?: string): Promise<readonly string[]> =>
  (await findDependents(storeOfObjects(), [{ plural, name, ...(namespace !== undefined && { namespace }) }])).map(
    refText,
  );

test('the dependents of a Deployment are its ReplicaSet and its pods', async () => {
  expect(await dependents('deployments', 'web', 'shop')).toEqual(['replicasets/shop/web-1', 'pods/shop/web-1-a']);
});

test('a pod and a missing object have no dependents', async () => {
  expect(await dependents('pods', 'alone', 'shop')).toEqual([]);
  expect(await dependents('deployments', 'missing', 'shop')).toEqual([]);
});

test('the dependents of a namespace are its objects, except those that every namespace has', async () => {
  expect((await dependents('namespaces', 'shop')).toSorted()).toEqual([
    'deployments/shop/web',
    'pods/shop/alone',
    'pods/shop/web-1-a',
    'replicasets/shop/web-1',
  ]);
});
