// Tests the faults of programs as a user sees them.
import { expect, test } from 'vitest';
import { barePod, PodBoxLab, SERVICE } from '../../testing/fixtures/pod-boxes.ts';
import { createCluster } from '../create-cluster.ts';
import { replay } from '../time/replay.ts';
import { PROGRAM_TARGETS } from './programs.ts';
import { fulfils, observationsOf } from './report/report.ts';

const OPTIONS = { workers: 1, addons: true, timing: { startMs: 0, stopMs: 0, rulesLagMs: 0, balancerLagMs: 0 } };
const PROGRAMS = [
  "image: 'nginx:1.27'",
  "image: 'acme/api:1'",
  "image: 'busybox:1.36', command: [sh, -c, 'echo hi > index.html; httpd -f']",
];
const SETTINGS =
  'resources: {limits: {memory: 100Mi}}, livenessProbe: {httpGet: {port: 80}}, readinessProbe: {httpGet: {port: 80}, periodSeconds: 2}';

function start(container: string): PodBoxLab {
  const lab = new PodBoxLab(OPTIONS);
  lab.play({ setup: `${SERVICE}\n${barePod('web', `containers: [{name: app, ${container}}]`)}` });
  return lab;
}

test.each(PROGRAMS)('each forecast comes true, the pod recovers, and the history replays: %s', (program) => {
  const lab = start(`${program}, ${SETTINGS}`);
  const { cluster } = lab;
  for (const fault of ['kill-program', 'fail-program', 'hang-program', 'leak-memory']) {
    lab.run(`kubelab fault apply ${fault} web; sleep 75; kubelab fault repair ${fault} web/app; sleep 20`);
    expect([fault, lab.box().ready, lab.box().problem, cluster.faults.active]).toEqual([fault, 1, undefined, []]);
  }
  for (const record of cluster.faults.records.slice(1)) {
    const seen = observationsOf(cluster.faults.world, record);
    expect(
      record.forecast.filter((prediction) => prediction.sign && !seen.some((each) => fulfils(each, prediction))),
    ).toEqual([]);
  }
  expect(lab.box().restarts).toBe(4);
  expect(replay(createCluster, OPTIONS, cluster.inputs, { timeUs: cluster.nowUs }).traceHash).toBe(cluster.traceHash);
});

test('a TCP probe misses a broken program, but clients and the judge do not', () => {
  const lab = start(`${PROGRAMS[0]}, livenessProbe: {tcpSocket: {port: 80}}`);
  const ask = "kubectl exec web -- curl -s -m 2 -o /dev/null -w 'status %{http_code}' localhost || true";
  for (const [fault, status] of [
    ['fail', '500'],
    ['hang', '000'],
  ]) {
    expect(lab.run(`kubelab fault apply ${fault}-program web >/dev/null; sleep 40; ${ask}`)).toContain(
      `status ${status}`,
    );
    expect(lab.cluster.why('pods/default/web')).toMatchObject({
      verdict: 'broken',
      cause: { name: 'program-fault' },
      next: 'Let app work again',
    });
    expect(lab.cluster.why('services/default/web')?.verdict).toBe('broken');
    expect(lab.run('kubelab packet service/web || echo failed')).toMatch(
      /(?:answered 500|sent no answer)[^]*failed\n$/,
    );
    expect(lab.run(`kubelab fault repair all >/dev/null; ${ask}`)).toContain('status 200');
  }
  expect(lab.box()).toMatchObject({ restarts: 0, verdict: 'works' });
});

test('kubectl top, the cgroup and the box show the same leak, and its repair frees the memory', () => {
  const lab = start(`${PROGRAMS[0]}, resources: {limits: {memory: 404Mi}}`);
  const used = (): number => Math.floor(Number(lab.box().containers[0]?.memory.used) / 2 ** 20);
  expect(lab.run('kubelab fault apply leak-memory web --within 40m; sleep 170; kubectl top pod web')).toContain(
    ' 24Mi',
  );
  expect([used(), lab.cluster.runToIdle(5_000_000)]).toEqual([24, true]);
  // The processes that the exec starts add 1.6 MiB.
  expect(Number(lab.run('kubectl exec web -- cat /sys/fs/cgroup/memory.current')) / 2 ** 20).toBeCloseTo(25.6, 0);
  const before = used();
  lab.run('kubelab fault repair all');
  expect(used()).toBe(before - 20);
});

test('a short name stands for the first container of a pod or workload', () => {
  const targets = [
    'a/web/x',
    'default/web-admin-5d4f8b6c7-zzzzz/x',
    'default/web-5d4f8b6c7-b2c4d/x',
    'default/db-0/x',
    'default/db-0/y',
  ];
  const found = ['a/web', 'default/web', 'web', 'pod/db-0', 'db/y', 'd', 'db/z'].map((name) =>
    PROGRAM_TARGETS.fullTarget?.(name, targets),
  );
  expect(found.map((target) => targets.indexOf(target ?? ''))).toEqual([0, 2, 2, 3, 4, -1, -1]);
});
