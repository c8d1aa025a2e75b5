// Tests DaemonSets in a whole cluster: where their pods run, how updates replace them, and what happens when nodes
// fail.
import { beforeEach, describe, expect, test } from 'vitest';
import type { ControllerRevision } from '../../../api/apps/controller-revision/kind.ts';
import type { DaemonSet } from '../../../api/apps/daemon-set/types.ts';
import type { KubeEvent } from '../../../api/core/event/types.ts';
import { isPodReady } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';
import { ClusterClient } from '../../../testing/fixtures/cluster-client.ts';
import { workloadManifest } from '../../../testing/fixtures/manifests.ts';

const SETS = '/apis/apps/v1/namespaces/default/daemonsets';
const PODS = '/api/v1/namespaces/default/pods';
const REVISIONS = '/apis/apps/v1/namespaces/default/controllerrevisions';

let client: ClusterClient;
beforeEach(() => {
  client = new ClusterClient(bootedCluster());
});

const agent = (name: string, spec: object = {}, podSpec: object = {}): unknown =>
  workloadManifest('DaemonSet', name, spec, podSpec);
const setOf = (name: string): DaemonSet => client.get(`${SETS}/${name}`);
const podsOf = (name: string): readonly Pod[] =>
  client.list<Pod>(PODS).filter((pod) => pod.metadata.labels?.['app'] === name);
const nodesOf = (name: string): readonly (string | undefined)[] =>
  podsOf(name)
    .map((pod) => pod.spec.nodeName)
    .sort();
const setImage = (name: string, image: string): void =>
  client.patch(`${SETS}/${name}`, { spec: { template: { spec: { containers: [{ name: 'c', image }] } } } });

function isRolledOut(name: string, nodes = 3): boolean {
  const { metadata, status } = setOf(name);
  return (
    status.observedGeneration === metadata.generation &&
    status.updatedNumberScheduled === nodes &&
    status.numberAvailable === nodes
  );
}

function create(name: string, spec: object = {}, podSpec: object = {}): void {
  client.post(SETS, agent(name, spec, podSpec));
  client.runUntil(() => isRolledOut(name));
}

describe('a DaemonSet', () => {
  test('ends a rollout with maxSurge whose new pods must be ready for some seconds', () => {
    create('agent', {
      minReadySeconds: 10,
      updateStrategy: { type: 'RollingUpdate', rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } },
    });
    setImage('agent', 'nginx:1.28');
    client.runUntil(() => isRolledOut('agent') && podsOf('agent').length === 3);
    expect(podsOf('agent').map(({ spec }) => spec.containers[0]?.image)).toEqual([
      'nginx:1.28',
      'nginx:1.28',
      'nginx:1.28',
    ]);
  });

  test('runs one pod on each node, and records its template in a revision', () => {
    create('agent');
    expect(nodesOf('agent')).toEqual(['node-1', 'node-2', 'node-3']);
    expect(setOf('agent').status).toEqual({
      currentNumberScheduled: 3,
      numberMisscheduled: 0,
      desiredNumberScheduled: 3,
      numberReady: 3,
      observedGeneration: 1,
      updatedNumberScheduled: 3,
      numberAvailable: 3,
    });
    const [revision] = client.list<ControllerRevision>(REVISIONS);
    const hash = revision?.metadata.labels?.['controller-revision-hash'];
    expect(revision).toMatchObject({ revision: 1, metadata: { name: `agent-${hash}` } });
    expect(podsOf('agent')[0]).toMatchObject({
      metadata: { labels: { 'controller-revision-hash': hash, 'pod-template-generation': '1' } },
      spec: { affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: {} } } },
    });
  });

  test('replaces one pod at a time when its image changes', () => {
    create('agent');
    setImage('agent', 'nginx:1.28');
    client.runUntil(() => {
      expect(podsOf('agent').filter(isPodReady).length).toBeGreaterThanOrEqual(2);
      return isRolledOut('agent');
    });
    expect(new Set(podsOf('agent').map((pod) => pod.spec.containers[0]?.image))).toEqual(new Set(['nginx:1.28']));

    // A restored template gets the highest revision.
    const first = client.list<ControllerRevision>(REVISIONS).find((one) => one.revision === 1);
    client.patch(`${SETS}/agent`, first?.data);
    client.runUntil(() => isRolledOut('agent'));
    expect(
      client
        .list<ControllerRevision>(REVISIONS)
        .map((one) => one.revision)
        .sort(),
    ).toEqual([2, 3]);
    expect(podsOf('agent')[0]?.spec.containers[0]?.image).toBe('nginx:1.27');
  });

  test('starts new pods beside the old ones if its update allows a surge', () => {
    const updateStrategy = { type: 'RollingUpdate', rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } };
    create('surge', { updateStrategy });
    setImage('surge', 'nginx:1.28');
    let most = 0;
    client.runUntil(() => {
      expect(
        new Set(
          podsOf('surge')
            .filter(isPodReady)
            .map((pod) => pod.spec.nodeName),
        ).size,
      ).toBe(3);
      most = Math.max(most, podsOf('surge').filter((pod) => pod.metadata.deletionTimestamp === undefined).length);
      return isRolledOut('surge');
    });
    expect(most).toBe(4);
  });

  test('waits for the user to delete old pods with the strategy OnDelete', () => {
    create('manual', { updateStrategy: { type: 'OnDelete' } });
    setImage('manual', 'nginx:1.28');
    client.run(10);
    expect(setOf('manual').status.updatedNumberScheduled ?? 0).toBe(0);
    client.delete(`${PODS}/${podsOf('manual')[0]?.metadata.name}`);
    client.runUntil(
      () => setOf('manual').status.updatedNumberScheduled === 1 && setOf('manual').status.numberReady === 3,
    );
  });

  test('waits minReadySeconds before it replaces the next pod', () => {
    create('careful', { minReadySeconds: 10 });
    const startUs = client.cluster.nowUs;
    setImage('careful', 'nginx:1.28');
    client.runUntil(() => isRolledOut('careful'));
    expect((client.cluster.nowUs - startUs) / 1_000_000).toBeGreaterThan(30);
  });
});

