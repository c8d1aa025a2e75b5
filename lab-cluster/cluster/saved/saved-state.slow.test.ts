// Tests that a saved cluster continues: all objects are there, and the containers run again.
import { describe, expect, test } from 'vitest';
import {
  type Cluster,
  createCluster,
  replay,
  type ApiResponse,
  type KubeObject,
  type ObjectList,
  type SavedState,
} from '../../index.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { deploymentManifest, serviceManifest } from '../../testing/fixtures/manifests.ts';
import { StorageLab } from '../../testing/fixtures/storage-lab.ts';

const DEPLOYMENTS = '/apis/apps/v1/namespaces/default/deployments';

function post(cluster: Cluster, path: string, body: unknown): ApiResponse {
  let response: ApiResponse | undefined;
  cluster.apply({ type: 'api', request: { method: 'POST', path, body } }, (output) => {
    if (output.type === 'api') response = output.response;
  });
  while (response === undefined && cluster.step());
  return response as ApiResponse;
}

type Pod = KubeObject & {
  status: { phase: string; podIP?: string; containerStatuses?: { restartCount: number; ready: boolean }[] };
};
const items = <T extends KubeObject>(cluster: Cluster, path: string): readonly T[] =>
  (cluster.read({ method: 'GET', path }).body as ObjectList<T>).items;
/** Converts the state to JSON and back, as a file does. */
const savedToFile = (state: SavedState | undefined): SavedState => JSON.parse(JSON.stringify(state)) as SavedState;

function usedCluster(): Cluster {
  const cluster = bootedCluster({ seed: 4 });
  expect(post(cluster, DEPLOYMENTS, deploymentManifest('web', 3)).code).toBe(201);
  expect(post(cluster, '/api/v1/namespaces/default/services', serviceManifest('web', 'ClusterIP')).code).toBe(201);
  cluster.runUntil(cluster.nowUs + 20_000_000);
  return cluster;
}

