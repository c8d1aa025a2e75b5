// Tests steady traffic on a whole cluster: what it shows of rollouts and failures, what it costs, and how it ends and
// returns.
import { beforeAll, expect, test } from 'vitest';
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { LineTraffic } from '../../pictures/diagram-types.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { serviceManifest } from '../../testing/fixtures/manifests.ts';
import { TrafficLab } from '../../testing/fixtures/traffic-lab.ts';
import { createCluster } from '../create-cluster.ts';
import { trafficFilm } from '../observe/film/traffic-film.ts';
import { keptWalk } from '../observe/observe-request.ts';
import { replay } from '../time/replay.ts';
import { readSession, type Recording, writeSession } from '../time/session-format.ts';
import { outcomeWithoutChange, runningTraffic } from './traffic-action.ts';

let lab: TrafficLab;

beforeAll(() => {
  lab = new TrafficLab(bootedCluster({ addons: true }));
});

const deployments = (namespace: string): string => `/apis/apps/v1/namespaces/${namespace}/deployments`;
const countsOf = ({ total, failed, failure }: LineTraffic): unknown => [total, failed, failure];

/** A Deployment and a Service `web` in a new namespace. Returns the key of the Service. */
function addWeb(
  to: TrafficLab,
  namespace: string,
  type: 'ClusterIP' | 'NodePort',
  container: object = {},
  replicas = 3,
): string {
  const labels = { app: 'web' };
  const template = { metadata: { labels }, spec: { containers: [{ name: 'c', image: 'nginx:1.27', ...container }] } };
  to.post('/api/v1/namespaces', { metadata: { name: namespace } });
  to.post(deployments(namespace), {
    metadata: { name: 'web' },
    spec: { replicas, selector: { matchLabels: labels }, template },
  });
  to.post(`/api/v1/namespaces/${namespace}/services`, serviceManifest('web', type));
  to.run(10);
  return `services/${namespace}/web`;
}

function rollOut(namespace: string, container: object): LineTraffic | undefined {
  const target = addWeb(lab, namespace, 'NodePort', container);
  lab.order({ action: 'start', target });
  lab.run(1);
  lab.patch(`${deployments(namespace)}/web`, { spec: { template: { metadata: { annotations: { again: 'yes' } } } } });
  lab.run(25);
  lab.order({ action: 'stop', target });
  lab.run(1);
  expect(
    lab.list(`/api/v1/namespaces/${namespace}/pods`).map(({ metadata }) => metadata.annotations?.['again']),
  ).toEqual(['yes', 'yes', 'yes']);
  return lab.lines(namespace)['outside → services/web'];
}

test('a rollout without readiness probe and preStop loses some requests', () => {
  const { total = 0, failed = 0 } = rollOut('bare', {}) ?? {};
  expect(total).toBe(261);
  expect(failed).toBeGreaterThan(0);
  expect(failed).toBeLessThan(total / 4);
});

test('a rollout with readiness probe and preStop loses none', () => {
  const careful = {
    readinessProbe: { httpGet: { port: 80 }, periodSeconds: 1 },
    lifecycle: { preStop: { sleep: { seconds: 5 } } },
  };
  expect(rollOut('careful', careful)).toMatchObject({ total: 261, failed: 0, failure: '' });
});

test('a Service without endpoints fails all requests, and the past keeps its counts', () => {
  const target = addWeb(lab, 'empty', 'NodePort', {}, 0);
  expect(lab.order({ action: 'start', target, perSecond: 5 }).lines).toEqual([
    expect.stringMatching(
      /^A client outside the cluster sends 5 requests a second to http:\/\/web\/ at 10\.[\d.]+:3\d{4}\.$/,
    ),
  ]);
  lab.run(3.9);
  const thenUs = lab.cluster.nowUs;
  const refused = { total: 20, failed: 20, perSecond: 5.2, failure: 'refused', lastFailedUs: expect.any(Number) };
  const counts = { 'outside → services/web': refused };
  expect(lab.lines('empty')).toEqual(counts);
  lab.order({ action: 'stop', target });
  lab.run(61);
  expect([lab.lines('empty'), lab.lines('empty', thenUs)]).toEqual([{}, counts]);
});

