// Tests in a whole cluster when an address range of Services is ready, and how long it stays after its deletion.
import { expect, test } from 'vitest';
import type { ServiceCIDR } from '../../api/networking/service-cidr/kind.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { ClusterClient } from '../../testing/fixtures/cluster-client.ts';

const RANGES = '/apis/networking.k8s.io/v1/servicecidrs';
const SERVICES = '/api/v1/namespaces/default/services';

test('a new range becomes ready, and stays after its deletion until no Service has an address of it', () => {
  const client = new ClusterClient(bootedCluster({ workers: 1 }));
  const names = (): readonly string[] => client.list(RANGES).map(({ metadata }) => metadata.name);
  client.post(RANGES, { metadata: { name: 'more' }, spec: { cidrs: ['10.200.0.0/28'] } });
  client.run(1);
  const created = client.get<ServiceCIDR>(`${RANGES}/more`);
  expect(created.metadata.finalizers).toEqual(['networking.k8s.io/service-cidr-finalizer']);
  expect(created.status.conditions).toMatchObject([
    { type: 'Ready', status: 'True', message: 'Kubernetes Service CIDR is ready' },
  ]);

  client.post(SERVICES, { metadata: { name: 'web' }, spec: { clusterIP: '10.200.0.9', ports: [{ port: 80 }] } });
  client.delete(`${RANGES}/more`);
  client.run(30);
  expect(client.get<ServiceCIDR>(`${RANGES}/more`).status.conditions).toMatchObject([
    { status: 'False', reason: 'Terminating' },
  ]);

  client.delete(`${SERVICES}/web`);
  client.run(1);
  expect(names()).toEqual(['kubernetes']);
});

test('a deleted range goes after ten seconds if another range has its addresses', () => {
  const client = new ClusterClient(bootedCluster({ workers: 1 }));
  client.post(RANGES, { metadata: { name: 'part' }, spec: { cidrs: ['10.96.0.0/24'] } });
  client.run(1);
  client.delete(`${RANGES}/part`);
  client.run(8);
  expect(client.list(RANGES)).toHaveLength(2);
  client.run(4);
  expect(client.list(RANGES)).toHaveLength(1);
});