describe('a cluster that was saved and loaded', () => {
  test('has its objects, their UIDs and its clock, runs its pods again, and gives new objects new UIDs', () => {
    const before = usedCluster();
    const after = bootedCluster({ seed: 4, resume: savedToFile(before.save()) });
    after.runUntil(before.nowUs + 120_000_000);
    expect(after.nowUs).toBeGreaterThan(before.nowUs);
    for (const path of ['/api/v1/services', '/api/v1/namespaces', DEPLOYMENTS]) {
      const ids = items(before, path).map(({ metadata }) => `${metadata.name} ${metadata.uid}`);
      expect(ids.length).toBeGreaterThan(0);
      expect(items(after, path).map(({ metadata }) => `${metadata.name} ${metadata.uid}`)).toEqual(ids);
    }
    const pods = items<Pod>(after, '/api/v1/namespaces/default/pods');
    expect(pods.map(({ metadata }) => metadata.name)).toEqual(
      items(before, '/api/v1/namespaces/default/pods').map(({ metadata }) => metadata.name),
    );
    for (const { status } of pods) {
      expect(status.phase).toBe('Running');
      expect(status.containerStatuses?.every(({ ready }) => ready)).toBe(true);
    }
    expect(new Set(pods.map(({ status }) => status.podIP)).size).toBe(3);
    const uid = (post(after, '/api/v1/namespaces/default/configmaps', { metadata: { name: 'new' } }).body as KubeObject)
      .metadata.uid;
    const other = (
      post(before, '/api/v1/namespaces/default/configmaps', { metadata: { name: 'new' } }).body as KubeObject
    ).metadata.uid;
    expect(uid).not.toBe(other);
  });

  test('has the data of its volumes, and the disks at the same nodes', () => {
    const before = new StorageLab(bootedCluster({ seed: 4 }));
    before.claim('data');
    const hostPath = { name: 'own', hostPath: { path: '/srv/own' } };
    const mounts = [
      { name: 'data', mountPath: '/data' },
      { name: 'own', mountPath: '/own' },
    ];
    const script = 'cat /data/file /own/file; echo disk > /data/file; echo node > /own/file; sleep 10000';
    const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }, hostPath];
    const containers = [{ name: 'c', image: 'busybox', command: ['sh', '-c', script], volumeMounts: mounts }];
    before.pod('db', [], '', { restartPolicy: 'Always', containers, volumes });
    before.run(20);
    expect(before.podNamed('db')?.status.phase).toBe('Running');
    const after = new StorageLab(bootedCluster({ seed: 4, resume: savedToFile(before.cluster.save()) }));
    after.run(30);
    expect(after.logs('db')).toBe('disk\nnode\n');
  });

  test('has all its nodes ready again, also when two reports of a node overlap', () => {
    const saved = savedToFile(bootedCluster({ seed: 1, workers: 10 }).save());
    // With this number of starts, the network of node-6 becomes ready while the kubelet reports that it is not.
    const resume = { ...saved, starts: 295 };
    const after = bootedCluster({ seed: 1, workers: 10, resume, calendarMs: Date.UTC(2026, 0, 1) + 415 });
    expect(after.nowUs - saved.timeUs).toBeLessThan(30_000_000);
  });

  test('is complete from a first full save and the changes since', () => {
    const before = usedCluster();
    const first = savedToFile(before.save());
    expect(first.etcd.whole).toBe(true);
    post(before, '/api/v1/namespaces/default/configmaps', { metadata: { name: 'later' } });
    post(before, '/api/v1/namespaces/default/configmaps', { metadata: { name: 'gone' } });
    before.apply({ type: 'api', request: { method: 'DELETE', path: '/api/v1/namespaces/default/configmaps/gone' } });
    before.runUntil(before.nowUs + 1_000_000);
    const change = savedToFile(before.save(first.etcd.revision));
    expect(change.etcd.whole).toBe(false);
    expect(change.etcd.keys.length).toBeLessThan(first.etcd.keys.length);
    expect(change.etcd.keys.find(({ key }) => key.endsWith('/gone'))).toMatchObject({ version: 0 });
    const whole = savedToFile(before.save());
    const keys = new Map([...first.etcd.keys, ...change.etcd.keys].map((key) => [key.key, key]));
    const inOrder = (all: Iterable<SavedState['etcd']['keys'][number]>): unknown[] =>
      [...all].sort((a, b) => (a.key < b.key ? -1 : 1));
    expect(inOrder([...keys.values()].filter(({ version }) => version > 0))).toEqual(inOrder(whole.etcd.keys));
  });

  test('can be rewound to any instant since it was loaded', () => {
    const options = { seed: 4, addons: false, resume: savedToFile(usedCluster().save()) };
    const cluster = bootedCluster(options);
    post(cluster, DEPLOYMENTS, deploymentManifest('more', 1));
    expect(replay(createCluster, options, cluster.inputs, { eventCount: cluster.eventCount }).traceHash).toBe(
      cluster.traceHash,
    );
  });

  test('gets the add-ons that its release did not have, keeps its objects, and does not get a deleted add-on again', () => {
    const before = usedCluster();
    const resume = savedToFile(before.save());
    const system = '/apis/apps/v1/namespaces/kube-system/deployments';
    expect(items(before, system)).toEqual([]);
    const after = bootedCluster({ seed: 4, resume, addons: true });
    after.runUntil(after.nowUs + 20_000_000);
    expect(items(after, DEPLOYMENTS)).toHaveLength(1);
    const pods = items<Pod>(after, '/api/v1/namespaces/kube-system/pods').filter(({ metadata }) =>
      metadata.name.startsWith('coredns-'),
    );
    expect(pods.map(({ status }) => status.phase)).toEqual(['Running', 'Running']);
    after.apply({ type: 'api', request: { method: 'DELETE', path: `${system}/coredns` } });
    after.runUntil(after.nowUs + 1_000_000);
    const later = bootedCluster({ seed: 4, resume: savedToFile(after.save()), addons: true });
    later.runUntil(later.nowUs + 5_000_000);
    expect(items(later, system).map(({ metadata }) => metadata.name)).not.toContain('coredns');
  });

  test('deletes its old events when they expire', () => {
    const before = usedCluster();
    const events = items(before, '/api/v1/events').length;
    expect(events).toBeGreaterThan(0);
    const after = bootedCluster({ seed: 4, resume: savedToFile(before.save()) });
    const old = new Set(items(before, '/api/v1/events').map(({ metadata }) => metadata.uid));
    after.runUntil(before.nowUs + 3_700_000_000);
    expect(items(after, '/api/v1/events').filter(({ metadata }) => old.has(metadata.uid))).toEqual([]);
  });
});
