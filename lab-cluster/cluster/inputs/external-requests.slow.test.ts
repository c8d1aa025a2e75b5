// Tests requests of external clients. Like all inputs they travel over the simulated network, appear in the trace, and
// can be run again.
import { describe, expect, test } from 'vitest';
import {
  type ApiRequest,
  type ApiResponse,
  type Cluster,
  createCluster,
  replay,
  type WatchEvent,
} from '../../index.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { deploymentManifest } from '../../testing/fixtures/manifests.ts';

const ADMIN = { name: 'kubernetes-admin', groups: ['kubeadm:cluster-admins'] };
const PODS = '/api/v1/namespaces/default/pods';
const DEPLOYMENTS = '/apis/apps/v1/namespaces/default/deployments';
const get = (path: string, query?: ApiRequest['query']): ApiRequest => ({
  method: 'GET',
  path,
  user: ADMIN,
  ...(query === undefined ? {} : { query }),
});

/** Sends a request and runs the cluster until the response arrives. */
function ask(cluster: Cluster, request: ApiRequest): ApiResponse {
  let response: ApiResponse | undefined;
  cluster.apply({ type: 'api', request, bare: true }, (output) => {
    if (output.type === 'api') response = output.response;
  });
  while (response === undefined && cluster.step());
  return response as ApiResponse;
}

interface Watched {
  readonly frames: WatchEvent[];
  response: ApiResponse | undefined;
  ended: boolean;
}

function open(cluster: Cluster, stream: number, request: ApiRequest): Watched {
  const watched: Watched = { frames: [], response: undefined, ended: false };
  cluster.apply({ type: 'open', stream, request }, (output) => {
    if (output.type === 'api') watched.response = output.response;
    if (output.type === 'frame' && 'object' in output.frame) watched.frames.push(output.frame);
    if (output.type === 'end') watched.ended = true;
  });
  return watched;
}

const run = (cluster: Cluster, ms: number): void => cluster.runUntil(cluster.nowUs + ms * 1000);

/**
 * Sends reads, a write, and three watches: the client closes the first, the second stays open, and the server rejects
 * the third.
 */
function session(): Cluster {
  const cluster = bootedCluster({ seed: 9 });
  open(cluster, 1, get(PODS, { watch: 'true' }));
  open(cluster, 2, get(PODS, { watch: 'true', resourceVersion: '0' }));
  open(cluster, 3, get('/api/v1/nothings', { watch: 'true' }));
  ask(cluster, get(PODS));
  ask(cluster, { method: 'POST', path: DEPLOYMENTS, user: ADMIN, body: deploymentManifest('web', 2) });
  run(cluster, 1_500);
  cluster.apply({ type: 'close', stream: 1 });
  run(cluster, 3_000);
  ask(cluster, get(DEPLOYMENTS));
  cluster.apply({ type: 'close', stream: 3 });
  return cluster;
}

describe('requests of external clients', () => {
  test('run again to the same hash, including reads, watches and the ends of watches', () => {
    const cluster = session();
    const end = { eventCount: cluster.eventCount };
    expect(replay(createCluster, { seed: 9, addons: false }, cluster.inputs, end).traceHash).toBe(cluster.traceHash);
    expect(new Set(cluster.inputs.map(({ input }) => input.type))).toEqual(new Set(['open', 'api', 'close']));
    // Without the reads, the history is a different one.
    const other = bootedCluster({ seed: 9 });
    ask(other, { method: 'POST', path: DEPLOYMENTS, user: ADMIN, body: deploymentManifest('web', 2) });
    other.runUntil(cluster.nowUs);
    expect(other.traceHash).not.toBe(cluster.traceHash);
  });

  test('a read appears in the trace with its response from the API server, but begins no episode', () => {
    const cluster = bootedCluster();
    const beforeUs = cluster.nowUs;
    const episodes = cluster.episodes(10).length;
    expect(ask(cluster, get('/api/v1/nodes')).code).toBe(200);
    const steps = cluster.spans(beforeUs, cluster.nowUs, 1_000, false).filter(({ object }) => object === 'nodes');
    expect(steps.map(({ kind, component }) => `${kind} ${component}`)).toEqual(
      expect.arrayContaining(['request kubectl', 'serve kube-apiserver']),
    );
    expect(cluster.episodes(10)).toHaveLength(episodes);
  });

  test('a request without credentials is anonymous', () => {
    const cluster = bootedCluster();
    const { user: _, ...anonymous } = get(PODS);
    expect(ask(cluster, anonymous)).toMatchObject({
      code: 403,
      body: { message: expect.stringContaining('"system:anonymous"') },
    });
    expect(cluster.readAs(anonymous)).toMatchObject({ code: 403 });
    expect(cluster.readAs(get(PODS))).toMatchObject({ code: 200 });
  });

  test('a watch sends frames until the client closes it, and a request that opens no watch ends after its response', () => {
    const cluster = bootedCluster();
    const watched = open(cluster, 1, get(PODS, { watch: 'true' }));
    const refused = open(cluster, 2, get('/api/v1/nothings', { watch: 'true' }));
    const single = open(cluster, 3, get('/version', { watch: 'true' }));
    ask(cluster, { method: 'POST', path: DEPLOYMENTS, user: ADMIN, body: deploymentManifest('web', 2) });
    run(cluster, 1_000);
    expect(watched.response?.code).toBe(200);
    expect(watched.frames.filter(({ type }) => type === 'ADDED')).toHaveLength(2);
    cluster.apply({ type: 'close', stream: 1 });
    const seen = watched.frames.length;
    run(cluster, 5_000);
    expect(watched.frames).toHaveLength(seen);
    expect(refused).toMatchObject({ response: { code: 404 }, ended: true });
    expect(single).toMatchObject({ response: { code: 200 }, ended: true });
    expect(cluster.waiting).toEqual([]);
  });

  test('connections are refused while the API server is down, and open watches end', () => {
    const cluster = bootedCluster();
    const watched = open(cluster, 1, get(PODS, { watch: 'true' }));
    run(cluster, 100);
    cluster.apply({ type: 'kill', process: 'kube-apiserver' });
    let fault: string | undefined;
    cluster.apply({ type: 'api', request: get(PODS), bare: true }, (output) => {
      if (output.type === 'api') ({ fault } = output);
    });
    run(cluster, 100);
    expect(fault).toBe('refused');
    expect(watched.ended).toBe(true);
    expect(cluster.readAs(get(PODS))).toBe('refused');
    cluster.apply({ type: 'restart', process: 'kube-apiserver' });
    expect(cluster.readAs(get(PODS))).toBe('refused');
    run(cluster, 10_000);
    expect(cluster.readAs(get(PODS))).toMatchObject({ code: 200 });
  });
});
