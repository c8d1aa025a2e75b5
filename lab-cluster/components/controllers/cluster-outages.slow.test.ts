// Tests in a whole cluster what controllers do when nodes are deleted or fail together.
import { describe, expect, test } from 'vitest';
import type { KubeEvent } from '../../api/core/event/types.ts';
import type { KubeNode } from '../../api/core/node/types.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { ObjectList } from '../../api/shared/requests/request.ts';
import type { Cluster } from '../../index.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { busyControllers } from '../../testing/checkers/idle.ts';
import { ClusterClient } from '../../testing/fixtures/cluster-client.ts';
import { deploymentManifest, serviceManifest } from '../../testing/fixtures/manifests.ts';

const second = 1_000_000;
const PODS = '/api/v1/namespaces/default/pods';

function ask(cluster: Cluster, method: 'POST' | 'DELETE', path: string, body?: unknown): void {
  cluster.apply({ type: 'api', request: { method, path, ...(body === undefined ? {} : { body }) } });
}

function run(cluster: Cluster, seconds: number): void {
  cluster.runUntil(cluster.nowUs + seconds * second);
}

function list<T extends KubeObject>(cluster: Cluster, path: string): readonly T[] {
  return (cluster.read({ method: 'GET', path }).body as ObjectList<T>).items;
}

function runPod(cluster: Cluster, name: string, nodeName: string): void {
  ask(cluster, 'POST', PODS, {
    metadata: { name },
    spec: { nodeName, containers: [{ name: 'c', image: 'nginx:1.27' }] },
  });
}

const NODES = ['node-1', 'node-2', 'node-3'];

describe('pods', () => {
  test('on a deleted node are deleted 40 to 60 s later', () => {
    const cluster = bootedCluster();
    runPod(cluster, 'orphan', 'node-3');
    runPod(cluster, 'other', 'node-2');
    run(cluster, 10);
    ask(cluster, 'DELETE', '/api/v1/nodes/node-3');
    run(cluster, 39);
    expect(list<Pod>(cluster, PODS)).toHaveLength(2);
    run(cluster, 22);
    expect(list<Pod>(cluster, PODS).map(({ metadata }) => metadata.name)).toEqual(['other']);
  });

  test('that terminate on a failed node are deleted once the node is out of service', () => {
    const client = new ClusterClient(bootedCluster());
    runPod(client.cluster, 'stuck', 'node-3');
    client.run(10);
    client.cluster.apply({ type: 'kill', process: 'kubelet/node-3' });
    client.run(500);
    const [stuck] = client.list<Pod>(PODS);
    expect(stuck?.metadata.deletionTimestamp).toBeDefined();
    const { taints = [] } = client.get<KubeNode>('/api/v1/nodes/node-3').spec;
    const taint = { key: 'node.kubernetes.io/out-of-service', value: 'nodeshutdown', effect: 'NoExecute' };
    client.patch('/api/v1/nodes/node-3', { spec: { taints: [...taints, taint] } });
    client.run(21);
    expect(client.list(PODS)).toEqual([]);
  });

  test('that terminate without a node fail within 20 s, so that their Job can go on', () => {
    const client = new ClusterClient(bootedCluster());
    const spec = { nodeSelector: { no: 'node' }, containers: [{ name: 'c', image: 'nginx:1.27' }] };
    client.post(PODS, { metadata: { name: 'held', finalizers: ['example.com/hold'] }, spec });
    client.delete(`${PODS}/held`);
    client.run(21);
    expect(client.get<Pod>(`${PODS}/held`).status.phase).toBe('Failed');
    expect(busyControllers(client.cluster)).toEqual([]);
  });

  test('are evicted when one node fails, but not when all do', () => {
    const evicted = (failing: readonly string[]): readonly string[] => {
      const cluster = bootedCluster();
      for (const node of NODES) runPod(cluster, `on-${node}`, node);
      run(cluster, 10);
      for (const node of failing) cluster.apply({ type: 'kill', process: `kubelet/${node}` });
      run(cluster, 400);
      const nodes = list<KubeNode>(cluster, '/api/v1/nodes');
      const tainted = nodes.filter(({ spec }) => spec.taints?.some(({ effect }) => effect === 'NoExecute'));
      expect(tainted).toHaveLength(failing.length === NODES.length ? 0 : failing.length);
      const pods = list<Pod>(cluster, PODS);
      return pods
        .filter(({ metadata }) => metadata.deletionTimestamp !== undefined)
        .map(({ metadata }) => metadata.name);
    };
    expect(evicted(NODES)).toEqual([]);
    expect(evicted(['node-2'])).toEqual(['on-node-2']);
  });
});

test('a node whose kubelet never reported becomes unknown, without an event that says that it is no longer ready', () => {
  const cluster = bootedCluster();
  ask(cluster, 'POST', '/api/v1/nodes', { metadata: { name: 'ghost' } });
  cluster.apply({ type: 'kill', process: 'kubelet/node-1' });
  run(cluster, 60);
  const [ghost] = list<KubeNode>(cluster, '/api/v1/nodes');
  expect(ghost?.status.conditions?.map(({ reason }) => reason)).toContain('NodeStatusNeverUpdated');
  const events = list<KubeEvent>(cluster, '/api/v1/namespaces/default/events').filter(
    ({ reason }) => reason === 'NodeNotReady',
  );
  expect(events.map(({ involvedObject }) => involvedObject.name)).toEqual(['node-1']);
});

test.each([
  ['a kubelet', ['kubelet/node-1']],
  ['every kubelet', NODES.map((node) => `kubelet/${node}`)],
  ['a container runtime', ['containerd/node-1']],
  ['the scheduler', ['kube-scheduler']],
])('no controller is busy eleven minutes after %s was killed', (_, processes) => {
  const cluster = bootedCluster();
  ask(cluster, 'POST', '/apis/apps/v1/namespaces/default/deployments', deploymentManifest('web', 6));
  ask(cluster, 'POST', '/api/v1/namespaces/default/services', serviceManifest('web'));
  run(cluster, 20);
  for (const process of processes) cluster.apply({ type: 'kill', process });
  run(cluster, 660);
  expect(busyControllers(cluster)).toEqual([]);
});

test('ten empty namespaces are gone seven seconds after their deletion', () => {
  const cluster = bootedCluster();
  const names = Array.from({ length: 10 }, (_, index) => `empty-${index}`);
  for (const name of names) ask(cluster, 'POST', '/api/v1/namespaces', { metadata: { name } });
  run(cluster, 10);
  for (const name of names) ask(cluster, 'DELETE', `/api/v1/namespaces/${name}`);
  run(cluster, 7);
  expect(list(cluster, '/api/v1/namespaces').filter(({ metadata }) => metadata.name.startsWith('empty'))).toEqual([]);
});

test('two failed nodes of one zone get their NoExecute taints 10 s apart', () => {
  const client = new ClusterClient(bootedCluster({ workers: 6 }));
  const failing = ['node-1', 'node-4'];
  for (const node of failing) client.cluster.apply({ type: 'kill', process: `kubelet/${node}` });
  client.run(80);
  const [first = 0, last = 0] = failing
    .map((node) =>
      client.get<KubeNode>(`/api/v1/nodes/${node}`).spec.taints?.find(({ effect }) => effect === 'NoExecute'),
    )
    .map((taint) => Date.parse(taint?.timeAdded ?? ''));
  expect(Math.abs(last - first)).toBe(10_000);
});
