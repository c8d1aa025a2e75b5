// Goes through every lab method in a drill, an exam task and a mock exam, and looks for the causes in what comes back.
import { expect, test } from 'vitest';
import { smallTasks } from '../testing/exam/small-tasks.ts';
import { HostedLab } from '../testing/fixtures/hosted-lab.ts';
import { labWithFolder } from '../testing/fixtures/kept-lab.ts';
import { DirectLab } from '../testing/sessions/direct-lab.ts';
import { methods } from './methods/registry.ts';
import type { LabMethod } from './protocol.ts';
import { guardedAnswer } from './secrecy.ts';

const START = `start: |
  kubectl create deployment web --image=nginx:1.27
  kubectl expose deployment web --port=80 --target-port=8080
  kubectl create deployment db --image=postgres:17
  kubelab fault apply slow-link node-1
  sleep 40`;
const GOALS = 'goals: [{ title: Done, object: configmap/done }]';
const folder = {
  'lesson.yaml': `title: T\nkind: drill\nminutes: 5\n${START}\ntasks: [{ title: Repair, ${GOALS}, solution: kubectl create configmap done }]`,
};
const task = {
  name: 'repair',
  file: `title: T\nitems: [cka/logs]\nlesson: paint\nminutes: 4\n${START}\ntext: Repair it.\n${GOALS}\nsolution: kubectl create configmap done\nexplanation: E`,
};

