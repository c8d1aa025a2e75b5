// Aggregated API servers in a whole cluster: the metrics server, and a server on the user's computer that the test
// plays.
import { beforeEach, describe, expect, test } from 'vitest';
import type { APIService } from '../../../api/apiregistration/api-service/kind.ts';
import type { Namespace } from '../../../api/core/namespace/kind.ts';
import { ScriptRunner } from '../../../features/computer/script-runner.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';
import { ClusterClient } from '../../../testing/fixtures/cluster-client.ts';
import type { DialRequest } from '../webhooks/dial.ts';

const API_SERVICES = '/apis/apiregistration.k8s.io/v1/apiservices';
const AGGREGATED = { accept: 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList' };

let client: ClusterClient;
let runner: ScriptRunner;

const kubectl = (words: string): string => runner.run(`kubectl ${words}`).output;
const conditionOf = (name: string) => client.get<APIService>(`${API_SERVICES}/${name}`).status?.conditions?.[0];
const hasNamespace = (name: string): boolean => client.cluster.objectAt(`namespaces/${name}`) !== undefined;

function freshnessOf(group: string): string | undefined {
  const answer = client.cluster.readAs({
    method: 'GET',
    path: '/apis',
    headers: AGGREGATED,
    user: { name: 'ann', groups: [] },
  });
  const { items } = (answer as { body: unknown }).body as {
    items: { metadata: { name: string }; versions: { freshness: string }[] }[];
  };
  return items.find(({ metadata }) => metadata.name === group)?.versions[0]?.freshness;
}

test('a metrics server that is still starting holds back neither discovery nor the deletion of namespaces', () => {
  client = new ClusterClient(bootedCluster({ workers: 1, addons: true }));
  runner = new ScriptRunner(client.cluster);
  client.runUntil(() => client.cluster.objectAt('deployments/kube-system/metrics-server') !== undefined);
  client.run(1);
  expect(freshnessOf('metrics.k8s.io')).toBe('Current');
  expect(kubectl('get --raw /apis/metrics.k8s.io/v1beta1')).toContain('PodMetrics');
  kubectl('create namespace shop');
  kubectl('delete namespace shop --wait=false');
  client.runUntil(() => !hasNamespace('shop'));
  expect(conditionOf('v1beta1.metrics.k8s.io')?.status).toBe('False');
});

test('without its pod, the metrics API is unavailable and holds back the deletion of namespaces', () => {
  const name = 'v1beta1.metrics.k8s.io';
  client = new ClusterClient(bootedCluster({ workers: 1, addons: true }));
  runner = new ScriptRunner(client.cluster);
  client.runUntil(() => conditionOf(name)?.reason === 'Passed');
  expect(freshnessOf('metrics.k8s.io')).toBe('Current');

  kubectl('-n kube-system scale deployment metrics-server --replicas=0');
  client.runUntil(() => conditionOf(name)?.reason === 'MissingEndpoints');
  expect(freshnessOf('metrics.k8s.io')).toBe('Stale');
  expect(kubectl('top nodes')).toBe('error: Metrics API not available\n');
  expect(kubectl('get --raw /apis/metrics.k8s.io/v1beta1')).toContain('Error from server (ServiceUnavailable)');
  kubectl('create namespace shop');
  kubectl('delete namespace shop --wait=false');
  client.run(20);
  expect(client.get<Namespace>('/api/v1/namespaces/shop').status.conditions?.[0]).toMatchObject({
    reason: 'DiscoveryFailed',
  });
  expect(runner.run('kubelab why namespace/shop').output).toContain('kubectl get apiservices');

  kubectl('-n kube-system scale deployment metrics-server --replicas=1');
  client.runUntil(() => !hasNamespace('shop') && conditionOf(name)?.reason === 'Passed');
  expect(kubectl('top nodes')).toContain('node-1');

  kubectl(`delete apiservice ${name}`);
  expect(freshnessOf('metrics.k8s.io')).toBeUndefined();
  expect(kubectl('api-versions')).not.toContain('metrics');
});

describe('a server on the computer', () => {
  const resources = [{ name: 'lamps', kind: 'Lamp', namespaced: true, verbs: ['list', 'delete'] }];
  /** By path. Undefined while the server is away. */
  let answers: Record<string, unknown> | undefined;
  let requests: DialRequest[];

  function register(group: string, version: string, own: Record<string, unknown>): void {
    answers = { [`/apis/${group}/${version}`]: { kind: 'APIResourceList', resources }, ...own };
    const spec = { group, version, groupPriorityMinimum: 50, versionPriority: 5, insecureSkipTLSVerify: true };
    const service = { namespace: 'default', name: 'mine', port: 8443 };
    client.post(API_SERVICES, { metadata: { name: `${version}.${group}` }, spec: { ...spec, service } });
    client.runUntil(() => conditionOf(`${version}.${group}`)?.reason === 'Passed');
  }

  beforeEach(() => {
    const cluster = bootedCluster({ workers: 1 });
    [client, runner, requests] = [new ClusterClient(cluster), new ScriptRunner(cluster), []];
    cluster.computerCalls.caller = (call, request) => {
      requests.push(request);
      const body = answers?.[request.target.replace(/\?.*/, '')];
      const reply = {
        ok: true,
        code: body === undefined ? 404 : 200,
        headers: [['Content-Type', 'application/json']],
      } as const;
      const answer =
        answers === undefined
          ? ({ ok: false, problem: 'EOF' } as const)
          : { ...reply, body: JSON.stringify(body ?? {}) };
      cluster.apply({ type: 'reply', call, answer: { ...answer, tookMs: 1 } });
      return true;
    };
    client.post('/api/v1/namespaces/default/services', {
      metadata: { name: 'mine' },
      spec: { type: 'ExternalName', externalName: 'localhost' },
    });
  });

  test('becomes unavailable within 30 seconds when it stops, and available when it is back', () => {
    register('lights.example', 'v1', {});
    const running = answers;
    answers = undefined;
    expect(kubectl('get lamps')).toContain('(ServiceUnavailable)');
    client.runUntil(() => conditionOf('v1.lights.example')?.reason === 'FailedDiscoveryCheck', 31);
    expect(conditionOf('v1.lights.example')?.message).toContain(
      'failing or missing response from https://localhost:8443/apis/lights.example/v1',
    );
    expect(freshnessOf('lights.example')).toBe('Stale');
    answers = running;
    client.runUntil(() => freshnessOf('lights.example') === 'Current', 31);
  });

  test('gets no more requests after its APIService is deleted', () => {
    register('lights.example', 'v1', {});
    client.delete(`${API_SERVICES}/v1.lights.example`);
    requests = [];
    client.run(90);
    expect(requests).toEqual([]);
  });

  test('is asked to delete its objects with their namespace', () => {
    const path = '/apis/lights.example/v1/namespaces/shop/lamps';
    register('lights.example', 'v1', { [path]: { items: [{ metadata: { name: 'desk' } }] } });
    kubectl('create namespace shop');
    kubectl('delete namespace shop --wait=false');
    client.run(10);
    expect(requests.filter(({ method }) => method === 'DELETE').map(({ target }) => target)).toContain(`${path}/desk`);
    expect(JSON.stringify(client.get('/api/v1/namespaces/shop'))).toContain(
      'lamps.lights.example has 1 resource instances',
    );
    answers = { ...answers, [path]: { items: [] } };
    client.runUntil(() => !hasNamespace('shop'));
  });

  test.each([null, 7, { items: 3 }, { items: [null, { metadata: null }] }, { kind: 'Table', rows: [{}] }])(
    'may answer %j without harm to kubectl',
    (junk) => {
      register('lights.example', 'v1', { '/apis/lights.example/v1/namespaces/default/lamps': junk });
      expect(runner.run('kubectl get lamps; kubectl get lamps -o yaml; echo done').stdout).toMatch(/done\n$/);
    },
  );

  test('gives an autoscaler its external metric', () => {
    const path = '/apis/external.metrics.k8s.io/v1beta1/namespaces/default/queue';
    register('external.metrics.k8s.io', 'v1beta1', { [path]: { items: [{ value: '20' }, { value: '10' }] } });
    kubectl('create deployment worker --image=nginx');
    const external = { metric: { name: 'queue' }, target: { type: 'AverageValue', averageValue: '10' } };
    const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'worker' };
    const spec = { scaleTargetRef, maxReplicas: 9, metrics: [{ type: 'External', external }] };
    client.post('/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers', {
      metadata: { name: 'worker' },
      spec,
    });
    client.run(50);
    expect(kubectl('get hpa worker --no-headers')).toMatch(/10\/10 \(avg\) +1 +9 +3 /);
  });

  test('gives an autoscaler a metric of its pods', () => {
    kubectl('create deployment worker --image=nginx');
    client.run(10);
    const name = client.list('/api/v1/namespaces/default/pods')[0]?.metadata.name;
    const path = '/apis/custom.metrics.k8s.io/v1beta2/namespaces/default/pods/*/requests';
    register('custom.metrics.k8s.io', 'v1beta2', { [path]: { items: [{ describedObject: { name }, value: '200' }] } });
    const pods = { metric: { name: 'requests' }, target: { type: 'AverageValue', averageValue: '100' } };
    const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'worker' };
    const spec = { scaleTargetRef, maxReplicas: 9, metrics: [{ type: 'Pods', pods }] };
    client.post('/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers', {
      metadata: { name: 'worker' },
      spec,
    });
    client.run(50);
    expect(kubectl('get hpa worker --no-headers')).toMatch(/200\/100 +1 +9 +2 /);
  });
});
