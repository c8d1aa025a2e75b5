// Tests in whole clusters which pods a node ends when it runs out of memory or disk space.
import { describe, expect, test } from 'vitest';
import type { KubeEvent } from '../../../../api/core/event/types.ts';
import type { KubeNode } from '../../../../api/core/node/types.ts';
import type { Pod } from '../../../../api/core/pod/types.ts';
import { bootedCluster } from '../../../../testing/fixtures/boot.ts';
import { ClusterClient } from '../../../../testing/fixtures/cluster-client.ts';
import { filesOf } from '../../../../unix/files/volume-files.ts';
import { CONFIGURATION_FILE, hostFiles } from '../../pod-volumes.ts';
import type { Observations } from './signals.ts';
import { type PodUse, victimsOf } from './victims.ts';

const PODS = '/api/v1/namespaces/default/pods';

function conditionOf(client: ClusterClient, type: string): string | undefined {
  return client.get<KubeNode>('/api/v1/nodes/node-1').status.conditions?.find((condition) => condition.type === type)
    ?.status;
}

function taintsOf(client: ClusterClient): readonly string[] {
  return (client.get<KubeNode>('/api/v1/nodes/node-1').spec.taints ?? []).map(({ key }) => key);
}

function reasonsOf(client: ClusterClient, name: string): readonly string[] {
  const events = client
    .list<KubeEvent>('/api/v1/namespaces/default/events')
    .filter(({ involvedObject }) => involvedObject.name === name);
  return events.map(({ reason }) => reason ?? '');
}

const phaseOf = (client: ClusterClient, pod: string): string | undefined =>
  client.get<Pod>(`${PODS}/${pod}`).status.phase;

const onNode1 = (name: string, container: object, spec: object = {}): object => ({
  metadata: { name },
  spec: { nodeName: 'node-1', containers: [{ name: 'c', image: 'nginx:1.27', ...container }], ...spec },
});

test('a full disk costs a node its unused images, then its pods, and it takes none until five minutes after the end of the pressure', () => {
  const client = new ClusterClient(bootedCluster());
  client.post(PODS, onNode1('old', { image: 'redis:7' }));
  client.post(PODS, onNode1('web', {}));
  client.run(20);
  client.delete(`${PODS}/old`);
  client.run(5);
  client.cluster.apply({ type: 'machine', machine: 'node-1', change: 'fillDisk' });
  client.run(40);
  expect(conditionOf(client, 'DiskPressure')).toBe('True');
  expect(taintsOf(client)).toEqual(['node.kubernetes.io/disk-pressure']);
  expect(reasonsOf(client, 'node-1')).toEqual(expect.arrayContaining(['EvictionThresholdMet', 'NodeHasDiskPressure']));
  const { status } = client.get<Pod>(`${PODS}/web`);
  expect(status).toMatchObject({ phase: 'Failed', reason: 'Evicted' });
  expect(status.message).toMatch(
    /^The node was low on resource: ephemeral-storage\. Threshold quantity: 15Gi, available: \d+Ki\. /,
  );
  expect(status.conditions?.find(({ type }) => type === 'DisruptionTarget')).toMatchObject({
    status: 'True',
    reason: 'TerminationByKubelet',
  });
  const { images = [] } = client.get<KubeNode>('/api/v1/nodes/node-1').status;
  expect(images.flatMap(({ names = [] }) => names).filter((name) => name.includes('redis'))).toEqual([]);

  client.post(PODS, onNode1('late', {}));
  client.run(3);
  expect(client.get<Pod>(`${PODS}/late`).status).toMatchObject({
    reason: 'Evicted',
    message: 'Pod was rejected: The node had condition: [DiskPressure]. ',
  });
  client.cluster.apply({ type: 'machine', machine: 'node-1', change: 'freeDisk' });
  client.run(280);
  expect(conditionOf(client, 'DiskPressure')).toBe('True');
  client.run(60);
  expect(conditionOf(client, 'DiskPressure')).toBe('False');
  expect(taintsOf(client)).toEqual([]);
});

