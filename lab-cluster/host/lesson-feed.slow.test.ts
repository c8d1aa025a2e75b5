// Tests a lesson in a cluster that is controlled with messages: progress, questions, undo, skip, reset and "Try on a
// copy".
import { expect, test } from 'vitest';
import type { LessonState } from '../index.ts';
import { HostedLab } from '../testing/fixtures/hosted-lab.ts';
import { deploymentManifest } from '../testing/fixtures/manifests.ts';

const folder = {
  'files/note.txt': 'first',
  'lesson.yaml': `title: T
start: kubectl create configmap given
tasks:
  - title: Create
    goals: [{ title: A pod exists, object: pods, labels: app=web }]
    hints: [{ say: general }, { say: wrong name, when: { object: deploy/other } }]
    solution: kubectl create deployment web --image=nginx; echo second > note.txt
    trace: { object: pods }
  - title: Predict
    question: { ask: Q, pause: true, outcome: echo shown, choices: [{ text: a, why: w }, { text: b, why: w, right: true }] }
    goals: [{ title: It runs, object: pods, condition: Ready }]
  - title: Delete
    goals: [{ title: It is gone, object: deploy/web, count: 0 }]
    solution: kubectl delete deployment web
`,
};

async function inLesson(task = 0): Promise<HostedLab> {
  const lab = new HostedLab();
  await lab.call('startLesson', { folder, task }, 1);
  return lab;
}

const progressOf = (lab: HostedLab): LessonState | undefined =>
  lab.messages.filter((each) => 'event' in each && each.event === 'lesson').at(-1)?.state;
const statusesOf = (lab: HostedLab): readonly string[] | undefined =>
  progressOf(lab)?.tasks.map(({ status }) => status);
const DEPLOYMENTS = '/apis/apps/v1/namespaces/default/deployments';
const create = (lab: HostedLab, name: string): Promise<unknown> =>
  lab.call('api', { method: 'POST', path: DEPLOYMENTS, body: deploymentManifest(name, 1) }, 5_000);
const exists = async (lab: HostedLab, path: string): Promise<boolean> =>
  (await lab.call('api', { method: 'GET', path })).code === 200;

test('starts where the lesson that it continues ends, and shows none of the requests on the way there', async () => {
  const earlier = `title: E
tasks:
  - title: Serve
    goals: [{ title: It answers, printed: Welcome }]
    solution: kubectl create deployment web --image=nginx; sleep 20; kubectl exec deploy/web -- curl -s 10.96.0.1:443 localhost
  - { title: More, optional: true, goals: [{ title: G, object: cm/more }], solution: kubectl create cm more }`;
  const later = 'title: L\ncontinues: earlier\ntasks: [{ title: A, goals: [{ title: G, object: cm/never }] }]';
  const lab = new HostedLab();
  await lab.call('startLesson', { folder: { 'lesson.yaml': later, 'before/lesson.yaml': earlier } }, 1_000);
  expect([
    await exists(lab, `${DEPLOYMENTS}/web`),
    await exists(lab, '/api/v1/namespaces/default/configmaps/more'),
  ]).toEqual([true, false]);
  expect(lab.messages.filter((each) => 'event' in each && each.event === 'packet')).toEqual([]);
});

test('pauses at the write that finishes a task, and continues after the answer', async () => {
  const lab = await inLesson();
  expect(lab.state).toMatchObject({ paused: false, newest: 0 });
  await create(lab, 'web');
  expect(progressOf(lab)).toMatchObject({ current: 1, waitsForAnswer: true });
  expect(lab.state.paused).toBe(true);
  const { pods } = await lab.call('picture', { cursor: { at: 'live' } });
  expect(pods.filter(({ namespace }) => namespace === 'default').map(({ node }) => node)).toEqual(['']);
  expect(progressOf(lab)?.tasks[0]?.trace[0]?.text).toMatch(/^You created Deployment web/);
  await expect(lab.call('answerQuestion', { choice: 2 })).rejects.toThrow('the question has no choice 2');
  await lab.call('answerQuestion', { choice: 0 }, 10_000);
  expect(progressOf(lab)).toMatchObject({
    current: 2,
    tasks: [{}, { status: 'done', answer: 0, outcome: 'shown\n' }, {}],
  });
});