test('a Deployment sends to a Service without an outside address, obeys NetworkPolicies, and goes with the Service', () => {
  const target = addWeb(lab, 'inner', 'ClusterIP', {}, 1);
  expect(lab.order({ action: 'start', target }).lines).toEqual([
    'Deployment traffic-to-web sends 10 requests a second to http://web/.',
    'It runs in the namespace inner, because Service web has no address outside the cluster.',
  ]);
  lab.run(10);
  const shares = (): unknown =>
    Object.entries(lab.lines('inner')).map(([line, { perSecond, failure }]) => [line, Math.round(perSecond), failure]);
  const [call, choice] = ['deployments/traffic-to-web → services/web', 'services/web → deployments/web'];
  expect(shares()).toEqual(
    expect.arrayContaining([
      [call, 10, ''],
      [choice, 10, ''],
    ]),
  );
  lab.post('/apis/networking.k8s.io/v1/namespaces/inner/networkpolicies', {
    metadata: { name: 'deny' },
    spec: { podSelector: {} },
  });
  lab.run(13);
  expect(lab.lines('inner')[call]?.failure).toBe('timed out');
  const pod = lab.list('/api/v1/namespaces/inner/pods')[0]?.metadata.name;
  let log = '';
  lab.cluster.apply(
    { type: 'api', request: { method: 'GET', path: `/api/v1/namespaces/inner/pods/${pod}/log` } },
    (output) => {
      if (output.type === 'api') log = output.response.raw?.text ?? '';
    },
  );
  lab.run(1);
  expect(log).toMatch(/ \d+ requests, none failed\n[^]* 50 requests, failed: 50 timed out\n$/);
  lab.delete('/api/v1/namespaces/inner/services/web');
  lab.run(5);
  expect(lab.list('/api/v1/namespaces/inner/pods').map(({ metadata }) => metadata.labels?.['app'])).toEqual(['web']);
});

test('the sender passes Pod Security, says why a quota rejects it, and leaves the objects of the user alone', () => {
  const target = addWeb(lab, 'strict', 'ClusterIP', {}, 0);
  const names = (): readonly string[] => lab.list(deployments('strict')).map(({ metadata }) => metadata.name);
  const quotas = '/api/v1/namespaces/strict/resourcequotas';
  lab.patch('/api/v1/namespaces/strict', {
    metadata: { labels: { 'pod-security.kubernetes.io/enforce': 'restricted' } },
  });
  lab.post(quotas, { metadata: { name: 'none' }, spec: { hard: { pods: '0' } } });
  lab.run(1);
  expect([lab.order({ action: 'start', target }), names()]).toEqual([
    {
      lines: [
        expect.stringMatching(/^Traffic to web needs a pod in the namespace strict, but: .* exceeded quota: none/),
      ],
      isRejected: true,
    },
    ['web'],
  ]);
  lab.delete(`${quotas}/none`);
  lab.run(1);
  lab.order({ action: 'start', target });
  lab.run(6);
  expect(lab.lines('strict')['deployments/traffic-to-web → services/web']?.failure).toBe('refused');

  const { metadata, spec } = lab.list(deployments('strict'))[0] as KubeObject & { spec: object };
  const { labels, annotations } = metadata;
  lab.post(deployments('strict'), { metadata: { name: 'copy', labels, annotations }, spec: { ...spec, replicas: 0 } });
  lab.order({ action: 'stop', target });
  expect(names()).toEqual(['copy', 'web']);
  lab.post(deployments('strict'), { metadata: { name: 'traffic-to-web' }, spec: { ...spec, replicas: 0 } });
  expect(lab.order({ action: 'start', target })).toEqual({
    lines: ['Cannot create Deployment traffic-to-web: deployments.apps "traffic-to-web" already exists'],
    isRejected: true,
  });
});

