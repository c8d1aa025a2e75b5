// Tests StatefulSets in a whole cluster: the order of their pods, updates, claims, and restarts of the controller
// manager.
import { beforeEach, describe, expect, test } from 'vitest';
import type { ControllerRevision } from '../../../api/apps/controller-revision/kind.ts';
import type { StatefulSet } from '../../../api/apps/stateful-set/types.ts';
import type { KubeEvent } from '../../../api/core/event/types.ts';
import type { PersistentVolumeClaim } from '../../../api/core/persistent-volume-claim/types.ts';
import { isPodReady } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';
import { ClusterClient } from '../../../testing/fixtures/cluster-client.ts';
import { workloadManifest } from '../../../testing/fixtures/manifests.ts';

const SETS = '/apis/apps/v1/namespaces/default/statefulsets';
const PODS = '/api/v1/namespaces/default/pods';
const CLAIMS = '/api/v1/namespaces/default/persistentvolumeclaims';
const REVISIONS = '/apis/apps/v1/namespaces/default/controllerrevisions';

let client: ClusterClient;
beforeEach(() => {
  client = new ClusterClient(bootedCluster());
});

const database = (name: string, spec: object = {}): unknown =>
  workloadManifest('StatefulSet', name, { replicas: 3, serviceName: name, ...spec });

const setOf = (name: string): StatefulSet => client.get(`${SETS}/${name}`);
const podsOf = (name: string): readonly Pod[] =>
  client.list<Pod>(PODS).filter((pod) => pod.metadata.labels?.['app'] === name);
const namesOf = (name: string): readonly string[] => podsOf(name).map((pod) => pod.metadata.name);
const imagesOf = (name: string): readonly (string | undefined)[] =>
  podsOf(name).map((pod) => pod.spec.containers[0]?.image);
const scale = (name: string, replicas: number): void => client.patch(`${SETS}/${name}`, { spec: { replicas } });
const setImage = (name: string, image: string): void =>
  client.patch(`${SETS}/${name}`, { spec: { template: { spec: { containers: [{ name: 'c', image }] } } } });

function isSettled(name: string, updated?: number): boolean {
  const { metadata, status, spec } = setOf(name);
  const wanted = spec.replicas ?? 0;
  const counts = [
    status.replicas,
    status.availableReplicas,
    updated === undefined ? wanted : wanted - updated + (status.updatedReplicas ?? 0),
  ];
  return status.observedGeneration === metadata.generation && counts.every((count) => count === wanted);
}

function create(name: string, spec: object = {}): void {
  client.post(SETS, database(name, spec));
  client.runUntil(() => isSettled(name));
}

/** The pods in the order in which they were created since `fromUs`. */
function createdSince(fromUs: number): readonly string[] {
  const spans = client.cluster.spans(fromUs, client.cluster.nowUs, Number.POSITIVE_INFINITY, false);
  return spans
    .filter((span) => span.kind === 'request' && span.verb === 'create' && /^pods\/[^/]+\/[^/]+$/.test(span.object))
    .map((span) => span.object.split('/')[2] ?? '');
}