describe('the nodes of a DaemonSet', () => {
  test('lose their pod when their labels do not match any more, and get one when they do', () => {
    client.patch('/api/v1/nodes/node-1', { metadata: { labels: { disk: 'ssd' } } });
    client.post(SETS, agent('fast', {}, { nodeSelector: { disk: 'ssd' } }));
    client.runUntil(() => isRolledOut('fast', 1));
    client.patch('/api/v1/nodes/node-1', { metadata: { labels: { disk: null } } });
    client.patch('/api/v1/nodes/node-2', { metadata: { labels: { disk: 'ssd' } } });
    client.run(40);
    expect(nodesOf('fast')).toEqual(['node-2']);
    expect(setOf('fast').status).toMatchObject({ desiredNumberScheduled: 1, numberMisscheduled: 0 });
  });

  test('keep their pod and get a new one while they are cordoned, but not with other taints', () => {
    create('agent');
    client.patch('/api/v1/nodes/node-3', { spec: { unschedulable: true } });
    client.run(2);
    client.delete(`${PODS}/${podsOf('agent').find((pod) => pod.spec.nodeName === 'node-3')?.metadata.name}`);
    client.run(40);
    expect(nodesOf('agent')).toContain('node-3');
    client.patch('/api/v1/nodes/node-3', { spec: { unschedulable: null } });
    client.patch('/api/v1/nodes/node-2', { spec: { taints: [{ key: 'only', value: 'db', effect: 'NoSchedule' }] } });
    client.run(10);
    expect(nodesOf('agent')).toEqual(['node-1', 'node-2', 'node-3']);
    expect(setOf('agent').status).toMatchObject({ desiredNumberScheduled: 2, numberMisscheduled: 1 });
  });

  test('keep their pod when they are unreachable', () => {
    create('agent');
    const before = podsOf('agent')
      .map((pod) => pod.metadata.uid)
      .sort();
    client.cluster.apply({ type: 'kill', process: 'kubelet/node-1' });
    client.run(400);
    expect(
      podsOf('agent')
        .map((pod) => pod.metadata.uid)
        .sort(),
    ).toEqual(before);
    expect(setOf('agent').status).toMatchObject({ desiredNumberScheduled: 2, numberReady: 2, numberMisscheduled: 1 });
    client.cluster.apply({ type: 'restart', process: 'kubelet/node-1' });
    client.runUntil(() => isRolledOut('agent'));
  });
});

test('a failed daemon pod is replaced, and a Warning says so', () => {
  create('agent');
  const pod = podsOf('agent')[0];
  client.cluster.apply({ type: 'kill', process: `kubelet/${pod?.spec.nodeName}` });
  client.patch(`${PODS}/${pod?.metadata.name}/status`, { status: { phase: 'Failed' } });
  client.run(2);
  client.cluster.apply({ type: 'restart', process: `kubelet/${pod?.spec.nodeName}` });
  client.runUntil(() => isRolledOut('agent'));
  const messages = client
    .list<KubeEvent>('/api/v1/namespaces/default/events')
    .map((event) => `${event.reason}: ${event.message}`);
  expect(messages).toContain(
    `FailedDaemonPod: Found failed daemon pod default/${pod?.metadata.name} on node ${pod?.spec.nodeName}, will try to kill it`,
  );
});

test('a restart of the controller manager during an update does not stop the update', () => {
  create('agent');
  setImage('agent', 'nginx:1.29');
  client.run(1);
  client.cluster.apply({ type: 'kill', process: 'kube-controller-manager' });
  client.run(5);
  client.cluster.apply({ type: 'restart', process: 'kube-controller-manager' });
  client.runUntil(() => isRolledOut('agent'));
  expect(nodesOf('agent')).toEqual(['node-1', 'node-2', 'node-3']);
});

test('a deleted DaemonSet takes its pods and revisions with it', () => {
  create('agent');
  client.delete(`${SETS}/agent`);
  client.run(60);
  expect(client.list(PODS)).toEqual([]);
  expect(client.list(REVISIONS)).toEqual([]);
});