describe('with little memory', () => {
  const stress = (gigabytes: number): object => ({
    image: 'polinux/stress',
    command: ['stress', '--vm', '1', '--vm-bytes', `${gigabytes}G`, '--vm-hang', '0'],
  });

  test('a node evicts the pod that exceeds its requests most, and keeps those that need what they request', () => {
    const client = new ClusterClient(bootedCluster());
    client.post(PODS, onNode1('modest', { ...stress(4), resources: { requests: { memory: '5Gi' } } }));
    client.post(PODS, onNode1('greedy', stress(3)));
    client.post(PODS, onNode1('small', stress(1)));
    client.run(45);
    expect([phaseOf(client, 'modest'), phaseOf(client, 'greedy'), phaseOf(client, 'small')]).toEqual([
      'Running',
      'Failed',
      'Running',
    ]);
    expect(client.get<Pod>(`${PODS}/greedy`).status.message).toMatch(
      /^The node was low on resource: memory\. Threshold quantity: 100Mi, available: .*\. Container c was using .*, request is 0, has larger consumption of memory\. $/,
    );
    expect(taintsOf(client)).toEqual(['node.kubernetes.io/memory-pressure']);
  });
});

test('a pod is evicted when its emptyDir exceeds its size limit', () => {
  const client = new ClusterClient(bootedCluster());
  const command = ['sh', '-c', 'head -c 2000000 /dev/zero > /data/file; sleep 9999'];
  const container = { image: 'busybox', command, volumeMounts: [{ name: 'data', mountPath: '/data' }] };
  client.post(PODS, onNode1('writer', container, { volumes: [{ name: 'data', emptyDir: { sizeLimit: '1Mi' } }] }));
  client.run(30);
  expect(client.get<Pod>(`${PODS}/writer`).status).toMatchObject({
    phase: 'Failed',
    reason: 'Evicted',
    message: 'Usage of EmptyDir volume "data" exceeds the limit "1Mi". ',
  });
});

test('a kubelet reads its configuration when it starts, and does not start with an invalid one', () => {
  const client = new ClusterClient(bootedCluster());
  const { cluster } = client;
  const machine = cluster.parts.machines.workers[0];
  if (machine === undefined) throw new Error('the cluster has no workers');
  const files = filesOf(hostFiles(machine), { nowS: 0 });
  const restart = (text: string): void => {
    files.writeFile(
      CONFIGURATION_FILE,
      `apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\n${text}\n`,
    );
    cluster.apply({ type: 'kill', process: 'kubelet/node-1' });
    cluster.apply({ type: 'restart', process: 'kubelet/node-1' });
  };
  restart('maxPods: 7\nevictionHard: {pid.available: "32768"}');
  client.post(PODS, onNode1('one', {}));
  client.run(40);
  expect(client.get<KubeNode>('/api/v1/nodes/node-1').status.capacity?.['pods']).toBe('7');
  expect(conditionOf(client, 'PIDPressure')).toBe('True');
  expect(phaseOf(client, 'one')).toBe('Failed');
  restart('maxPods: many');
  client.run(60);
  expect(conditionOf(client, 'Ready')).toBe('Unknown');
});

test('pods that exceed their requests come first, then those with a low priority, then those that exceed them most', () => {
  const use = (name: string, memory: number, request: string, priority = 0): PodUse => {
    const resources = { requests: { memory: request } };
    const pod = {
      metadata: { name },
      spec: { priority, containers: [{ name: 'c', resources }] },
      status: {},
    } as unknown as Pod;
    return { pod, volumeBytes: 0, containers: [{ name: 'c', amounts: { memory, 'ephemeral-storage': 0, pids: 1 } }] };
  };
  const pods = [
    use('modest', 5, '10'),
    use('important', 90, '10', 5),
    use('some', 20, '10'),
    use('much', 50, '10'),
    use('critical', 90, '1', 2e9),
  ];
  const names = (resource: keyof Observations): readonly string[] =>
    victimsOf(resource, pods).map(({ pod }) => pod.metadata.name);
  expect(names('memory')).toEqual(['much', 'some', 'important', 'modest']);
});

test('a node evicts a pod that still waits for its volume', () => {
  const client = new ClusterClient(bootedCluster());
  const volumes = [{ name: 'v', configMap: { name: 'missing' } }];
  client.post(PODS, onNode1('waiting', { volumeMounts: [{ name: 'v', mountPath: '/v' }] }, { volumes }));
  client.run(10);
  client.cluster.apply({ type: 'machine', machine: 'node-1', change: 'fillDisk' });
  client.run(30);
  expect(client.get<Pod>(`${PODS}/waiting`).status).toMatchObject({ phase: 'Failed', reason: 'Evicted' });
});
