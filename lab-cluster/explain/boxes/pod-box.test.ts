// Tests the box of a pod in its typical states, in live clusters.
import { expect, test } from 'vitest';
import { valueAt } from '../../api/shared/schema/field-path.ts';
import type { PodBox } from '../../pictures/inside/pod-types.ts';
import { expectEventsAtTheirInstants } from '../../testing/explanations/box-instants.ts';
import { Readings } from '../../testing/explanations/readings.ts';
import { barePod, EDIT, POD_STATES, PodBoxLab, SECRET_VALUE, SOURCES } from '../../testing/fixtures/pod-boxes.ts';
import { boxFile } from '../../pictures/inside/box-file.ts';
import { lanesOf } from '../../pictures/inside/paint-box.ts';

const MIB = 2 ** 20;
const SOON_US = 20_000;
const PAST_MOMENTS = 3;
/** These states have few events, of many kinds. The slow tests read longer histories. */
const EVENTFUL: readonly (keyof typeof POD_STATES)[] = ['deleted', 'config-restarted'];

/**
 * Also compares the box with its golden file: at the state's moment, and soon after the latest marks of its timeline.
 */
async function play(name: keyof typeof POD_STATES): Promise<{ lab: PodBoxLab; box: PodBox }> {
  const lab = new PodBoxLab();
  const box = lab.play(POD_STATES[name]);
  const readings = new Readings(lab.cluster).box(box.address, { atUs: box.atUs });
  const moments = box.history.marks.filter(({ label }) => label !== 'created').map(({ atUs }) => atUs + SOON_US);
  const past = moments.filter((atUs) => atUs < lab.cluster.nowUs).slice(-PAST_MOMENTS);
  for (const atUs of past.toReversed()) readings.box(box.address, { atUs });
  await readings.expectGolden(import.meta.dirname, `pods/${name}`);
  if (EVENTFUL.includes(name)) expectEventsAtTheirInstants(lab.cluster, box.address);
  return { lab, box };
}

test.each<[keyof typeof POD_STATES, object]>([
  [
    'hanging',
    {
      ready: 1,
      verdict: 'broken',
      services: [{ sendsHere: true }],
      point: { topic: 'fault', cardActions: [{ repair: 1 }] },
    },
  ],
  [
    'sigkill',
    {
      containers: [{ stopping: { step: 'SIGTERM ignored' }, ports: [{ state: 'open' }] }],
      point: { topic: 'sigkill' },
    },
  ],
  [
    'deleted',
    {
      life: 'deleted',
      manifest: 'deployments/default/web',
      point: { note: expect.stringContaining('Not tested') as unknown },
    },
  ],
  [
    'unknown',
    {
      verdict: 'assumed',
      containers: [
        {
          process: undefined,
          memory: { used: 'unknown' },
          probes: [{ result: 'assumed' }],
          ports: [{ state: 'assumed' }],
        },
      ],
    },
  ],
  ['restarted', { restarts: 1, point: { topic: 'restarted' } }],
  ['prestop', { life: 'terminating', point: { topic: 'preStop' } }],
  ['config-restarted', { restarts: 1, point: { topic: 'config' } }],
  ['five-containers', { focus: 'worker', point: { topic: 'crash', tone: 'bad' } }],
  ['long-names', { volumes: [{ state: 'failed' }], sources: [{ state: 'missing' }] }],
  ['stuck-init', { focus: 'wait-for-db', containers: [{ lastLine: 'waiting for db' }, { state: 'waiting' }] }],
  ['job', { life: 'finished', manifest: 'jobs/default/report', pause: undefined }],
  [
    'no-node',
    {
      life: 'unscheduled',
      problem: { text: expect.stringContaining('requests 64') as unknown },
      point: { badge: 'scheduler', tone: 'bad' },
    },
  ],
])('has the facts of the state %s', async (name, facts) => expect((await play(name)).box).toMatchObject(facts));

test('each part names its field in the Deployment', async () => {
  const { lab, box } = await play('healthy');
  const at = (part: { path: readonly (string | number)[] } | undefined): unknown =>
    valueAt(lab.cluster.objectAt(box.manifest), part?.path ?? []);
  const web = box.containers[2];
  for (const part of [...box.containers, ...box.volumes, ...(web?.variables ?? [])])
    expect(at(part)).toMatchObject({ name: part.name });
  for (const mount of box.volumes.flatMap(({ mounts }) => mounts))
    expect(at(mount)).toMatchObject({ mountPath: mount.mountPath });
  expect([web?.memory, web?.ports[0], web?.probes[0]].map(at)).toMatchObject([
    '128Mi',
    { containerPort: 80 },
    { failureThreshold: 30 },
  ]);
  expect(box.sources.map(({ kind }) => kind)).toEqual(['Secret', 'ConfigMap', 'PersistentVolumeClaim']);
});

