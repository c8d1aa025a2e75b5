// Tests packets to a Service in a whole cluster, also while components are down.
import { expect, test } from 'vitest';
import { createCluster } from '../../cluster/create-cluster.ts';
import { packetAction } from '../../cluster/inputs/packet-action.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import type { PacketOrder, PacketWalk } from './packet-walk-types.ts';

const admin = { name: 'admin', groups: ['system:masters'] };
const template = {
  metadata: { labels: { app: 'web' } },
  spec: { containers: [{ name: 'c', image: 'nginx:1.27', ports: [{ containerPort: 80 }] }] },
};
const deployment = {
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'web' },
  spec: { replicas: 3, selector: { matchLabels: { app: 'web' } }, template },
};
const service = {
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name: 'web' },
  spec: { type: 'LoadBalancer', selector: { app: 'web' }, ports: [{ port: 80 }] },
};

function post(cluster: Cluster, path: string, body: unknown): void {
  cluster.apply({ type: 'api', request: { method: 'POST', path, body, user: admin } });
  cluster.runUntil(cluster.nowUs + 30_000_000);
}

function scale(cluster: Cluster, replicas: number): void {
  const path = '/apis/apps/v1/namespaces/default/deployments/web';
  const headers = { 'content-type': 'application/merge-patch+json' };
  cluster.apply({
    type: 'api',
    request: { method: 'PATCH', path, headers, body: { spec: { replicas } }, user: admin },
  });
  cluster.runUntil(cluster.nowUs + 60_000_000);
}

function send(cluster: Cluster, fromPod?: string): PacketWalk {
  return order(cluster, { service: 'default/web', ...(fromPod === undefined ? {} : { fromPod }) });
}

function order(cluster: Cluster, packet: PacketOrder): PacketWalk {
  let walk: PacketWalk | undefined;
  cluster.act(packetAction(packet), (result) => {
    walk = result;
  });
  cluster.runUntil(cluster.nowUs + 200_000);
  if (walk === undefined) throw new Error('the packet gave no walk');
  return walk;
}

function webCluster(): Cluster {
  const cluster = createCluster({ seed: 7 });
  cluster.runUntil(10_000_000);
  post(cluster, '/apis/apps/v1/namespaces/default/deployments', deployment);
  post(cluster, '/api/v1/namespaces/default/services', service);
  return cluster;
}

test('answers an internet client and a pod, and sends requests to every pod', () => {
  const cluster = webCluster();
  const answered = new Set<string>();
  for (let i = 0; i < 30; i++) {
    const walk = send(cluster);
    expect(walk.outcome).toBe('answered');
    answered.add(walk.hops.find(({ place }) => place.startsWith('default/web-'))?.place ?? '');
  }
  expect(answered.size).toBe(3);
  const [pod] = answered;
  expect(send(cluster, pod)).toMatchObject({ outcome: 'answered', hops: { 0: { place: 'coredns' } } });
});

test('sends from a node to a Service, and from a pod to a pod on another node', () => {
  const cluster = webCluster();
  const [first, second] = cluster.picture().pods.map(({ name, node, ip }) => ({ key: `default/${name}`, node, ip }));
  const fromNode = order(cluster, { service: 'default/web', fromNode: 'node-2' });
  expect(fromNode).toMatchObject({
    outcome: 'answered',
    title: 'Request to Service default/web from node-2',
    hops: { 0: { place: 'node-2' } },
  });
  const toPod = order(cluster, { toPod: `${second?.key}`, fromPod: `${first?.key}` });
  expect(toPod.outcome).toBe('answered');
  expect(toPod.hops.map(({ place }) => place)).toEqual(
    expect.arrayContaining([first?.key, first?.node, second?.node, second?.key]),
  );
});

test('says why a packet cannot reach a pod from outside, or a pod that does not exist', () => {
  const cluster = webCluster();
  const pod = cluster.picture().pods[0];
  expect(order(cluster, { toPod: `default/${pod?.name}` })).toMatchObject({
    outcome: 'unroutable',
    verdict: `No router outside the cluster has a route to ${pod?.ip}: the address exists only on the nodes.`,
  });
  expect(order(cluster, { toPod: 'default/none' }).verdict).toBe('pods "default/none" not found');
});

test('uses the old rules while no kube-proxy runs, and new ones when its pods are back', () => {
  const cluster = webCluster();
  const path = '/apis/apps/v1/namespaces/kube-system/daemonsets/kube-proxy';
  const headers = { 'content-type': 'application/merge-patch+json' };
  const placeOn = (nodeSelector: object): void => {
    const body = { spec: { template: { spec: { nodeSelector } } } };
    cluster.apply({ type: 'api', request: { method: 'PATCH', path, headers, body, user: admin } });
    cluster.runUntil(cluster.nowUs + 10_000_000);
  };
  placeOn({ nowhere: 'true' });
  expect(cluster.picture().components.filter(({ name }) => name.startsWith('kube-proxy/'))).toEqual([]);
  expect(send(cluster).outcome).toBe('answered');
  scale(cluster, 0);
  expect(send(cluster)).toMatchObject({
    outcome: 'unroutable',
    verdict: expect.stringContaining('the rules are older than the pods'),
  });
  placeOn({ nowhere: null });
  expect(send(cluster)).toMatchObject({
    outcome: 'refused',
    verdict: expect.stringContaining('default/web has no endpoints'),
  });
});

test('resolves names with the other DNS server while one is down, and not at all while both are', () => {
  const cluster = webCluster();
  const pod = `default/${cluster.picture().pods.find(({ name }) => name.startsWith('web-'))?.name}`;
  const servers = cluster.picture().components.filter(({ name }) => name.startsWith('coredns/'));
  expect(servers).toHaveLength(2);
  const kill = (index: number): void => cluster.apply({ type: 'kill', process: servers[index]?.name ?? '' });
  const outcomes = (): ReadonlySet<string> => new Set(Array.from({ length: 8 }, () => send(cluster, pod).outcome));
  // The first restart is immediate. After the second end the container waits for 10 s.
  kill(0);
  cluster.runUntil(cluster.nowUs + 5_000_000);
  kill(0);
  cluster.runUntil(cluster.nowUs + 2_000_000);
  expect(outcomes()).toEqual(new Set(['answered']));
  kill(1);
  cluster.runUntil(cluster.nowUs + 5_000_000);
  kill(1);
  cluster.runUntil(cluster.nowUs + 2_000_000);
  expect(outcomes()).toEqual(new Set(['dropped']));
  expect(send(cluster).outcome).toBe('answered');
  cluster.runUntil(cluster.nowUs + 30_000_000);
  expect(outcomes()).toEqual(new Set(['answered']));
});
