// Properties of the verdicts over the drills and the faults: commands and screens agree, words change nothing, a ✓
// lasts, and a safe repair removes its cause and keeps all files.
import { afterAll, expect, test } from 'vitest';
import { BASE_RELEASE, NEWEST_RELEASE } from '../../api/shared/releases/release.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import { faultKinds } from '../../cluster/faults/registry.ts';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import { startHeadless } from '../../features/course/lesson-run.ts';
import { courseLesson, courseNames } from '../course/course.ts';
import { bootedCluster } from '../fixtures/boot.ts';
import { yamlOf } from '../fixtures/rule-pairs.ts';
import { sliceOf } from '../slice.ts';
import { answersIn, brokenLater, disagreements, verdictsOf } from './answers.ts';
import { disguiseOf } from './chance-words.ts';
import { carryOutRepairs, type RepairForm, START_LEDGER } from './repairs.ts';
import { Markers } from './marker-files.ts';

/** Kubernetes needs 50 s to notice a lost node. */
const NOTICE_US = 70_000_000;
const APPLICATION = yamlOf([
  'Deployment web replicas: 3',
  'Service web',
  'Deployment caller image: busybox:1.36, sh: while true; do wget -qT2 -O/dev/null web; sleep 30; done',
]);

/** Chance decides whether the last request was lost, so two runs or two instants can differ. */
const RANDOM_FAULT = 'lose-packets';

const onBothReleases = (names: readonly string[]) =>
  names.flatMap((name) => [BASE_RELEASE, NEWEST_RELEASE].map(({ minor }) => [name, minor] as const));

const drills = onBothReleases(courseNames(['drills']));
const faults = onBothReleases(faultKinds.map(({ name }) => name));

type Change = (text: string) => string;
const unchanged: Change = (text) => text;

test.each(sliceOf('verdicts of drills', drills, 5))('%s on %s', (name, kubernetes) => {
  const lesson = courseLesson(name);
  const written = [lesson.start, ...Object.values(lesson.setup), ...Object.values(lesson.files)].join('\n');
  const names = [...written.matchAll(/(?:kind: Deployment\nmetadata:[\s{]+name:|create deployment) ([\w-]+)/g)].map(
    ([, each = '']) => each,
  );
  expectProperties(name, names, (change) => startDrill(name, kubernetes, change));
});

test.each(sliceOf('verdicts of faults', faults, 5))('the fault %s on %s', (name, kubernetes) => {
  expectProperties(name, ['web', 'caller'], (change) =>
    noticed(withFault(name, startApplication(name, kubernetes, change))),
  );
});

test.each(sliceOf('repairs of drills', drills, 5))(
  'safe repairs work and keep all files in %s on %s',
  (name, kubernetes) => {
    expect(repaired(startDrill(name, kubernetes, unchanged, START_LEDGER))).toEqual([]);
  },
);

test.each(sliceOf('repairs of faults', faults, 5))(
  'safe repairs work and keep all files after %s on %s',
  (name, kubernetes) => {
    const cluster = startApplication(name, kubernetes, unchanged, START_LEDGER);
    // A fault can evict the pod, and unmount its volume.
    const markers = new Markers(cluster);
    // Some faults hurt only new pods.
    new ScriptRunner(withFault(name, cluster)).run('kubectl create deployment late --image=redis:7');
    expect(repaired(noticed(cluster), markers)).toEqual([]);
  },
);

test('the markers show a repair that deletes a claim', () => {
  const cluster = bootedCluster({ addons: true });
  const runner = new ScriptRunner(cluster);
  runner.run(START_LEDGER);
  const markers = new Markers(cluster);
  runner.run('kubectl delete -n ledger pod --all; sleep 60');
  expect(markers.lost()).toEqual([]);
  expect(runner.run(`kubectl delete namespace ledger; ${START_LEDGER}`).exitCode).toBe(0);
  expect(markers.lost()).toEqual(['ledger files-ledger-0 /data']);
});

const counts = new Map<RepairForm | 'no advice', number>();

afterAll(() => {
  if (process.env['KUBELAB_SLICE'] === undefined)
    process.stdout.write(`Repairs: ${[...counts].map((count) => count.join(' ')).join(', ')}\n`);
});

function repaired(cluster: Cluster, markers = new Markers(cluster)): readonly string[] {
  const { forms, failures } = carryOutRepairs(cluster, markers);
  for (const form of forms.length === 0 ? (['no advice'] as const) : forms)
    counts.set(form, (counts.get(form) ?? 0) + 1);
  return failures;
}

function startDrill(name: string, kubernetes: string, change: Change, prelude = ''): Cluster {
  const lesson = courseLesson(name);
  const changed = (files: typeof lesson.files) =>
    Object.fromEntries(Object.entries(files).map(([path, text]) => [path, change(text)]));
  const parts = { start: prelude + change(lesson.start), setup: changed(lesson.setup), files: changed(lesson.files) };
  return noticed(
    startHeadless({ ...lesson, ...parts, cluster: { ...lesson.cluster, kubernetes } }, parts.files, {}).progress
      .cluster,
  );
}

function startApplication(name: string, kubernetes: string, change: Change, prelude = ''): Cluster {
  const kind = faultKinds.find((each) => each.name === name);
  const isOfEtcd = kind?.target === 'member' || kind?.target === 'etcd';
  const cluster = bootedCluster({ addons: true, kubernetes, ...(isOfEtcd && { etcdMembers: 3 }) });
  const runner = new ScriptRunner(cluster, { files: { 'app.yaml': change(APPLICATION) } });
  runner.run(`${prelude}kubectl apply -f app.yaml; sleep 40; kubelab fault backup`);
  return cluster;
}

function withFault(name: string, cluster: Cluster): Cluster {
  const targets = faultKinds.find((each) => each.name === name)?.targets(cluster.faults.world) ?? [];
  const target = targets.find((each) => /^(?:kubelet\/)?node-1$/.test(each)) ?? targets[0];
  const { exitCode, output } = new ScriptRunner(cluster).run(`kubelab fault apply ${name} ${target}`);
  expect(exitCode, output).toBe(0);
  return cluster;
}

function noticed(cluster: Cluster): Cluster {
  cluster.runUntil(cluster.nowUs + NOTICE_US);
  [cluster.faults.hidesCauses, cluster.faults.hiddenUpTo] = [false, 0];
  return cluster;
}

function expectProperties(title: string, names: readonly string[], start: (change: Change) => Cluster): void {
  const disguise = disguiseOf(title, names);
  const [cluster, disguised] = [start(unchanged), start(disguise.apply)];
  const answers = answersIn(cluster);
  expect.soft([...disagreements(cluster, answers)], 'same cause').toEqual([]);
  if (title === RANDOM_FAULT) return;
  expect
    .soft(disguise.undo(verdictsOf(answersIn(disguised))), 'other names and logs')
    .toEqual(verdictsOf(answers).toSorted());
  expect.soft(brokenLater(cluster, answers), 'five minutes later').toEqual([]);
}
