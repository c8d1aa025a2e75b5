// Tests in a whole cluster what the preset `kubeadm` has, and what it lacks until it is installed.
import { beforeEach, expect, test } from 'vitest';
import type { KubeEvent } from '../../api/core/event/types.ts';
import type { KubeNode } from '../../api/core/node/types.ts';
import type { PersistentVolumeClaim } from '../../api/core/persistent-volume-claim/types.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { Service } from '../../api/core/service/types.ts';
import { invariant } from '../../base/sim/invariant.ts';
import { applySample } from '../../testing/fixtures/apply-sample.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { ClusterClient } from '../../testing/fixtures/cluster-client.ts';

let client: ClusterClient;
beforeEach(() => void (client = new ClusterClient(bootedCluster({ preset: 'kubeadm', workers: 2 }))));

const ROLE = 'node-role.kubernetes.io/control-plane';
const SYSTEM_PODS = '/api/v1/namespaces/kube-system/pods';
const staticPods = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'].map(
  (name) => `${name}-control-plane`,
);

const eventsOf = (name: string): readonly string[] =>
  client
    .list<KubeEvent>('/api/v1/namespaces/default/events')
    .filter(({ involvedObject }) => involvedObject?.name === name)
    .map(({ reason, message }) => `${reason}: ${message}`);

test('the control plane is a node with its role and taint, besides the workers', () => {
  const [first, ...workers] = client.list<KubeNode>('/api/v1/nodes');
  expect(workers.map(({ metadata }) => metadata.name)).toEqual(['node-1', 'node-2']);
  expect(first?.metadata.labels).toMatchObject({ [ROLE]: '' });
  expect(first?.spec.taints).toEqual([{ key: ROLE, effect: 'NoSchedule' }]);
});

test('the components of the control plane are ready static pods', () => {
  client.run(20);
  const pods = client.list<Pod>(SYSTEM_PODS).filter(({ spec }) => spec.nodeName === 'control-plane');
  const ready = pods.filter(({ status }) => status.containerStatuses?.every((container) => container.ready));
  expect(ready.map(({ metadata }) => metadata.name)).toEqual(expect.arrayContaining(staticPods));
  expect(client.get<Pod>(`${SYSTEM_PODS}/etcd-control-plane`)).toMatchObject({
    metadata: { ownerReferences: [{ kind: 'Node', name: 'control-plane' }], labels: { tier: 'control-plane' } },
    spec: { hostNetwork: true, priorityClassName: 'system-node-critical' },
  });
});

test('a killed component starts again with its container, and stays away without its manifest', () => {
  const isRunning = (): boolean => client.cluster.parts.kernel.isRunning('kube-scheduler');
  client.run(20);
  client.cluster.apply({ type: 'kill', process: 'kube-scheduler' });
  client.run(5);
  expect(isRunning()).toBe(true);
  expect(
    client.get<Pod>(`${SYSTEM_PODS}/kube-scheduler-control-plane`).status.containerStatuses?.[0]?.restartCount,
  ).toBe(1);

  const moveManifest = (from: string, to: string, name: string): void => {
    const volumeMounts = [{ name: 'etc', mountPath: '/kubernetes' }];
    const command = ['mv', `/kubernetes/${from}kube-scheduler.yaml`, `/kubernetes/${to}kube-scheduler.yaml`];
    const volumes = [{ name: 'etc', hostPath: { path: '/etc/kubernetes' } }];
    const containers = [{ name: 'c', image: 'busybox', command, volumeMounts }];
    const spec = { nodeName: 'control-plane', restartPolicy: 'Never', containers, volumes };
    client.post('/api/v1/namespaces/default/pods', { metadata: { name }, spec });
    client.run(40);
  };
  moveManifest('manifests/', '', 'away');
  expect(isRunning()).toBe(false);
  moveManifest('', 'manifests/', 'back');
  expect(isRunning()).toBe(true);
});

test('a Service gets no external address and a claim no volume, because no cloud provider is there', () => {
  client.post('/api/v1/namespaces/default/services', {
    metadata: { name: 'web' },
    spec: { type: 'LoadBalancer', ports: [{ port: 80 }] },
  });
  const resources = { requests: { storage: '1Gi' } };
  client.post('/api/v1/namespaces/default/persistentvolumeclaims', {
    metadata: { name: 'data' },
    spec: { accessModes: ['ReadWriteOnce'], resources },
  });
  client.run(20);
  expect(client.get<Service>('/api/v1/namespaces/default/services/web').status.loadBalancer).toEqual({});
  expect(client.get<PersistentVolumeClaim>('/api/v1/namespaces/default/persistentvolumeclaims/data').status.phase).toBe(
    'Pending',
  );
  expect(eventsOf('data')).toEqual([
    'FailedBinding: no persistent volumes available for this claim and no storage class is set',
  ]);
  expect(client.list('/apis/storage.k8s.io/v1/storageclasses')).toEqual([]);
  expect(client.cluster.why('services/default/web')?.text).toContain('the cluster has no cloud provider');
});

test('a saved cluster keeps its objects, and what its users changed on the node of the control plane', () => {
  client.patch('/api/v1/nodes/control-plane', { metadata: { labels: { [ROLE]: null } }, spec: { taints: null } });
  const resume = client.cluster.save();
  invariant(resume !== undefined, () => 'nothing was saved');
  const again = new ClusterClient(bootedCluster({ preset: 'kubeadm', workers: 2, resume }));
  again.run(30);
  const node = again.get<KubeNode>('/api/v1/nodes/control-plane');
  expect(node.metadata.labels).not.toHaveProperty([ROLE]);
  expect(node.spec.taints).toBeUndefined();
  expect(again.list<Pod>(SYSTEM_PODS).map(({ metadata }) => metadata.name)).toEqual(expect.arrayContaining(staticPods));
});

test('a claim gets a folder of its node once local-path-provisioner is installed', () => {
  const own = new ClusterClient(bootedCluster({ preset: 'kubeadm', workers: 1, addons: true }));
  applySample(own, 'own-machines/local-path-storage.yaml');
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  own.post('/api/v1/namespaces/default/persistentvolumeclaims', { metadata: { name: 'data' }, spec });
  const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }];
  const containers = [{ name: 'c', image: 'nginx', volumeMounts: [{ name: 'data', mountPath: '/data' }] }];
  own.post('/api/v1/namespaces/default/pods', { metadata: { name: 'web' }, spec: { containers, volumes } });
  own.runUntil(() => own.get<Pod>('/api/v1/namespaces/default/pods/web').status.phase === 'Running', 90);
  const claim = own.get<PersistentVolumeClaim>('/api/v1/namespaces/default/persistentvolumeclaims/data');
  expect(claim).toMatchObject({ spec: { storageClassName: 'local-path' }, status: { phase: 'Bound' } });
  const agents = own.list('/apis/apps/v1/daemonsets').map(({ metadata }) => metadata.name);
  const deployments = own.list('/apis/apps/v1/namespaces/kube-system/deployments').map(({ metadata }) => metadata.name);
  expect([...agents, ...deployments], 'kubeadm installs no metrics server').toEqual(['kube-proxy', 'coredns']);
});
