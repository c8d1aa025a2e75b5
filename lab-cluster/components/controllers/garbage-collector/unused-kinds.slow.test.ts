// Tests that controllers ignore a kind with `needs` until the cluster has such an object, and then treat it like any
// other.
import { expect, test } from 'vitest';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';
import { ClusterClient } from '../../../testing/fixtures/cluster-client.ts';

const TEMPLATES = '/apis/resource.k8s.io/v1/namespaces/shop/resourceclaimtemplates';
const MAPS = '/api/v1/namespaces/shop/configmaps';
const API_SERVICE = '/apis/apiregistration.k8s.io/v1/apiservices/v1.resource.k8s.io';

test.each([
  // 1.34 does not serve the kind of that owner.
  { kubernetes: '1.34', left: ['of-a-policy'] },
  { kubernetes: '1.37', left: [] },
])('$kubernetes watches, collects and deletes a kind from its first object on', ({ kubernetes, left }) => {
  const cluster = bootedCluster({ kubernetes, workers: 1 });
  const client = new ClusterClient(cluster);
  const names = (): readonly string[] => client.list(TEMPLATES).map(({ metadata }) => metadata.name);
  const isWatched = (): boolean =>
    cluster.spans(0, cluster.nowUs, 100_000, true).some(({ object }) => object === 'resourceclaimtemplates');
  const create = (name: string, ...ownerReferences: object[]): void =>
    client.post(TEMPLATES, { metadata: { name, ownerReferences }, spec: { spec: {} } });
  client.post('/api/v1/namespaces', { metadata: { name: 'shop' } });
  client.post(MAPS, { metadata: { name: 'a' } });
  expect([isWatched(), client.get(API_SERVICE).kind === 'APIService']).toEqual([false, true]);

  create('of-a-map', { apiVersion: 'v1', kind: 'ConfigMap', name: 'a', uid: client.get(`${MAPS}/a`).metadata.uid });
  create('of-a-policy', {
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: 'MutatingAdmissionPolicy',
    name: 'absent',
    uid: '1',
  });
  create('without-owner');
  client.delete(`${MAPS}/a`);
  client.run(2);
  expect([isWatched(), client.get(API_SERVICE).kind, names()]).toEqual([
    true,
    'APIService',
    [...left, 'without-owner'],
  ]);

  client.delete('/api/v1/namespaces/shop');
  client.run(7);
  expect(names()).toEqual([]);
});