describe('a StatefulSet', () => {
  test('creates its pods in order, each after the one before is ready', () => {
    const startUs = client.cluster.nowUs;
    client.post(SETS, database('db'));
    client.runUntil(() => {
      const pods = podsOf('db');
      expect(pods.slice(0, -1).every(isPodReady)).toBe(true);
      return isSettled('db');
    });
    expect(createdSince(startUs)).toEqual(['db-0', 'db-1', 'db-2']);
    expect(podsOf('db')[1]).toMatchObject({
      metadata: { labels: { 'statefulset.kubernetes.io/pod-name': 'db-1', 'apps.kubernetes.io/pod-index': '1' } },
      spec: { hostname: 'db-1', subdomain: 'db' },
    });

    // The causes of its pods lead back to the user, also if each waited for another.
    const spans = new Map(
      client.cluster.spans(0, client.cluster.nowUs, Number.POSITIVE_INFINITY, false).map((span) => [span.id, span]),
    );
    for (const name of ['db-0', 'db-1', 'db-2']) {
      let span = [...spans.values()].findLast(
        ({ object, component }) => object === `pods/default/${name}/status` && component.startsWith('kubelet'),
      );
      while (span !== undefined && span.kind !== 'input') span = spans.get(span.cause);
      expect(span).toMatchObject({ component: 'outside', object: 'statefulsets/default/db' });
    }

    // Its revisions have the names that a real cluster gives them.
    // Recorded from Kubernetes 1.34 for the same template.
    expect(client.list(REVISIONS).map(({ metadata }) => metadata.name)).toEqual(['db-67956f8f98']);
    expect(setOf('db').status).toEqual({
      observedGeneration: 1,
      replicas: 3,
      readyReplicas: 3,
      currentReplicas: 3,
      updatedReplicas: 3,
      currentRevision: 'db-67956f8f98',
      updateRevision: 'db-67956f8f98',
      collisionCount: 0,
      availableReplicas: 3,
    });
  });

  test('updates its pods from the highest ordinal down to the partition', () => {
    create('db');
    client.patch(`${SETS}/db`, { spec: { updateStrategy: { rollingUpdate: { partition: 1 } } } });
    const startUs = client.cluster.nowUs;
    setImage('db', 'nginx:1.28');
    client.runUntil(() => setOf('db').status.updatedReplicas === 2 && isSettled('db'));
    client.run(20);
    expect(createdSince(startUs)).toEqual(['db-2', 'db-1']);
    expect(imagesOf('db')).toEqual(['nginx:1.27', 'nginx:1.28', 'nginx:1.28']);
    expect(setOf('db').status).toMatchObject({
      currentRevision: 'db-67956f8f98',
      updateRevision: 'db-65f65559f9',
      currentReplicas: 1,
    });
    client.patch(`${SETS}/db`, { spec: { updateStrategy: { rollingUpdate: { partition: 0 } } } });
    client.runUntil(() => setOf('db').status.currentRevision === 'db-65f65559f9');
    expect(imagesOf('db')).toEqual(['nginx:1.28', 'nginx:1.28', 'nginx:1.28']);

    // A restored template gets the highest revision.
    const first = client.list<ControllerRevision>(REVISIONS).find((one) => one.revision === 1);
    client.patch(`${SETS}/db`, first?.data);
    client.runUntil(() => setOf('db').status.currentRevision === first?.metadata.name);
    expect(
      client
        .list<ControllerRevision>(REVISIONS)
        .map((one) => one.revision)
        .sort(),
    ).toEqual([2, 3]);
  });

  test('replaces a deleted pod with one of the same name', () => {
    create('db');
    const before = podsOf('db')[1]?.metadata.uid;
    client.delete(`${PODS}/db-1`);
    client.runUntil(() => isSettled('db') && podsOf('db')[1]?.metadata.uid !== before);
    expect(namesOf('db')).toEqual(['db-0', 'db-1', 'db-2']);
  });

  test('deletes its highest pods first when it shrinks, one after the other', () => {
    create('db');
    scale('db', 1);
    client.runUntil(() => {
      expect(podsOf('db').filter((pod) => pod.metadata.deletionTimestamp !== undefined).length).toBeLessThanOrEqual(1);
      expect(namesOf('db')).toEqual(['db-0', 'db-1', 'db-2'].slice(0, podsOf('db').length));
      return isSettled('db');
    });
  });

  test('continues an update when the controller manager restarts', () => {
    create('db');
    setImage('db', 'nginx:1.29');
    client.run(1);
    client.cluster.apply({ type: 'kill', process: 'kube-controller-manager' });
    client.run(5);
    client.cluster.apply({ type: 'restart', process: 'kube-controller-manager' });
    client.runUntil(() => isSettled('db', 3));
    expect(new Set(imagesOf('db'))).toEqual(new Set(['nginx:1.29']));
  });

  test('starts all pods at once with the policy Parallel, but updates them one after the other', () => {
    client.post(SETS, database('fast', { podManagementPolicy: 'Parallel', ordinals: { start: 5 } }));
    client.run(0.5);
    expect(namesOf('fast')).toEqual(['fast-5', 'fast-6', 'fast-7']);
    client.runUntil(() => isSettled('fast'));
    setImage('fast', 'nginx:1.28');
    client.runUntil(() => {
      expect(podsOf('fast').filter(isPodReady).length).toBeGreaterThanOrEqual(2);
      return isSettled('fast', 3);
    });
  });

  test('waits minReadySeconds before it creates the next pod', () => {
    const startUs = client.cluster.nowUs;
    client.post(SETS, database('slow', { minReadySeconds: 10 }));
    client.runUntil(() => isSettled('slow'));
    expect((client.cluster.nowUs - startUs) / 1_000_000).toBeGreaterThan(30);
  });

  test('waits for the user to delete old pods with the strategy OnDelete', () => {
    create('fast', { updateStrategy: { type: 'OnDelete' } });
    setImage('fast', 'nginx:1.29');
    client.run(20);
    expect(new Set(imagesOf('fast'))).toEqual(new Set(['nginx:1.27']));
    client.delete(`${PODS}/fast-1`);
    client.runUntil(() => setOf('fast').status.updatedReplicas === 1 && isSettled('fast'));
    expect(imagesOf('fast')).toEqual(['nginx:1.27', 'nginx:1.29', 'nginx:1.27']);
  });
});

