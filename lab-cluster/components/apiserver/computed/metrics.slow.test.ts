// Tests the metrics of pods and nodes: what their containers use.
import { beforeEach, describe, expect, test } from 'vitest';
import type { APIService } from '../../../api/apiregistration/api-service/kind.ts';
import type { NodeMetrics } from '../../../api/metrics/node-metrics/kind.ts';
import type { PodMetrics } from '../../../api/metrics/pod-metrics/kind.ts';
import { milliValue } from '../../../api/shared/quantities/quantity.ts';
import type { ApiResponse, ObjectList } from '../../../api/shared/requests/request.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';
import type { Cluster } from '../../../index.ts';

const user = { name: 'kubernetes-admin', groups: ['system:masters', 'system:authenticated'] };
const METRICS = '/apis/metrics.k8s.io/v1beta1';
const PODS = '/api/v1/namespaces/default/pods';
const MEBIBYTE = 1024 ** 2;
const SERVER_START_SECONDS = 31;

let cluster: Cluster;

function run(seconds: number): void {
  cluster.runUntil(cluster.nowUs + seconds * 1_000_000);
}

function ask(method: 'GET' | 'POST', path: string, body?: object): ApiResponse | undefined {
  let answered: ApiResponse | undefined;
  cluster.apply({ type: 'api', request: { method, path, user, body } }, (output) => {
    if (output.type === 'api') answered = output.response;
  });
  run(0.1);
  return answered;
}

function createPod(name: string, container: object): void {
  const spec = { containers: [{ name: 'c', image: 'busybox', ...container }] };
  ask('POST', PODS, { apiVersion: 'v1', kind: 'Pod', metadata: { name, labels: { app: name } }, spec });
}

/** CPU in thousandths of a core, and memory in MiB. */
function usageOf(name: string): { cpu: number; memory: number } | undefined {
  const found = ask('GET', `${METRICS}/namespaces/default/pods/${name}`);
  if (found?.code !== 200) return undefined;
  const container = (found.body as unknown as PodMetrics).containers[0];
  return {
    cpu: milliValue(container?.usage['cpu']),
    memory: Math.round(milliValue(container?.usage['memory']) / 1000 / MEBIBYTE),
  };
}

function availability(): unknown {
  return (cluster.objectAt('apiservices/v1beta1.metrics.k8s.io') as APIService | undefined)?.status.conditions?.[0];
}

function nodeNames(): readonly string[] {
  const list = ask('GET', `${METRICS}/nodes`)?.body as ObjectList<NodeMetrics> | undefined;
  return (list?.items ?? []).map(({ metadata }) => metadata.name);
}

describe('metrics', () => {
  beforeEach(() => {
    cluster = bootedCluster({ workers: 2, addons: true });
  });

  test('are not available until the metrics server is ready', () => {
    run(6);
    expect(ask('GET', `${METRICS}/nodes`)).toMatchObject({ code: 503, raw: { text: 'service unavailable\n' } });
    expect(availability()).toMatchObject({ status: 'False', reason: 'MissingEndpoints' });
    run(25);
    expect(ask('GET', `${METRICS}/nodes`)?.code).toBe(200);
    expect(availability()).toMatchObject({ status: 'True', reason: 'Passed', message: 'all checks passed' });
  });

  test('are missing until a container has run for a while', () => {
    run(SERVER_START_SECONDS);
    createPod('sleeping', { command: ['sleep', '1d'] });
    run(6);
    expect(usageOf('sleeping')).toBeUndefined();
    expect(ask('GET', `${METRICS}/namespaces/default/pods/sleeping`)?.body).toMatchObject({
      message: 'podmetrics.metrics.k8s.io "default/sleeping" not found',
    });
    run(30);
    expect(usageOf('sleeping')).toBeDefined();
  });

  test('show the CPU time and the memory that the processes of a container use', () => {
    createPod('limited', { command: ['sh', '-c', 'while :; do :; done'], resources: { limits: { cpu: '200m' } } });
    createPod('threads', { image: 'vish/stress', args: ['-cpus', '2'] });
    createPod('memory', {
      image: 'polinux/stress',
      command: ['stress', '--vm', '1', '--vm-bytes', '150M', '--vm-hang', '1'],
    });
    createPod('web', { image: 'nginx:1.27' });
    createPod('sleeping', { command: ['sleep', '1d'] });
    run(SERVER_START_SECONDS + 36);
    expect(usageOf('limited')?.cpu).toBeCloseTo(200, -1);
    expect(usageOf('threads')?.cpu).toBeCloseTo(2000, -2);
    expect(usageOf('memory')?.memory).toBe(151);
    expect(usageOf('memory')?.cpu).toBeLessThan(100);
    expect(usageOf('sleeping')).toEqual({ cpu: 0, memory: 0 });
    expect(usageOf('web')).toEqual({ cpu: 0, memory: 4 });
  });

  test('rise with the requests that a server gets', () => {
    createPod('php', { image: 'registry.k8s.io/hpa-example', resources: { limits: { cpu: '500m' } } });
    run(SERVER_START_SECONDS);
    const { podIP = '' } =
      (cluster.objectAt('pods/default/php') as { status?: { podIP?: string } } | undefined)?.status ?? {};
    createPod('clients', { command: ['sh', '-c', `while sleep 0.01; do wget -q -O- http://${podIP}; done`] });
    run(35);
    expect(usageOf('php')?.cpu).toBeGreaterThan(200);
    expect(usageOf('php')?.cpu).toBeLessThanOrEqual(501);
  });

  test('come from the kubelets, which also show them to other clients', () => {
    for (const name of ['one', 'two']) createPod(name, { command: ['sleep', '1d'] });
    run(SERVER_START_SECONDS + 15);
    const page = ask('GET', '/api/v1/nodes/node-1/proxy/metrics/resource')?.raw?.text ?? '';
    expect(page).toMatch(
      /^container_cpu_usage_seconds_total\{container="c",namespace="default",pod="\w+"\} [\d.]+ \d+$/m,
    );
    const summary = JSON.parse(ask('GET', '/api/v1/nodes/node-1/proxy/stats/summary')?.raw?.text ?? '') as {
      pods: unknown[];
    };
    expect(summary.pods.length).toBeGreaterThan(0);
    expect(nodeNames()).toEqual(['node-1', 'node-2']);
    cluster.apply({ type: 'kill', process: 'kubelet/node-1' });
    run(15);
    expect(nodeNames()).toEqual(['node-2']);
  });
});
