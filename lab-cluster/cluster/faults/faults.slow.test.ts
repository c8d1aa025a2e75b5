// Holds the forecast of each fault against what then happens, and checks that its reverse brings the cluster back to
// health.
import { describe, expect, test } from 'vitest';
import type { Pod } from '../../api/core/pod/types.ts';
import { createCluster } from '../create-cluster.ts';
import { replay } from '../time/replay.ts';
import { DEPLOYMENTS, FaultLab } from '../../testing/fixtures/fault-lab.ts';
import { deploymentManifest } from '../../testing/fixtures/manifests.ts';
import type { Sign } from './fault.ts';

const PODS = '/api/v1/namespaces/default/pods';
const NODE_LOST: readonly Sign[] = ['nodeNotReady', 'evicted', 'created'];

describe('the forecast comes true, and the repair restores the cluster', () => {
  const lab = new FaultLab({ addons: true });
  const busyNode = (): string =>
    lab.list<Pod>(PODS).find(({ status }) => status.phase === 'Running')?.spec.nodeName ?? '';

  test.each<[string, readonly Sign[]]>([
    ['switch-off NODE', NODE_LOST],
    ['unplug NODE for=100s', ['nodeNotReady']],
    ['pause kubelet/NODE for=100s', ['nodeNotReady']],
    ['kill containerd/NODE', NODE_LOST],
    ['pause containerd/NODE for=100s', ['nodeNotReady']],
    ['cut-link NODE to=control-plane direction=in', NODE_LOST],
    ['expire-certificate kubelet/NODE for=100s', ['certificateRejected', 'nodeNotReady']],
    ['kill kubelet/NODE for=20s', []],
    ['cut-link node-1 to=node-2', []],
    ['slow-link NODE delay=1s', ['slower']],
    ['lose-packets NODE', ['slower']],
    ['kill kube-proxy/NODE', ['processStarted']],
    ['restart kube-controller-manager', ['processStarted']],
    ['pause kube-apiserver', ['requestsFailed']],
    ['switch-off control-plane', ['requestsFailed']],
    ['shift-clock NODE by=-2m', ['wrongTime']],
    ['shift-clock control-plane by=400d', ['certificateRejected']],
    ['overload reject=100%', []],
    ['fill-disk NODE', ['diskPressure', 'evicted']],
  ])('%s', (order, signs) => {
    expect(lab.expectForecast(lab.begin(order.replace('NODE', busyNode())))).toEqual(signs);
    lab.expectRecovery();
    // The next forecast counts from the last heartbeat.
    lab.run(15);
  });
});

test('a paused leader loses its Lease, and ends when it continues', () => {
  const lab = new FaultLab({ standby: true });
  expect(lab.expectForecast(lab.begin('pause kube-scheduler'), 30)).toEqual(['leaderChanged']);
  lab.expectRecovery();
  lab.run(5);
  expect(lab.cluster.parts.kernel.processes().find(({ name }) => name === 'kube-scheduler')?.restarts).toBe(1);
});

test('the forecast follows the tolerations of pods, and spares them when all nodes fail', () => {
  const lab = new FaultLab({ workers: 2 });
  const tolerations = [
    { key: 'node.kubernetes.io/unreachable', operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 20 },
  ];
  const spec = { nodeName: 'node-1', tolerations, containers: [{ name: 'c', image: 'nginx:1.27' }] };
  lab.post(PODS, { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'hasty' }, spec });
  const record = lab.begin('unplug node-1');
  lab.expectForecast(record);
  expect(lab.story(record)).toMatch(/After about 6\d s, 1 pod is evicted: hasty\.\nNothing replaces hasty/);
  lab.expectRecovery();
  lab.begin('unplug node-1');
  const last = lab.begin('unplug node-2');
  expect(lab.story(last)).toContain('No pod is evicted');
  lab.run(400);
  expect(lab.seen(last, 'evicted')).toEqual([]);
});

