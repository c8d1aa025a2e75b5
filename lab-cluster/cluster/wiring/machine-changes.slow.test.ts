// Tests in whole clusters what happens when a machine is switched off or unplugged, and when it comes back.
import { expect, test } from 'vitest';
import type { KubeEvent } from '../../api/core/event/types.ts';
import type { KubeNode } from '../../api/core/node/types.ts';
import { isPodReady } from '../../api/core/pod/readiness.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { ApiRequest } from '../../api/shared/requests/request.ts';
import { type Cluster, createCluster, replay } from '../../index.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { ClusterClient } from '../../testing/fixtures/cluster-client.ts';
import { deploymentManifest } from '../../testing/fixtures/manifests.ts';
import type { MachineChange } from '../faults/switches.ts';

const PODS = '/api/v1/namespaces/default/pods';
const EVENTS = '/api/v1/namespaces/default/events';

function change(cluster: Cluster, machine: string, what: MachineChange): boolean {
  let changed = false;
  cluster.apply({ type: 'machine', machine, change: what }, (output) => {
    changed = output.type === 'process' && output.changed;
  });
  return changed;
}

function readyOf(client: ClusterClient, node: string): string | undefined {
  return client.get<KubeNode>(`/api/v1/nodes/${node}`).status.conditions?.find(({ type }) => type === 'Ready')?.status;
}

function reasonsOf(client: ClusterClient, name: string): readonly string[] {
  const events = client.list<KubeEvent>(EVENTS).filter(({ involvedObject }) => involvedObject.name === name);
  return events.map(({ reason }) => reason ?? '');
}

function logOf(cluster: Cluster, pod: string): string {
  let text = '';
  const request: ApiRequest = {
    method: 'GET',
    path: `${PODS}/${pod}/log`,
    user: { name: 'admin', groups: ['system:masters'] },
  };
  cluster.apply({ type: 'api', request }, (output) => {
    if (output.type === 'api') text = output.response.raw?.text ?? '';
  });
  cluster.runUntil(cluster.nowUs + 1_000_000);
  return text;
}

const onNode1 = (name: string, spec: object = {}): object => ({
  metadata: { name },
  spec: { nodeName: 'node-1', containers: [{ name: 'c', image: 'nginx:1.27' }], ...spec },
});

test('the pods of a machine restart after a short power failure, with their files on the disk', () => {
  const client = new ClusterClient(bootedCluster());
  const { cluster } = client;
  const command = [
    'sh',
    '-c',
    'echo started >> /disk/log; echo started >> /memory/log; cat /disk/log /memory/log; sleep 9999',
  ];
  const volumes = [
    { name: 'disk', emptyDir: {} },
    { name: 'memory', emptyDir: { medium: 'Memory' } },
  ];
  const volumeMounts = volumes.map(({ name }) => ({ name, mountPath: `/${name}` }));
  client.post(
    PODS,
    onNode1('writer', { volumes, containers: [{ name: 'c', image: 'busybox', command, volumeMounts }] }),
  );
  client.post(PODS, onNode1('with-init', { initContainers: [{ name: 'i', image: 'busybox', command: ['true'] }] }));
  client.post(PODS, onNode1('once', { restartPolicy: 'Never' }));
  client.run(20);
  const before = client.get<KubeNode>('/api/v1/nodes/node-1').status.nodeInfo?.bootID;

  expect(change(cluster, 'node-1', 'switchOff')).toBe(true);
  expect(change(cluster, 'node-1', 'switchOff')).toBe(false);
  expect(cluster.picture().components.filter(({ host, up }) => host === 'node-1' && up)).toEqual([]);
  client.run(10);
  expect(change(cluster, 'node-1', 'switchOn')).toBe(true);
  client.run(20);

  expect(client.get<KubeNode>('/api/v1/nodes/node-1').status.nodeInfo?.bootID).not.toBe(before);
  expect(reasonsOf(client, 'node-1')).toContain('Rebooted');
  const writer = client.get<Pod>(`${PODS}/writer`);
  expect(writer.status.containerStatuses?.[0]).toMatchObject({
    restartCount: 1,
    ready: true,
    lastState: { terminated: { exitCode: 255, reason: 'Unknown' } },
  });
  expect(reasonsOf(client, 'writer')).toContain('SandboxChanged');
  expect(logOf(cluster, 'writer')).toBe('started\nstarted\nstarted\n');
  const withInit = client.get<Pod>(`${PODS}/with-init`);
  expect(withInit.status.initContainerStatuses?.[0]?.restartCount).toBe(1);
  expect(withInit.status.containerStatuses?.[0]).toMatchObject({ restartCount: 1, ready: true });
  expect(client.get<Pod>(`${PODS}/once`).status).toMatchObject({
    phase: 'Failed',
    containerStatuses: [{ restartCount: 0, state: { terminated: { exitCode: 255 } } }],
  });
});