describe('the claims of a StatefulSet', () => {
  const volumeClaimTemplates = [
    {
      metadata: { name: 'data' },
      spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
    },
  ];
  const claimsOf = (name: string): readonly PersistentVolumeClaim[] =>
    client.list<PersistentVolumeClaim>(CLAIMS).filter(({ metadata }) => metadata.labels?.['app'] === name);
  const ownersOf = (name: string): readonly (string | undefined)[] =>
    claimsOf(name).map(({ metadata }) =>
      metadata.ownerReferences?.map((owner) => `${owner.kind}/${owner.name}`).join(),
    );

  test('are created before their pod, and outlive it', () => {
    client.post(SETS, database('disk', { replicas: 2, podManagementPolicy: 'Parallel', volumeClaimTemplates }));
    client.run(2);
    expect(claimsOf('disk').map(({ metadata }) => metadata.name)).toEqual(['data-disk-0', 'data-disk-1']);
    expect(podsOf('disk')[0]?.spec.volumes?.[0]).toEqual({
      name: 'data',
      persistentVolumeClaim: { claimName: 'data-disk-0' },
    });
    const messages = client.list<KubeEvent>('/api/v1/namespaces/default/events').map((event) => event.message);
    expect(messages).toContain('create Claim data-disk-0 Pod disk-0 in StatefulSet disk success');
    expect(ownersOf('disk')).toEqual([undefined, undefined]);
    client.delete(`${SETS}/disk`);
    client.run(60);
    expect(podsOf('disk')).toEqual([]);
    expect(claimsOf('disk')).toHaveLength(2);
  });

  test('belong to a pod that is no longer wanted, and are deleted with it, if whenScaled is Delete', () => {
    const persistentVolumeClaimRetentionPolicy = { whenScaled: 'Delete', whenDeleted: 'Delete' };
    const spec = {
      replicas: 2,
      podManagementPolicy: 'Parallel',
      volumeClaimTemplates,
      persistentVolumeClaimRetentionPolicy,
    };
    client.post(SETS, database('temp', spec));
    client.run(2);
    expect(ownersOf('temp')).toEqual(['StatefulSet/temp', 'StatefulSet/temp']);
    const { revision } = client.cluster;
    scale('temp', 1);
    client.runUntil(() => claimsOf('temp').length === 1);
    const changes = client.cluster
      .changesSince(revision)
      .filter(({ object }) => object === 'persistentvolumeclaims/default/data-temp-1');
    expect(changes[0]?.next?.metadata.ownerReferences).toMatchObject([{ kind: 'Pod', name: 'temp-1' }]);
    client.delete(`${SETS}/temp`);
    client.run(60);
    expect(claimsOf('temp')).toEqual([]);
  });
});