test('an overload spares system:masters and the users of an exempt FlowSchema, and tells others to retry', () => {
  const lab = new FaultLab();
  const read = (name: string, ...groups: string[]): number =>
    lab.send({ method: 'GET', path: '/version', user: { name, groups: [...groups, 'system:authenticated'] } }).code;
  const rules = [
    {
      subjects: [{ kind: 'User', user: { name: 'vip' } }],
      nonResourceRules: [{ verbs: ['*'], nonResourceURLs: ['*'] }],
    },
  ];
  const spec = { matchingPrecedence: 50, priorityLevelConfiguration: { name: 'exempt' }, rules };
  lab.post('/apis/flowcontrol.apiserver.k8s.io/v1/flowschemas', { metadata: { name: 'vip' }, spec });
  const record = lab.begin('overload reject=100%');
  expect(lab.send({ method: 'GET', path: PODS })).toMatchObject({ code: 429, headers: { 'retry-after': '1' } });
  expect([read('root', 'system:masters'), read('vip'), read('jane')]).toEqual([200, 200, 429]);
  expect(lab.seen(record, 'throttled')[0]?.names).toContain('kubectl');
});

test('an expired certificate of the API server stops kubectl at once, and a kubelet when it connects again', () => {
  const lab = new FaultLab();
  const record = lab.begin('expire-certificate kube-apiserver');
  expect(JSON.stringify(lab.send({ method: 'GET', path: PODS }).body)).toMatch(
    /x509: certificate has expired or is not yet valid: current time/,
  );
  lab.expectForecast(record);
  lab.begin('restart kubelet/node-1');
  lab.run(70);
  expect(lab.seen(record, 'nodeNotReady').flatMap(({ names }) => names)).toEqual(['node-1']);
  lab.expectRecovery();
});

test.each([
  ['stop-registry', 'connect: connection refused'],
  ['stop-dns server=upstream', 'i/o timeout'],
])('%s fails the pull of a new image, and "Why?" names the fault', (order, error) => {
  const lab = new FaultLab();
  const record = lab.begin(order);
  lab.post(DEPLOYMENTS, deploymentManifest('fresh', 1, 'httpd:2.4'));
  lab.expectForecast(record, 30);
  expect(lab.seen(record, 'pullFailed')[0]?.text).toContain(error);
  expect(lab.cluster.why('deployments/default/fresh')).toMatchObject({
    steps: expect.arrayContaining([`Fault 1 is active: ${record.plan.title}.`]) as unknown,
    next: record.plan.repair,
  });
  expect(lab.cluster.why('deployments/default/web')?.steps.join()).not.toContain('Fault');
  lab.expectRecovery();
});

test('a CronJob follows the shifted clock of the controller manager', () => {
  const lab = new FaultLab();
  const template = {
    spec: { restartPolicy: 'Never', containers: [{ name: 'c', image: 'busybox:1.36', command: ['true'] }] },
  };
  const spec = { schedule: '* * * * *', jobTemplate: { spec: { template } } };
  lab.post('/apis/batch/v1/namespaces/default/cronjobs', { metadata: { name: 'tick' }, spec });
  lab.run(60);
  const record = lab.begin('shift-clock control-plane by=-4m');
  expect(lab.story(record)).toContain('CronJobs follow this clock (tick). No run starts');
  lab.run(200);
  expect(lab.seen(record, 'jobStarted')).toEqual([]);
  lab.run(120);
  expect(lab.seen(record, 'jobStarted')).not.toEqual([]);
});

test('the inputs kill and machine are faults too, and all faults replay to the same hash', () => {
  const lab = new FaultLab();
  const { cluster } = lab;
  cluster.apply({ type: 'kill', process: 'kube-scheduler' });
  cluster.apply({ type: 'machine', machine: 'node-3', change: 'switchOff' });
  for (const order of ['lose-packets node-1 for=20s', 'overload', 'pause kubelet/node-2', 'shift-clock node-1'])
    lab.begin(order);
  expect(cluster.picture().faults?.map(({ badge }) => badge)).toEqual([
    'killed',
    'off',
    'lossy link',
    'overloaded',
    'paused',
    'wrong clock',
  ]);
  lab.run(30);
  cluster.apply({ type: 'restart', process: 'kube-scheduler' });
  cluster.apply({ type: 'machine', machine: 'node-3', change: 'switchOn' });
  expect(cluster.faults.active.map(({ id }) => id)).toEqual([4, 5, 6]);
  expect(cluster.picture(cluster.nowUs - 15_000_000).faults).toHaveLength(6);
  lab.expectRecovery();
  const inputs = JSON.parse(JSON.stringify(cluster.inputs)) as typeof cluster.inputs;
  expect(replay(createCluster, { addons: false }, inputs, { timeUs: cluster.nowUs }).traceHash).toBe(cluster.traceHash);
});
