// Tests in a whole cluster what the garbage collector does with owners that it cannot follow in the usual way.
import { expect, test } from 'vitest';
import type { KubeEvent } from '../../../api/core/event/types.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';
import { ClusterClient } from '../../../testing/fixtures/cluster-client.ts';

const MAPS = '/api/v1/namespaces/default/configmaps';

function ownedBy(client: ClusterClient, name: string): object {
  const { uid } = client.get(`${MAPS}/${name}`).metadata;
  return { ownerReferences: [{ apiVersion: 'v1', kind: 'ConfigMap', name, uid, blockOwnerDeletion: true }] };
}

function namesIn(client: ClusterClient, path: string): readonly string[] {
  return client.list(path).map(({ metadata }) => metadata.name);
}

test('a delete in the foreground ends although two objects own each other', () => {
  const client = new ClusterClient(bootedCluster({ workers: 1 }));
  client.post(MAPS, { metadata: { name: 'a' } });
  client.post(MAPS, { metadata: { name: 'b', ...ownedBy(client, 'a') } });
  client.patch(`${MAPS}/a`, { metadata: ownedBy(client, 'b') });
  client.delete(`${MAPS}/a`, { propagationPolicy: 'Foreground' });
  client.run(5);
  expect(namesIn(client, MAPS)).toEqual(['kube-root-ca.crt']);
});

test('an owner in another namespace counts as gone for that dependent only, and never for one without a namespace', () => {
  const client = new ClusterClient(bootedCluster({ workers: 1 }));
  const elsewhere = '/api/v1/namespaces/kube-public';
  const roles = '/apis/rbac.authorization.k8s.io/v1/clusterroles';
  client.post(MAPS, { metadata: { name: 'owner' } });
  client.post(`${elsewhere}/configmaps`, { metadata: { name: 'far', ...ownedBy(client, 'owner') } });
  client.post(roles, { metadata: { name: 'wide', ...ownedBy(client, 'owner') } });
  client.run(2);
  client.post(MAPS, { metadata: { name: 'near' } });
  client.patch(`${MAPS}/near`, { metadata: ownedBy(client, 'owner') });
  client.run(2);
  expect(namesIn(client, `${elsewhere}/configmaps`)).not.toContain('far');
  expect(namesIn(client, roles)).toContain('wide');
  expect(namesIn(client, MAPS)).toContain('near');
  expect(client.list<KubeEvent>(`${elsewhere}/events`).map(({ reason }) => reason)).toEqual([
    'OwnerRefInvalidNamespace',
  ]);
  client.delete(`${MAPS}/owner`);
  client.run(2);
  expect(namesIn(client, MAPS)).not.toContain('near');
  expect(namesIn(client, roles)).toContain('wide');
});

/**
 * Deletes an owner in the foreground, and lets its dependents go one by one. Returns the number of simulated events.
 */
function eventsOfForegroundDelete(dependents: number): number {
  const client = new ClusterClient(bootedCluster({ workers: 1 }));
  const names = Array.from({ length: dependents }, (_, index) => `part-${index}`);
  client.post(MAPS, { metadata: { name: 'owner' } });
  for (const name of names)
    client.post(MAPS, { metadata: { name, finalizers: ['example.com/hold'], ...ownedBy(client, 'owner') } });
  const before = client.cluster.eventCount;
  client.delete(`${MAPS}/owner`, { propagationPolicy: 'Foreground' });
  client.run(dependents / 10);
  for (const name of names) {
    expect(client.get(`${MAPS}/owner`)).toBeDefined();
    client.patch(`${MAPS}/${name}`, { metadata: { finalizers: null } }, 'merge');
    client.run(0.1);
  }
  expect(namesIn(client, MAPS)).toEqual(['kube-root-ca.crt']);
  return client.cluster.eventCount - before;
}

test('the work of a delete in the foreground grows linearly with the dependents', () => {
  expect(eventsOfForegroundDelete(200) / eventsOfForegroundDelete(50)).toBeLessThan(5);
});

test('a dependent that is added during a delete in the foreground is deleted too', () => {
  const client = new ClusterClient(bootedCluster({ workers: 1 }));
  client.post(MAPS, { metadata: { name: 'owner' } });
  client.post(MAPS, { metadata: { name: 'held', finalizers: ['example.com/hold'], ...ownedBy(client, 'owner') } });
  client.delete(`${MAPS}/owner`, { propagationPolicy: 'Foreground' });
  client.run(1);
  client.post(MAPS, { metadata: { name: 'late', ...ownedBy(client, 'owner') } });
  client.run(1);
  expect(namesIn(client, MAPS)).toEqual(['held', 'kube-root-ca.crt', 'owner']);
});

test('a reference may name the kind of its owner in lower case', () => {
  const client = new ClusterClient(bootedCluster({ workers: 1 }));
  client.post(MAPS, {
    metadata: {
      name: 'left',
      ownerReferences: [{ apiVersion: 'apps/v1', kind: 'deployment', name: 'gone', uid: '1' }],
    },
  });
  client.run(1);
  expect(namesIn(client, MAPS)).not.toContain('left');
});
