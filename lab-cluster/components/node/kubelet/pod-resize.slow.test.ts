// Tests in whole clusters how the resources of running containers change.
import { expect, test } from 'vitest';
import type { KubeEvent } from '../../../api/core/event/types.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';
import { ClusterClient } from '../../../testing/fixtures/cluster-client.ts';

const PODS = '/api/v1/namespaces/default/pods';

function podOn1(name: string, cpu: string, more: object = {}): object {
  const resources = { requests: { cpu }, limits: { cpu: '4', memory: '100Mi' } };
  return {
    metadata: { name },
    spec: { nodeName: 'node-1', containers: [{ name: 'c', image: 'nginx:1.27', resources, ...more }] },
  };
}

function resize(client: ClusterClient, name: string, resources: object): void {
  client.patch(`${PODS}/${name}/resize`, { spec: { containers: [{ name: 'c', resources }] } });
  client.run(5);
}

function pendingOf(client: ClusterClient, name: string): unknown {
  const { conditions } = client.get<Pod>(`${PODS}/${name}`).status;
  const found = conditions?.find(({ type }) => type === 'PodResizePending');
  return found && [found.reason, found.message];
}

const containerOf = (client: ClusterClient, name: string) =>
  client.get<Pod>(`${PODS}/${name}`).status.containerStatuses?.[0];

test('a running container gets new resources without a restart, unless its resize policy asks for one', () => {
  const client = new ClusterClient(bootedCluster());
  client.post(PODS, podOn1('plain', '100m'));
  client.post(
    PODS,
    podOn1('strict', '100m', { resizePolicy: [{ resourceName: 'memory', restartPolicy: 'RestartContainer' }] }),
  );
  client.run(15);
  for (const name of ['plain', 'strict'])
    resize(client, name, { requests: { cpu: '200m' }, limits: { memory: '200Mi' } });
  expect(containerOf(client, 'plain')).toMatchObject({
    restartCount: 0,
    allocatedResources: { cpu: '200m' },
    resources: { limits: { memory: '200Mi' } },
  });
  expect(containerOf(client, 'strict')).toMatchObject({
    restartCount: 1,
    ready: true,
    resources: { limits: { memory: '200Mi' } },
  });
  const types = client.get<Pod>(`${PODS}/plain`).status.conditions?.map(({ type }) => type) ?? [];
  expect(types.filter((type) => type.startsWith('PodResize'))).toEqual([]);
  const events = client
    .list<KubeEvent>('/api/v1/namespaces/default/events')
    .filter(({ reason }) => reason === 'ResizeCompleted');
  expect(events.map(({ involvedObject }) => involvedObject.name)).toEqual(['plain', 'strict']);
  resize(client, 'strict', { requests: { memory: '50Mi' } });
  expect(containerOf(client, 'strict')?.restartCount).toBe(2);
});

test('a resize is infeasible beyond the capacity of the node, and deferred until other pods have ended', () => {
  const client = new ClusterClient(bootedCluster());
  client.post(PODS, podOn1('web', '1'));
  client.post(PODS, podOn1('other', '2'));
  client.run(15);
  resize(client, 'web', { requests: { cpu: '5' }, limits: { cpu: '6' } });
  expect(pendingOf(client, 'web')).toEqual([
    'Infeasible',
    "Node didn't have enough capacity: cpu, requested: 5000, capacity: 4000",
  ]);
  resize(client, 'web', { requests: { cpu: '3' }, limits: { cpu: '4' } });
  expect(pendingOf(client, 'web')).toEqual([
    'Deferred',
    "Node didn't have enough resource: cpu, requested: 3000, used: 2000, capacity: 4000",
  ]);
  expect(containerOf(client, 'web')?.allocatedResources).toMatchObject({ cpu: '1' });
  client.delete(`${PODS}/other`);
  client.run(10);
  expect(pendingOf(client, 'web')).toBeUndefined();
  expect(containerOf(client, 'web')).toMatchObject({ restartCount: 0, allocatedResources: { cpu: '3' } });
});

test('when a pod shrinks, the resize that has waited longest gets the room', () => {
  const client = new ClusterClient(bootedCluster());
  for (const name of ['late', 'early']) client.post(PODS, podOn1(name, '500m'));
  client.post(PODS, podOn1('large', '3'));
  client.run(15);
  for (const name of ['early', 'late']) resize(client, name, { requests: { cpu: '1500m' } });
  resize(client, 'large', { requests: { cpu: '2' } });
  expect(['early', 'late'].map((name) => containerOf(client, name)?.allocatedResources?.['cpu'])).toEqual([
    '1500m',
    '500m',
  ]);
});

test('a memory limit below the present use is refused, until the use has fallen', () => {
  const client = new ClusterClient(bootedCluster());
  const script = 'stress --vm 1 --vm-bytes 60M --vm-hang 0 --timeout 40; sleep 3600';
  client.post(PODS, podOn1('hog', '100m', { image: 'polinux/stress', command: ['sh', '-c', script] }));
  client.run(15);
  const progress = (): unknown =>
    client.get<Pod>(`${PODS}/hog`).status.conditions?.find(({ type }) => type === 'PodResizeInProgress');
  resize(client, 'hog', { requests: { memory: '30Mi' }, limits: { cpu: '2', memory: '30Mi' } });
  expect(progress()).toMatchObject({
    status: 'True',
    reason: 'Error',
    message: expect.stringMatching(
      /^cannot decrease memory limits: .*"c" memory limit \(31457280\) below current usage/,
    ),
  });
  expect(containerOf(client, 'hog')?.resources).toMatchObject({ limits: { cpu: '4', memory: '100Mi' } });
  client.run(60);
  expect(progress()).toBeUndefined();
  expect(containerOf(client, 'hog')).toMatchObject({
    restartCount: 0,
    resources: { limits: { cpu: '2', memory: '30Mi' } },
  });
});

test('a new resize to a limit that fits replaces the refused one', () => {
  const client = new ClusterClient(bootedCluster());
  client.post(PODS, podOn1('web', '100m'));
  client.run(15);
  const limitAfter = (memory: string): unknown => {
    resize(client, 'web', { requests: { memory }, limits: { memory } });
    return containerOf(client, 'web')?.resources;
  };
  expect(limitAfter('1Mi')).toMatchObject({ limits: { memory: '100Mi' } });
  expect(limitAfter('50Mi')).toMatchObject({ limits: { memory: '50Mi' } });
});