test('failed probes count up to the restart that the box has announced, and the pod then works', async () => {
  const { lab, box } = await play('unready');
  const liveness = box.containers[0]?.probes[0];
  expect(liveness).toMatchObject({ failures: 2, failure: 'answers error 500' });
  expect(box.services).toMatchObject([{ endpoint: 'not ready', sendsHere: false }]);
  lab.run('sleep 25');
  const { history, verdict, point } = lab.box();
  const { probes = [], runs = [] } = history.containers[0] ?? {};
  const last = probes.find(({ probe, decides }) => probe === 'liveness' && decides);
  expect(Math.abs((last?.atUs ?? 0) - (liveness?.decidesUs ?? Infinity))).toBeLessThan(50_000);
  expect([last?.count, runs[0]?.exit?.by, verdict, point.topic]).toEqual([3, 'liveness', 'works', 'restarted']);
  expect(runs[0]?.phases.map(({ phase }) => phase)).toEqual(['running', 'broken', 'SIGTERM']);
  expect(lab.box(box.atUs).history).toEqual(history);
});

test('a leak rises to the limit in each run, and the waits double', async () => {
  const { runs = [], backOffs = [] } = (await play('oom')).box.history.containers[0] ?? {};
  expect(runs.map(({ exit, memory }) => [exit?.by, memory[0]?.bytes, memory.at(-1)?.bytes])).toEqual(
    Array(4).fill(['memory', 4 * MIB, 128 * MIB]),
  );
  expect(backOffs.map(({ fromUs, untilUs }) => (untilUs - fromUs) / 1_000_000)).toEqual([10, 20, 40]);
});

test('requests fail only in the gap, and a preStop hook closes it', async () => {
  const { lab, box } = await play('race');
  const { closedUs = 0, rulesUs = 0 } = box.history.deletion ?? {};
  const failed = box.history.requests.filter(({ result }) => result !== 'answered');
  expect((rulesUs - closedUs) / 1_000_000).toBeCloseTo(0.9, 1);
  expect([failed.length > 3, failed.filter(({ atUs }) => atUs < closedUs || atUs > rulesUs)]).toEqual([true, []]);
  // Traffic that misses the gap has not tested it.
  const requests = box.history.requests.filter(({ result }) => result === 'answered');
  expect(requests).not.toEqual([]);
  expect(lanesOf({ ...box, history: { ...box.history, requests } }).lanes.at(-1)?.summary).toEqual({
    words: 'not tested',
  });
  lab.run(
    `kubectl patch deploy web -p 'spec: {template: {spec: {containers: [{name: web, lifecycle: {preStop: {sleep: {seconds: 5}}}}]}}}'`,
  );
  const { history, point } = lab.play({ setup: '', action: POD_STATES.prestop.action, afterDeletionS: 4 });
  expect([point.topic, ...new Set(history.requests.map(({ result }) => result))]).toEqual(['preStop', 'answered']);
});

test('variables and files have the values that the container reads, and are stale until they follow', () => {
  const lab = new PodBoxLab();
  const container = `{name: app, image: 'nginx:1.27', envFrom: [{configMapRef: {name: web-config}}, {secretRef: {name: web-key}}],
    env: [{name: URL, value: 'db://$(key)'}], volumeMounts: [{name: c, mountPath: /c}, {name: c, mountPath: /one, subPath: mode}]}`;
  lab.play({
    setup: `${SOURCES}\n${barePod('app', `containers: [${container}], volumes: [{name: c, configMap: {name: web-config}}]`)}`,
  });
  const after = (script: string): string => {
    const seen = lab.run(`(${script}) >/dev/null; kubectl exec app -- sh -c 'echo $mode $(cat /c/mode) $(cat /one)'`);
    const box = lab.box();
    const [mode, key, url] = box.containers[0]?.variables ?? [];
    const parts = [mode, ...box.volumes.flatMap(({ mounts }) => mounts.map(({ file }) => file))];
    expect([parts.map((part) => part?.value).join(' '), key?.value, url?.value]).toEqual([
      seen.trim(),
      undefined,
      undefined,
    ]);
    expect(JSON.stringify(box)).not.toContain(SECRET_VALUE);
    return [...parts, key].map((part) => part?.freshness).join(' ');
  };
  expect(after(EDIT)).toBe('stale stale stale current');
  expect(after(`kubectl patch secret web-key -p '{"stringData":{"key":"x"}}'; sleep 95`)).toBe(
    'stale current stale stale',
  );
  expect(after('kubelab fault apply kill-program app; sleep 5')).toBe('current current current current');
});

test('a busy script is throttled only by a limit below what it can use', () => {
  const busy = (cpu: string): string =>
    `{name: at-${cpu}, image: 'busybox:1.36', command: [sh, -c, 'while :; do :; done'], resources: {limits: {cpu: ${cpu}}}}`;
  const box = new PodBoxLab().play({ setup: barePod('web', `containers: [${busy('1')}, ${busy('100m')}]`) });
  expect(box.containers.map(({ cpu }) => cpu.isThrottled)).toEqual([false, true]);
  expect(boxFile(box)).toContain('>throttled at 100m<');
  expect(box.point.cardActions).toMatchObject([
    { edit: { path: ['spec', 'containers', 1, 'resources', 'limits', 'cpu'] } },
  ]);
});

test('a plain pod has a button that makes it hang, and its node then calls it failing', async () => {
  const { lab, box } = await play('plain');
  lab.run(`${box.point.cardActions.find(({ label }) => label === 'Make nginx hang')?.effect}; sleep 5`);
  expect(lab.box().containers[0]?.faults).toEqual(['hang']);
  expect(boxFile(lab.nodeBox())).toContain('Pod nginx: failing');
});