test('a node without power is not ready after 50 s, its pods move 300 s later, and end when the machine is back', () => {
  const client = new ClusterClient(bootedCluster());
  const { cluster } = client;
  client.post('/apis/apps/v1/namespaces/default/deployments', deploymentManifest('web', 3));
  client.run(20);
  const lost = client.list<Pod>(PODS).find(({ spec }) => spec.nodeName === 'node-1')?.metadata.name ?? '';
  change(cluster, 'node-1', 'switchOff');
  client.run(38);
  expect(readyOf(client, 'node-1')).toBe('True');
  client.run(18);
  expect(readyOf(client, 'node-1')).toBe('Unknown');
  client.run(330);
  const pods = client.list<Pod>(PODS);
  expect(
    pods.filter(({ status }) =>
      status.conditions?.some(({ type, status: value }) => type === 'Ready' && value === 'True'),
    ),
  ).toHaveLength(3);
  expect(pods.find(({ metadata }) => metadata.name === lost)?.metadata.deletionTimestamp).toBeDefined();
  change(cluster, 'node-1', 'switchOn');
  client.run(40);
  expect(readyOf(client, 'node-1')).toBe('True');
  expect(client.list<Pod>(PODS).map(({ metadata }) => metadata.name)).not.toContain(lost);
  const copy = replay(createCluster, { addons: false }, cluster.inputs, { timeUs: cluster.nowUs });
  expect(copy.traceHash).toBe(cluster.traceHash);
});

test('containers keep running on an unplugged machine, and the node and its pods are ready again when it is plugged in', () => {
  const client = new ClusterClient(bootedCluster());
  const { cluster } = client;
  client.post(PODS, onNode1('web'));
  client.run(20);
  change(cluster, 'node-1', 'unplug');
  client.run(70);
  expect(readyOf(client, 'node-1')).toBe('Unknown');
  expect(isPodReady(client.get<Pod>(`${PODS}/web`))).toBe(false);
  change(cluster, 'node-1', 'plugIn');
  client.run(60);
  expect(readyOf(client, 'node-1')).toBe('True');
  expect(client.get<Pod>(`${PODS}/web`).status.containerStatuses?.[0]).toMatchObject({ restartCount: 0, ready: true });
  expect(isPodReady(client.get<Pod>(`${PODS}/web`))).toBe(true);
});

test('the cluster works again after its control plane was without power', () => {
  const client = new ClusterClient(bootedCluster());
  client.run(5);
  change(client.cluster, 'control-plane', 'switchOff');
  client.run(100);
  change(client.cluster, 'control-plane', 'switchOn');
  client.run(90);
  client.post('/apis/apps/v1/namespaces/default/deployments', deploymentManifest('web', 3));
  client.run(30);
  expect(client.list<Pod>(PODS).map(({ status }) => status.phase)).toEqual(['Running', 'Running', 'Running']);
});