const SECRETS = {
  'the fault': /slow-link|slow/i,
  'the wrong port': /listens on/,
  'the missing password': /needs? (?:the variable )?\W*POSTGRES_PASSWORD|"(?:remedy|reading)":/,
  'the link to a path': /"offer":"showPath"/,
  'a verdict': /"isProblem":true|"problems":\[\{|"headline":|"cause":\{/,
};

/** They would change or end the cluster under test, or they work only on what their caller gives them. */
const NOT_CALLED = new Set(
  `start startLesson prepareLesson endLesson endDrill skipTask undoInLesson answerQuestion startExam actInExam
  rewind restore fork goToBookmark changeBookmark undo redo undoObject debugMove runBack pause step speed
  openSessionFile openLink openInstant openWork importObjects replaceKeys createKindCluster isolate sendManifests
  serve keep unserve unkeep kill restart changeControlPlane changeWorkers changeMachine setMachine setComponent
  installRelease uninstallRelease forecastRelease supplyProject withStandIns offerStandIns addOnManifest endAction
  projectFacts projectPicture projectPlan projectTry projectVersions rehearse usualRevisions smallCluster keepLooks
  reviewWork repairWork gradeHandIn exampleWork readLesson readPath checkLesson draftLesson completeLesson
  checkMilestone prepareCheck referenceFigures takeCheck sendToSession closeSession answerTerminal allowHost allowPort
  setTraffic beginWhatIfEdit confirmEvents projectFromCompose realClusterCommands`.split(/\s+/),
);
/** A saved cluster must have its faults. No screen shows what is in it. */
const SAVES = new Set(['saveSessionFile', 'makeLink', 'lessonWork']);

/** A method reads the parameters that it knows. */
const PARAMS = {
  ...{ method: 'GET', path: '/api/v1/pods', watch: 1, count: 1, on: true, finish: true, name: 'a', label: 'a' },
  ...{ terminal: 1, columns: 200, rows: 30, history: [], text: 'kubelab why\r', script: 'kubelab why deploy/db' },
  ...{ texts: [], objects: [], commands: [], files: {}, namespace: 'default', action: 'report', task: 0, run: 'a' },
  ...{ service: 'default/web', target: 'deployments/default/web', cursor: { at: 'live' }, revision: 1, limit: 200 },
  ...{ address: { kind: 'workload', name: 'deployments/default/db' }, field: 'replicas', value: '2', search: '' },
  ...{ fromUs: 0, toUs: 1e9, startUs: 0, endUs: 1e9, background: false, ms: 10, limitMs: 10, prefix: '/', key: '/' },
  ...{ span: 1, spans: [1] },
};

const FIELD = { path: ['spec', 'replicas'], actors: ['kube-apiserver'] };

/** The methods and events that tell each secret. */
async function leaksOf(lab: HostedLab): Promise<Record<string, readonly string[]>> {
  const before = lab.messages.length;
  const told: [source: string, text: string][] = [];
  const [action] = await lab.ask('episodes', { limit: 1 }).catch(() => []);
  for (const { name, params: checks } of methods.filter(
    (each) => !NOT_CALLED.has(each.name) && !SAVES.has(each.name),
  )) {
    for (const object of 'object' in checks ? ['deployments/default/db', 'services/default/web'] : ['']) {
      const params = { ...PARAMS, ...('actors' in checks && FIELD), object, root: action?.root ?? 1 };
      const answer = await lab.ask(name as LabMethod, params as never).catch((error: Error) => error.message);
      const text = JSON.stringify(answer) ?? '';
      expect.soft(text, 'PARAMS lacks a parameter').not.toMatch(new RegExp(`^"${name}: \\w+ must be`));
      told.push([name, text]);
    }
  }
  await lab.platform.advance(2000);
  for (const message of lab.messages.slice(before))
    if ('event' in message && message.event !== 'exam') told.push([`${message.event} event`, JSON.stringify(message)]);
  const sourcesOf = (secret: RegExp): string[] => [
    ...new Set(told.filter(([, text]) => secret.test(text)).map(([source]) => source)),
  ];
  const found = Object.entries(SECRETS).map(([name, secret]) => [name, sourcesOf(secret)] as const);
  return Object.fromEntries(found.filter(([, sources]) => sources.length > 0));
}

/** Gives the cluster an action of the learner that fails, and so has a flow with a headline. */
async function scaleDatabase(lab: HostedLab): Promise<void> {
  await lab.ask('api', {
    method: 'PATCH',
    path: '/apis/apps/v1/namespaces/default/deployments/db',
    headers: { 'content-type': 'application/merge-patch+json' },
    body: { spec: { replicas: 2 } },
  });
  await lab.platform.advance(8000);
}

test('no answer and no event names a cause during a drill, and they do after its end', async () => {
  const lab = new HostedLab();
  await lab.ask('startLesson', { folder });
  await scaleDatabase(lab);
  expect(await leaksOf(lab)).toEqual({});
  await lab.ask('endDrill', null);
  await scaleDatabase(lab);
  const revealed = await leaksOf(lab);
  expect(Object.keys(revealed)).toEqual(Object.keys(SECRETS));
  expect(Object.values(revealed).flat()).toEqual(
    expect.arrayContaining(['activeFaults', 'picture', 'picture event', 'explain', 'why', 'loadPage']),
  );
});

test('no picture has the fault while a drill starts again after a reload', async () => {
  const lists = new Map<string, readonly unknown[]>();
  for (const isContinued of [undefined, true]) {
    const lab = labWithFolder(lists);
    // The start then takes many slices, and a picture follows each.
    lab.platform.tickMs = 20;
    await lab.ask('keep', { dir: 'lesson', holder: 'window' });
    await lab.ask('follow', { on: true });
    expect((await lab.ask('startLesson', { folder })).isContinued).toBe(isContinued);
    await lab.ask('unkeep', null);
    expect(lab.deltas.length).toBeGreaterThan(1);
    expect(lab.deltas.flatMap(({ faults = [] }) => faults)).toEqual([]);
  }
});

test.each([
  ['an exam task', { seed: 1, tasks: [task] }],
  ['a mock exam', { exam: 'CKA', seed: 1, tasks: [task] }],
] as const)('no answer and no event names a cause during %s', async (_, from) => {
  const lab = new HostedLab();
  await lab.ask('startExam', { from });
  await scaleDatabase(lab);
  expect(await leaksOf(lab)).toEqual({});
});

test('a drill, an exam task and a mock exam each refuse more methods', async () => {
  const lab = new DirectLab();
  const names = methods.map(({ name }) => name);
  const isAllowed = (name: LabMethod): boolean => {
    try {
      Promise.resolve(guardedAnswer(lab.host.lab, name, () => undefined)).catch(() => undefined);
      return true;
    } catch {
      return false;
    }
  };
  const refused = (): readonly LabMethod[] => names.filter((name) => !isAllowed(name));
  const tasks = [{ name: 'paint', file: smallTasks.paint }];
  expect(refused()).toEqual([]);

  await lab.call('startLesson', { folder });
  const inDrill = refused();
  expect(inDrill).toEqual(expect.arrayContaining(['box', 'chooseFlow', 'beginWhatIfEdit', 'goalDiagram', 'spans']));
  expect(inDrill).not.toContain('undo');

  await lab.call('startExam', { from: { seed: 1, tasks } });
  const inTask = refused();
  expect(inTask).toEqual(expect.arrayContaining([...inDrill, 'undo', 'rewind', 'serve']));
  expect(inTask).not.toContain('picture');

  await lab.call('startExam', { from: { exam: 'CKA', seed: 1, tasks } });
  expect(refused()).toEqual(expect.arrayContaining([...inTask, 'picture', 'why', 'fault']));
  expect(refused()).not.toContain('api');
});