test('puts the hint for a mistake first, and undoes changes one by one, but not the starting state', async () => {
  const lab = await inLesson();
  await create(lab, 'other');
  expect(progressOf(lab)?.tasks[0]?.hints).toEqual([1, 0]);
  await create(lab, 'web');
  expect(await lab.call('undoInLesson', null)).toBe(true);
  expect(statusesOf(lab)).toEqual(['current', 'ahead', 'ahead']);
  expect([
    lab.state.paused,
    await exists(lab, `${DEPLOYMENTS}/web`),
    await exists(lab, `${DEPLOYMENTS}/other`),
  ]).toEqual([false, false, true]);
  expect(await lab.call('undoInLesson', null)).toBe(true);
  expect(progressOf(lab)?.tasks[0]?.hints).toEqual([0]);
  expect(await lab.call('undoInLesson', null)).toBe(false);
  expect(await exists(lab, '/api/v1/namespaces/default/configmaps/given')).toBe(true);
});

test('skips a task with its solution, and keeps the results of earlier tasks', async () => {
  const lab = await inLesson();
  await create(lab, 'web');
  const { files } = await lab.call('skipTask', {}, 1);
  expect(files).toEqual({ 'note.txt': 'second\n' });
  expect(statusesOf(lab)).toEqual(['done', 'skipped', 'current']);
  await lab.call('skipTask', {}, 1);
  expect(progressOf(lab)?.current).toBe(3);
});

test('sends the progress before it answers a skip', async () => {
  const lab = await inLesson();
  await lab.call('skipTask', {}, 1);
  lab.messages.length = lab.messages.findLastIndex((message) => 'id' in message);
  expect(statusesOf(lab)).toEqual(['skipped', 'current', 'ahead']);
});

test('restores the starting state at a reset, and ends with the start of another cluster', async () => {
  const lab = await inLesson(2);
  expect(await exists(lab, `${DEPLOYMENTS}/web`)).toBe(true);
  await lab.call('startLesson', { folder }, 1);
  expect([await exists(lab, `${DEPLOYMENTS}/web`), progressOf(lab)?.current]).toEqual([false, 0]);
  await lab.call('start', {}, 1);
  expect(progressOf(lab)).toBeUndefined();
});

test('tries a script on a copy, which leaves the cluster and the progress as they are', async () => {
  const lab = await inLesson(2);
  const { output, changes, goals } = await lab.call('whatIf', { script: 'kubectl delete deployment web' });
  expect(output).toMatch(/^deployment.apps "web" deleted/);
  expect(changes.map(({ object, change }) => `${object.split('/')[0]} ${change}`)).toEqual([
    'deployments deleted',
    'replicasets deleted',
    'pods deleted',
  ]);
  expect(goals).toMatchObject([{ isMet: true }]);
  expect([await exists(lab, `${DEPLOYMENTS}/web`), progressOf(lab)?.current]).toEqual([true, 2]);
});

test('says why a lesson cannot start, and keeps its cluster running', async () => {
  const lab = new HostedLab();
  const broken = { 'lesson.yaml': folder['lesson.yaml'].replace('kubectl create configmap given', 'cat absent') };
  await expect(lab.call('startLesson', { folder: broken }, 1)).rejects.toThrow(
    'start: ends with exit code 1: cat: absent: No such file',
  );
  expect(lab.state).toMatchObject({ phase: 'running', paused: false });
});

test('says what the cluster has instead of a goal in a lesson, but not in a drill', async () => {
  const lab = new HostedLab();
  const text = 'title: T\ntasks: [{ title: A, goals: [{ title: G, object: cm/a }] }]';
  await lab.call('startLesson', { folder: { 'lesson.yaml': text } }, 1);
  expect(progressOf(lab)?.tasks[0]?.goals[0]?.found).toBe('There is no ConfigMap a.');
  await lab.call('startLesson', { folder: { 'lesson.yaml': `kind: drill\n${text}` } }, 1);
  expect(progressOf(lab)?.tasks[0]?.goals).toEqual([{ isMet: false, isLost: false, found: '' }]);
});

