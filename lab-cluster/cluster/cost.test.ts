// Limits the cost of a rollout in figures that do not depend on the computer: events, writes and shared memory.
import { beforeAll, describe, expect, test } from 'vitest';
import type { Pod } from '../api/core/pod/types.ts';
import type { Cluster, ObjectList } from '../index.ts';
import { createApiLab } from '../testing/fixtures/api-lab.ts';
import { bootedCluster } from '../testing/fixtures/boot.ts';
import { deploymentManifest } from '../testing/fixtures/manifests.ts';

const FEW = 10;
const MANY = 40;

interface Rollout {
  readonly cluster: Cluster;
  readonly fromRevision: number;
  readonly events: number;
  readonly writes: number;
}

/** Creates a Deployment and runs until the cluster is idle. */
function rollOut(replicas: number): Rollout {
  const cluster = bootedCluster({ workers: 4 });
  cluster.runToIdle(60_000_000);
  const { eventCount, revision } = cluster;
  const request = {
    method: 'POST',
    path: '/apis/apps/v1/namespaces/default/deployments',
    headers: { 'user-agent': 'kubectl' },
    body: deploymentManifest('web', replicas),
  } as const;
  cluster.apply({ type: 'api', request });
  cluster.runToIdle(600_000_000);
  // Heartbeats are not part of the rollout.
  const writes = cluster.changesSince(revision).filter(({ object }) => object.includes('/default/')).length;
  return { cluster, fromRevision: revision, events: cluster.eventCount - eventCount, writes };
}

describe('a rollout', () => {
  let few: Rollout;
  let many: Rollout;

  beforeAll(() => {
    few = rollOut(FEW);
    many = rollOut(MANY);
  });

  test('needs at most 11 writes and 110 simulation events for each additional pod', () => {
    // Nearly half a write is for the status of the workload: pods that become ready together share one.
    expect((many.writes - few.writes) / (MANY - FEW)).toBeLessThanOrEqual(11);
    expect((many.events - few.events) / (MANY - FEW)).toBeLessThanOrEqual(110);
  });

  test('creates pods that share their managed fields and their token volume in memory', () => {
    const { cluster } = many;
    const pods = (cluster.read({ method: 'GET', path: '/api/v1/namespaces/default/pods' }).body as ObjectList<Pod>)
      .items;
    expect(pods).toHaveLength(MANY);
    const distinct = (of: (pod: Pod) => unknown): number => new Set(pods.map(of)).size;
    expect(
      distinct(
        ({ metadata }) => metadata.managedFields?.find(({ subresource }) => subresource === undefined)?.fieldsV1,
      ),
    ).toBe(1);
    expect(distinct(({ spec }) => spec.volumes?.[0]?.['projected'])).toBe(1);
  });

  test('creates versions of a pod that share spec, labels and owners in memory after the binding', () => {
    const { cluster, fromRevision } = many;
    const versions = new Map<string, Pod[]>();
    for (const change of cluster.changesSince(fromRevision)) {
      if (change.plural !== 'pods' || change.next === undefined) continue;
      const pod = change.next as Pod;
      versions.set(pod.metadata.name, [...(versions.get(pod.metadata.name) ?? []), pod]);
    }
    expect(versions.size).toBe(MANY);
    for (const [created, bound, ...later] of versions.values()) {
      expect(later.length).toBeGreaterThan(0);
      expect(bound?.spec.containers).toBe(created?.spec.containers);
      for (const version of later) {
        expect(version.spec).toBe(bound?.spec);
        expect(version.metadata.labels).toBe(created?.metadata.labels);
        expect(version.metadata.ownerReferences).toBe(created?.metadata.ownerReferences);
      }
    }
  });
});

test('sends the same event and the stored object itself to all watchers', () => {
  const lab = createApiLab();
  const path = '/api/v1/namespaces/default/configmaps';
  const resourceVersion = String(
    (lab.get(path).body as { metadata: { resourceVersion: string } }).metadata.resourceVersion,
  );
  const watches = [lab.watch(path, { resourceVersion }), lab.watch('/api/v1/configmaps', { resourceVersion })];
  lab.settle();
  const stored = lab.post(path, { metadata: { name: 'a' }, data: { k: 'v' } }).body;
  lab.settle();
  const [one, other] = watches.map((watch) => watch.events.at(-1));
  expect(one?.object).toBe(stored);
  expect(other).toBe(one);
});