test('traffic leaves the cluster idle, writes no spans and no episodes, and ends with its target', () => {
  const { cluster } = lab;
  const target = addWeb(lab, 'quiet', 'NodePort', {}, 1);
  cluster.runToIdle(60_000_000);
  lab.order({ action: 'start', target });
  expect(cluster.episodes(1)[0]?.title).toBe('send traffic to Service web');
  const [startUs, episode] = [cluster.nowUs, cluster.newestEpisode];
  lab.run(5);
  expect(countsOf(lab.lines('quiet')['services/web → deployments/web'] as LineTraffic)).toEqual([50, 0, '']);
  expect([cluster.runToIdle(1_000_000), cluster.newestEpisode, cluster.picture().trafficTo]).toEqual([
    true,
    episode,
    [target],
  ]);
  const spans = [false, true].flatMap((isBackground) => cluster.spans(startUs, cluster.nowUs, 10_000, isBackground));
  expect(spans.filter(({ kind }) => kind === 'packet')).toEqual([]);
  lab.delete('/api/v1/namespaces/quiet/services/web');
  lab.run(1);
  expect(runningTraffic(cluster.parts)).toEqual([]);
});

test.each([
  [{ target: 'services/default/gone' }, 'The cluster has no services/default/gone.'],
  [
    { target: 'namespaces/default' },
    'Traffic goes to a Service, an Ingress, a Gateway or an HTTPRoute, not to the kind Namespace.',
  ],
  [{ target: 'services/default/kubernetes', port: 80 }, 'Service kubernetes has no TCP port 80.'],
  [{ target: 'services/default/kubernetes', perSecond: 51 }, 'The rate is 1 to 50 requests a second.'],
  [
    { target: 'services/default/kubernetes', path: '/a b' },
    'The path begins with /, and has at most 200 ASCII characters without spaces.',
  ],
  [{}, 'Name a Service, an Ingress, a Gateway or an HTTPRoute.'],
])('rejects %j', (order, sentence) => {
  expect(outcomeWithoutChange(lab.cluster.parts, { action: 'start', ...order })).toEqual({
    lines: [sentence],
    isRejected: true,
  });
});

test('a session file gives the same requests again, and a saved cluster goes on sending', () => {
  const options = { addons: false, workers: 1 };
  const first = new TrafficLab(bootedCluster(options));
  const target = addWeb(first, 'kept', 'NodePort', {}, 2);
  first.order({ action: 'start', target });
  first.run(2);
  first.delete(`/api/v1/namespaces/kept/pods/${first.list('/api/v1/namespaces/kept/pods')[0]?.metadata.name}`);
  first.run(3);
  const { inputs, end } = readSession(writeSession(first.cluster, options, []).text).recording as Recording;
  const again = new TrafficLab(replay(createCluster, options, inputs, end));
  expect([again.cluster.traceHash, again.cluster.eventCount, again.lines('kept')]).toEqual([
    first.cluster.traceHash,
    first.cluster.eventCount,
    first.lines('kept'),
  ]);

  const resume = first.cluster.save();
  const restored = new TrafficLab(bootedCluster({ ...options, ...(resume && { resume }) }));
  restored.run(15);
  expect(restored.lines('kept')['services/web → deployments/web']?.total).toBeGreaterThan(50);
  restored.order({ action: 'stop' });
  expect(Object.keys(restored.cluster.save()?.files ?? {})).not.toContain('steady traffic');
});

test('the film of steady traffic shows a rollout with the same counts as the diagram', () => {
  const own = new TrafficLab(bootedCluster({ addons: true }));
  const target = addWeb(own, 'filmed', 'NodePort');
  expect(trafficFilm(own.cluster)).toBeUndefined();
  own.order({ action: 'start', target });
  own.run(1);
  own.patch(`${deployments('filmed')}/web`, { spec: { template: { metadata: { annotations: { again: 'yes' } } } } });
  own.run(20);
  const { requests = [], pods = [], workloads = [] } = trafficFilm(own.cluster)?.acts[0] ?? {};
  const failed = requests.filter(({ isServed }) => !isServed);
  expect(own.lines('filmed')['outside → services/web']).toMatchObject({
    total: requests.length,
    failed: failed.length,
  });
  expect([pods.length, workloads.map(({ name, service, callers }) => [name, service, callers])]).toEqual([
    6,
    [['web', 'web', ['']]],
  ]);
  expect(keptWalk(own.cluster, failed[0]?.startUs ?? 0, failed[0]?.endUs ?? 0)?.flow?.path?.failure).toBeDefined();
});
