// Tests that the effects of a killed or restarted process have that kill or restart as their cause. Uses whole
// clusters.
import { expect, test } from 'vitest';
import { type Cluster, createCluster, type Episode, replay } from '../index.ts';
import { bootedCluster } from '../testing/fixtures/boot.ts';
import { deploymentManifest, serviceManifest } from '../testing/fixtures/manifests.ts';

const second = 1_000_000;
const deployments = '/apis/apps/v1/namespaces/default/deployments';

function post(cluster: Cluster, path: string, body: unknown): void {
  cluster.apply({ type: 'api', request: { method: 'POST', path, headers: { 'user-agent': 'kubectl' }, body } });
}

function run(cluster: Cluster, seconds: number): void {
  cluster.runUntil(cluster.nowUs + seconds * second);
}

function withWeb(): Cluster {
  const cluster = bootedCluster();
  post(cluster, deployments, deploymentManifest('web', 3));
  post(cluster, '/api/v1/namespaces/default/services', serviceManifest('web'));
  run(cluster, 40);
  return cluster;
}

/** Kills or restarts a process, runs for some time, and returns the effects. */
function episodeOf(cluster: Cluster, type: 'kill' | 'restart', process: string, seconds: number): Episode {
  cluster.apply({ type, process });
  const root = cluster.newestEpisode;
  run(cluster, seconds);
  return cluster.episode(root, 5_000);
}

/** Every write as `component verb object`, without random parts of names. */
function writesOf({ spans }: Episode): string[] {
  return spans
    .filter(({ kind, object }) => kind === 'request' && !object.startsWith('events/'))
    .map(({ component, verb, object }) => `${component} ${verb} ${object.replace(/web-[a-z0-9-*]+/, 'web-*')}`);
}

/** An episode is complete if it contains the cause of each span before the span itself. */
function expectComplete({ root, spans }: Episode): void {
  const seen = new Set([root]);
  for (const { id, cause } of spans) {
    expect(id === root || seen.has(cause), `${id} is caused by ${cause}`).toBe(true);
    seen.add(id);
  }
}

test('the kill of a kubelet is the cause when its node becomes unknown after 50 s and its pods move 300 s later', () => {
  const cluster = withWeb();
  const episode = episodeOf(cluster, 'kill', 'kubelet/node-1', 400);
  expectComplete(episode);
  const writes = writesOf(episode);
  const expected = [
    'node-lifecycle-controller update nodes/node-1/status',
    'node-lifecycle-controller update pods/default/web-*/status',
    'node-lifecycle-controller patch nodes/node-1',
    'endpointslice-controller update endpointslices/default/web-*',
    'taint-eviction-controller delete pods/default/web-*',
    'replicaset-controller create pods/default/web-*',
    'kube-scheduler create pods/default/web-*/binding',
  ];
  for (const write of expected) expect(writes).toContain(write);
  const noticed = episode.spans.find(
    ({ kind, component }) => kind === 'reconcile' && component === 'node-lifecycle-controller',
  );
  const kill = episode.spans.find(({ kind }) => kind === 'life');
  expect(noticed).toMatchObject({ cause: kill?.id, saw: 'no heartbeat from node-1 for 50 s' });
  expect(cluster.explain({ span: noticed?.id ?? 0 }).reasons.map(({ text }) => text)).toEqual([
    'kubelet on node-1: kubelet/node-1 ended at once, as by SIGKILL',
    'You stopped kubelet on node-1',
  ]);
});

test('the restart of a kubelet is the cause when its node becomes ready and loses its taints', () => {
  const cluster = withWeb();
  cluster.apply({ type: 'kill', process: 'kubelet/node-1' });
  run(cluster, 70);
  const episode = episodeOf(cluster, 'restart', 'kubelet/node-1', 30);
  expectComplete(episode);
  expect(writesOf(episode)).toEqual(
    expect.arrayContaining([
      'kubelet/node-1 patch nodes/node-1/status',
      'node-lifecycle-controller patch nodes/node-1',
    ]),
  );
});

test('the missing heartbeats of one node do not have the kill of another kubelet as their cause', () => {
  const cluster = withWeb();
  cluster.apply({ type: 'kill', process: 'kubelet/node-1' });
  const first = cluster.newestEpisode;
  run(cluster, 20);
  const second = episodeOf(cluster, 'kill', 'kubelet/node-2', 60);
  const firstObjects = writesOf(cluster.episode(first, 5_000)).filter((write) => write.includes(' nodes/'));
  const secondObjects = writesOf(second).filter((write) => write.includes(' nodes/'));
  expect(firstObjects.length).toBeGreaterThan(0);
  expect(secondObjects.length).toBeGreaterThan(0);
  expect(firstObjects.every((write) => write.includes('node-1'))).toBe(true);
  expect(secondObjects.every((write) => write.includes('node-2'))).toBe(true);
});

test('a kubelet reports a killed runtime after 30 s, and reports its recovery after the restart', () => {
  const cluster = withWeb();
  const kill = episodeOf(cluster, 'kill', 'containerd/node-1', 60);
  expectComplete(kill);
  expect(writesOf(kill)[0]).toBe('kubelet/node-1 patch nodes/node-1/status');
  const restart = episodeOf(cluster, 'restart', 'containerd/node-1', 30);
  expectComplete(restart);
  expect(writesOf(restart)).toContain('kubelet/node-1 patch nodes/node-1/status');
});

test('a pod waits for a stopped scheduler, and the restart of the scheduler is the cause of its binding', () => {
  const cluster = bootedCluster();
  cluster.apply({ type: 'kill', process: 'kube-scheduler' });
  post(cluster, '/api/v1/namespaces/default/pods', {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'lonely' },
    spec: { containers: [{ name: 'c', image: 'nginx:1.27' }] },
  });
  run(cluster, 20);
  expect(cluster.explain({ object: 'pods/default/lonely' }).reasons.map(({ text }) => text)).toEqual([
    'Scheduler is down: the pod gets no node',
    'You stopped Scheduler',
  ]);
  const episode = episodeOf(cluster, 'restart', 'kube-scheduler', 20);
  expectComplete(episode);
  expect(writesOf(episode)).toContain('kube-scheduler create pods/default/lonely/binding');
  expect(writesOf(episode).some((write) => /^kubelet\/node-\d patch pods\/default\/lonely\/status$/.test(write))).toBe(
    true,
  );
});

test('the failed retries of clients do not appear in the effects of a killed API server', () => {
  const cluster = withWeb();
  const kill = episodeOf(cluster, 'kill', 'kube-apiserver', 20);
  expect(kill.spans.map(({ kind, verb }) => `${kind} ${verb}`)).toEqual(['input kill', 'life kill']);
  const retries = cluster
    .spans(kill.startUs, cluster.nowUs, 5_000, false)
    .filter(({ kind, verb }) => kind === 'watch' && verb === 'list');
  expect(retries.length).toBeGreaterThan(50);
  expect(new Set(retries.map(({ cause }) => cause))).toEqual(new Set([kill.spans[1]?.id]));
});

test('a history with kills and restarts is the same when it is replayed', () => {
  const cluster = withWeb();
  for (const process of ['kubelet/node-2', 'containerd/node-1', 'kube-scheduler', 'kube-apiserver']) {
    cluster.apply({ type: 'kill', process });
    run(cluster, 55);
    cluster.apply({ type: 'restart', process });
    run(cluster, 10);
  }
  const again = replay(createCluster, { addons: false }, cluster.inputs, { timeUs: cluster.nowUs });
  expect(again.traceHash).toBe(cluster.traceHash);
});