test("counts a text in the editor's terminal if kubectl printed it, and not if echo did", async () => {
  const lab = new HostedLab();
  const text =
    "title: T\ntasks: [{ title: A, goals: [{ title: G, printed: 'node-1 +Ready' }], solution: kubectl get nodes }]";
  await lab.call('startLesson', { folder: { 'lesson.yaml': text } }, 1);
  await lab.call('openTerminal', { terminal: 1, columns: 200, rows: 24, history: [] });
  const type = async (line: string): Promise<void> => {
    await lab.call('typeInTerminal', { terminal: 1, text: line, isScript: true });
    for (let round = 0; round < 20; round++) await lab.platform.advance(50);
  };
  await type('echo node-1 Ready');
  expect(progressOf(lab)?.tasks[0]?.goals[0]?.found).toContain('did not come from the cluster');
  await type('k get no | grep node-1');
  expect(statusesOf(lab)).toEqual(['done']);
});

test("applies a diff that Run types into the learner's terminal", async () => {
  const lab = new HostedLab();
  const text = 'title: T\ntasks: [{ title: A, goals: [{ title: G, object: cm/a, has: { data: { size: large } } }] }]';
  await lab.call('startLesson', { folder: { 'lesson.yaml': text } }, 1);
  await lab.call('openTerminal', { terminal: 1, columns: 80, rows: 24, history: [] });
  const script =
    "kubectl create cm a --from-literal=size=small\nkubectl edit cm a <<'DIFF'\n-size: small\n+size: large\nDIFF";
  await lab.call('typeInTerminal', { terminal: 1, text: script, isScript: true });
  for (let round = 0; round < 40; round++) await lab.platform.advance(50);
  expect(statusesOf(lab)).toEqual(['done']);
});

test('hides the causes of a drill in the verdicts, in "why?" and in the terminal, until the drill ends', async () => {
  const lab = new HostedLab();
  const text = `kind: drill
title: T
cluster: { workers: 1 }
start: |
  kubectl create deployment web --image=nginx
  kubectl create service clusterip wbe --tcp=80
  kubectl run job --image=busybox --env='HOST=$(ABSENT)' -- sleep 1d
tasks: [{ title: A, goals: [{ title: G, object: cm/a }] }]`;
  await lab.call('startLesson', { folder: { 'lesson.yaml': text } }, 1);
  await lab.call('followVerdicts', { on: true });
  await lab.call('openTerminal', { terminal: 1, columns: 200, rows: 24, history: [] });
  const causes = async (): Promise<readonly string[]> => {
    await lab.call('typeInTerminal', { terminal: 1, text: 'kubelab why svc/wbe; kubelab why pod/job', isScript: true });
    await lab.platform.advance(3000);
    const told = {
      why: await lab.call('why', { object: 'services/default/wbe' }),
      verdicts: lab.events('verdicts').at(-1),
      terminal: lab.events('terminal'),
    };
    return Object.entries(told).flatMap(([place, value]) =>
      ['app=web', 'ABSENT', 'A drill hides'].flatMap((words) =>
        JSON.stringify(value).includes(words) ? [`${place}: ${words}`] : [],
      ),
    );
  };
  expect(await causes()).toEqual(['why: A drill hides', 'terminal: A drill hides']);
  await lab.call('endDrill', null);
  expect(await causes()).toEqual([
    'why: app=web',
    'verdicts: app=web',
    'verdicts: ABSENT',
    'terminal: app=web',
    'terminal: ABSENT',
    'terminal: A drill hides',
  ]);
});

test('a drill can be rewound, but not to before its fault', async () => {
  const lab = new HostedLab();
  const text = `{title: T, kind: drill, start: kubectl create configmap fault,
    tasks: [{ title: A, goals: [{ title: G, object: cm/fault, count: 0 }], solution: kubectl delete cm fault }]}`;
  await lab.call('startLesson', { folder: { 'lesson.yaml': text } }, 1);
  const fault = await lab.call('api', { method: 'GET', path: '/api/v1/namespaces/default/configmaps/fault' });
  const revision = Number(/resourceVersion\D+(\d+)/.exec(JSON.stringify(fault))?.[1]) - 1;
  for (const method of ['rewind', 'restore'] as const)
    await expect(lab.ask(method, { revision })).rejects.toThrow('before its start');
  await create(lab, 'other');
  const later = lab.state.revision;
  await create(lab, 'web');
  await lab.ask('rewind', { revision: later });
  expect([await exists(lab, `${DEPLOYMENTS}/web`), progressOf(lab)?.current]).toEqual([false, 0]);
});
