// Tests in a whole cluster that the autoscaler adds machines for pods without room, and removes those that are not
// needed.
import { expect, test } from 'vitest';
import type { ConfigMap } from '../../api/core/config-map/kind.ts';
import type { KubeEvent } from '../../api/core/event/types.ts';
import type { KubeNode } from '../../api/core/node/types.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import { type Cluster, createCluster, replay, type SavedState } from '../../index.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { ClusterClient } from '../../testing/fixtures/cluster-client.ts';
import { deploymentManifest } from '../../testing/fixtures/manifests.ts';

const options = { workers: 2, maxWorkers: 4, addons: false };
const DEPLOYMENTS = '/apis/apps/v1/namespaces/default/deployments';
const PODS = '/api/v1/namespaces/default/pods';
const STATUS = '/api/v1/namespaces/kube-system/configmaps/cluster-autoscaler-status';
const client = new ClusterClient(bootedCluster(options));

const asking = (cpu: string): object => ({
  containers: [{ name: 'c', image: 'nginx:1.27', resources: { requests: { cpu } } }],
});
const nodesOf = (from: ClusterClient): readonly string[] =>
  from.list<KubeNode>('/api/v1/nodes').map(({ metadata }) => metadata.name);
const runningPods = (from: ClusterClient): number =>
  from.list<Pod>(PODS).filter(({ status }) => status.phase === 'Running').length;
const eventsOf = (reason: string): readonly string[] => {
  const events = ['default', 'kube-system'].flatMap((namespace) =>
    client.list<KubeEvent>(`/api/v1/namespaces/${namespace}/events`),
  );
  return [...new Set(events.filter((event) => event.reason === reason).map(({ message = '' }) => message))];
};

test('the cluster grows and shrinks with its pods', () => {
  // Pods without room get a new machine, which is still there after a rewind and after the cluster was saved.
  const manifest = deploymentManifest('web', 9) as { spec: { template: object } };
  const template = { ...manifest.spec.template, spec: asking('1') };
  client.post(DEPLOYMENTS, { ...manifest, spec: { ...manifest.spec, template } });
  client.run(20);
  expect(runningPods(client)).toBeLessThan(9);
  expect(eventsOf('TriggeredScaleUp')).toEqual(['pod triggered scale-up: [{workers 2->3 (max: 4)}]']);
  expect(client.get<ConfigMap>(STATUS).data?.['status']).toContain('cloudProviderTarget: 3');
  client.run(60);
  expect(nodesOf(client)).toEqual(['node-1', 'node-2', 'node-3']);
  expect(runningPods(client)).toBe(9);
  expect(eventsOf('ScaledUpGroup')).toEqual([
    'Scale-up: setting group workers size to 3 instead of 2 (max: 4)',
    'Scale-up: group workers size set to 3 instead of 2 (max: 4)',
  ]);
  const { cluster } = client;
  expect(replay(createCluster, options, cluster.inputs, { eventCount: cluster.eventCount }).traceHash).toBe(
    cluster.traceHash,
  );
  const saved = JSON.parse(JSON.stringify(cluster.save())) as SavedState;
  const later: Cluster = bootedCluster({ ...options, resume: saved });
  const again = new ClusterClient(later);
  again.run(60);
  expect(later.parts.machines.workers.map(({ name }) => name)).toEqual(['node-1', 'node-2', 'node-3']);
  expect(runningPods(again)).toBe(9);

  // A pod that no new machine can take says why, and so does one beyond the largest size.
  client.post(PODS, { metadata: { name: 'huge' }, spec: asking('8') });
  client.run(15);
  expect(eventsOf('NotTriggerScaleUp')).toEqual(["pod didn't trigger scale-up: 1 Insufficient cpu"]);
  client.delete(`${PODS}/huge`);
  client.patch(`${DEPLOYMENTS}/web`, { spec: { replicas: 30 } });
  client.run(90);
  expect(nodesOf(client)).toHaveLength(4);
  expect(eventsOf('NotTriggerScaleUp')).toContain("pod didn't trigger scale-up: 1 max node group size reached");

  // Nodes that are not needed for ten minutes are emptied and removed, down to the smallest size.
  client.patch(`${DEPLOYMENTS}/web`, { spec: { replicas: 3 } });
  client.run(500);
  expect(nodesOf(client)).toHaveLength(4);
  client.run(1500);
  const left = nodesOf(client);
  expect(left).toHaveLength(2);
  expect(runningPods(client)).toBe(3);
  expect(eventsOf('DeletingNode')).toHaveLength(2);
  expect(eventsOf('DeletingNode')[0]).toMatch(
    /^Deleting node node-\d because it does not exist in the cloud provider$/,
  );
  const { machines } = client.cluster.parts;
  expect(machines.workers.map(({ name }) => name)).toEqual(left);

  // A pod that is not safe to evict keeps its node.
  client.patch(`${DEPLOYMENTS}/web`, { spec: { replicas: 8 } });
  client.run(30);
  const annotations = { 'cluster-autoscaler.kubernetes.io/safe-to-evict': 'false' };
  client.post(PODS, { metadata: { name: 'keeper', annotations }, spec: asking('1500m') });
  client.run(80);
  const home = client.get<Pod>(`${PODS}/keeper`).spec.nodeName;
  expect(home).toBe(nodesOf(client)[2]);
  client.patch(`${DEPLOYMENTS}/web`, { spec: { replicas: 1 } });
  client.run(1500);
  expect(nodesOf(client)).toHaveLength(2);
  expect(nodesOf(client)).toContain(home);
  expect(client.get<Pod>(`${PODS}/keeper`).status.phase).toBe('Running');
});
