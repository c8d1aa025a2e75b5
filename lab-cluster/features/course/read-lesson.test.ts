// Tests what authors are told about mistakes in a lesson's files.
import { expect, test } from 'vitest';
import { readLesson } from './read-lesson.ts';

const withGoal = (goal: string): string =>
  `title: T\ntasks:\n  - title: A\n    goals:\n      - { title: G, ${goal} }\n`;
const problemsOf = (text: string, others = {}): readonly string[] => {
  const read = readLesson({ 'lesson.yaml': text, ...others });
  return 'problems' in read ? read.problems : [];
};

test('reads a lesson with a byte order mark and the line ends of Windows', () => {
  const read = readLesson({
    'lesson.yaml': `\uFEFF${withGoal('object: deploy/web').replaceAll('\n', '\r\n')}`,
    'files/a/b.yaml': 'x',
  });
  expect(read).toMatchObject({
    lesson: { kind: 'lesson', title: 'T', files: { 'a/b.yaml': 'x' }, tasks: [{ goals: [{ points: 1 }] }] },
  });
});

test.each([
  ['', [undefined, 'cluster']],
  ['picture: application', ['application', 'cluster']],
])('a task has its own picture, or else that of the lesson with %j', (line, pictures) => {
  const goals = 'goals: [{ title: G, running: etcd }]';
  const read = readLesson({
    'lesson.yaml': `title: T\n${line}\ntasks: [{ title: A, ${goals} }, { title: B, picture: cluster, ${goals} }]`,
  });
  expect('lesson' in read && read.lesson.tasks.map(({ picture }) => picture)).toEqual(pictures);
});

test.each<[string, unknown]>([
  ['deploy/web', { kind: 'pod', name: '', follows: 'deployments/default/web' }],
  ['deploy/web whole', { kind: 'workload', name: 'deployments/default/web' }],
  ['hpa/shop/web', { kind: 'workload', name: 'horizontalpodautoscalers/shop/web' }],
  ['pod/shop/db linux', { kind: 'pod', name: 'shop/db', isLinux: true }],
  ['controller/scheduler', { kind: 'scheduler', name: '' }],
  ...['service/web', 'node/node-1 linux', 'pod/web whole', 'pod'].map((text): [string, unknown] => [
    text,
    [expect.stringContaining('tasks[0].inside: must be')],
  ]),
])('reads the box of a task with inside: %s', (text, expected) => {
  const read = readLesson({
    'lesson.yaml': `title: T\ntasks: [{ title: A, inside: ${text}, goals: [{ title: G, running: etcd }] }]`,
  });
  expect('lesson' in read ? read.lesson.tasks[0]?.box : read.problems).toEqual(expected);
});

test('a task has its own taught parts, or else those of the lesson', () => {
  const goals = 'goals: [{ title: G, running: etcd }]';
  const read = readLesson({
    'lesson.yaml': `title: T\ntaught: [api]\ntasks: [{ title: A, ${goals} }, { title: B, taught: [etcd], ${goals} }]`,
  });
  expect('lesson' in read && read.lesson.tasks.map(({ taught }) => taught)).toEqual([['api'], ['etcd']]);
});

test.each([
  ['object: deploymnt/web', 'object: unknown kind "deploymnt"; did you mean "deployment"?'],
  ['object: pods, labls: app=web', 'labls: unknown field; did you mean "labels"?'],
  ['object: pods/shop/web', 'object: must be KIND or KIND/NAME; the namespace is a separate field'],
  ['object: pods, count: many', "count: must be a whole number, or a string such as '>=2' or '<5'"],
  ['object: pods, has: 3', 'has: must be a map: a part of the object, such as {spec: {replicas: 3}}'],
  ['object: pods, running: etcd', 'running: cannot be combined with `object`; put both in a list under `all`'],
  ['logs: deploy/web, contains: x', 'logs: must name pods'],
  ['printed: "(a"', 'printed: error parsing regexp: missing closing ): `(a`'],
  ['holds: { running: etcd }', 'holds: needs `for` beside it, such as `for: 30s`'],
  ['all: [{ can: get, resource: pods }]', 'all[0].as: is required'],
])('names the field and the rule for the goal {%s}', (goal, problem) => {
  expect(problemsOf(withGoal(goal))).toEqual([`lesson.yaml: tasks[0].goals[0].${problem}`]);
});

test('rejects an expression that is not CEL', () => {
  expect(problemsOf(withGoal('object: pods, where: "object.a =="'))[0]).toMatch(
    /goals\[0\]\.where: is not valid CEL: .*Syntax error/,
  );
});

test.each([
  ['', 'the file must be one map of fields, beginning with `title:`'],
  ['title: [', 'not valid YAML: '],
  ['title: T\ntasks: &a [*a]', 'not valid YAML: its aliases'],
  ['title: T', 'tasks: must have 1 to 50 tasks'],
  ['title: T\ntasks: [{ title: A }]', 'tasks[0].goals: a task needs at least one goal, or a question'],
  [
    'title: T\ntasks: [{ title: A, question: { ask: Q, choices: [{ text: a, why: b }] } }]',
    'exactly one with `right: true`',
  ],
  [`${withGoal('running: etcd')}    open: web.yaml`, 'tasks[0].open: the folder files/ has no web.yaml'],
  [`${withGoal('running: etcd')}    reveal: replicas`, 'tasks[0].reveal: must be a text in the file that `open` names'],
  [
    `${withGoal('running: etcd')}cluster: { preset: kubeadm, maxWorkers: 5 }`,
    'cluster.maxWorkers: needs a cloud provider',
  ],
])('rejects the file %j', (text, problem) => {
  expect(problemsOf(text).join('\n')).toContain(problem);
});

test('rejects paths that leave the folder, invalid images and folders that are too large', () => {
  const text = withGoal('running: etcd');
  expect(problemsOf(text, { 'files/../../x': '' })).toEqual([
    "files/../../x: the path must be inside the lesson's folder",
  ]);
  expect(problemsOf(text, { 'images/a.yaml': 'ports: [80]' })).toEqual(['images/a.yaml: image: is required']);
  expect(problemsOf(text, { 'files/big': 'x'.repeat(2_000_000) })).toEqual([
    'a lesson may have at most 200 files, with 2 MB in total',
  ]);
});

test.each([
  ['object: pods, condition: Ready=yes', 'condition: must be a type such as Ready, or Ready=False'],
  ['object: widgets.apps.k8s', ''],
  ['object: zzzzzzzz', 'object: unknown kind "zzzzzzzz"; name a custom kind like its CRD: PLURAL.GROUP'],
  ['object: pods, points: 1.5', 'points: must be a whole number, not 1.5'],
  ['logs: pods', 'logs: needs `contains` or `matches` beside it'],
  ['reach: nodes', 'reach: must name services or pods'],
  ['can: get, resource: podz, as: a', 'resource: unknown kind "podz"; did you mean "pods"?'],
  ['mayOnly: [get], resources: [podz], as: a', 'resources: unknown kind "podz"; did you mean "pods"?'],
  ['requested: get, resource: podz', 'resource: unknown kind "podz"; did you mean "pods"?'],
  ['etcd: {}', 'etcd: must name quorum, members, available, leader, alarm, maxBytes or key'],
  ['etcd: { value: a }', 'etcd: has a `value`, so it needs a `key`'],
  ['any: []', 'any: must have at least one check'],
  [
    'points: 0',
    'object: is required, or another check: logs, reach, can, mayOnly, running, etcd, fault, requested, printed, sent, not, any, all, once, always, holds, rehearse',
  ],
])('checks the goal {%s}', (goal, problem) => {
  expect(problemsOf(withGoal(goal))).toEqual(problem === '' ? [] : [`lesson.yaml: tasks[0].goals[0].${problem}`]);
});

test.each([
  ['cluster: { etcdMembers: 2 }', 'cluster.etcdMembers: must be 1, 3 or 5'],
  ['cluster: { etcdMembers: 4 }', 'cluster.etcdMembers: must be 1, 3 or 5'],
  ['cluster: { workers: 4, maxWorkers: 3 }', 'cluster.maxWorkers: must be a number from 4 to 20, not 3'],
  ['minuts: 5', 'minuts: unknown field; did you mean "minutes"?'],
  ['    picture: nodes', 'tasks[0].picture: must be one of application, cluster, file, not "nodes"'],
  ['    analogy: nobody', 'tasks[0].analogy: must name a component or kind, such as kube-scheduler or Deployment'],
  [
    '    hints: [{ say: a, mistake: b }]',
    'tasks[0].hints[0].mistake: needs `when` beside it: the state that the mistake leads to',
  ],
  [
    '  - { title: B, goals: [{ title: G, sent: any }] }\nkind: drill',
    'tasks: a drill must have one task; give it several goals',
  ],
])('rejects the lines %j after a goal', (lines, problem) => {
  expect(problemsOf(`${withGoal('running: etcd')}${lines}`)).toEqual([`lesson.yaml: ${problem}`]);
});

test('accepts 50 tasks and 200 files, and no more', () => {
  const text = (count: number): string =>
    `title: T\ntasks:\n${'  - { title: A, goals: [{ title: G, sent: any }] }\n'.repeat(count)}`;
  const files = (count: number): object =>
    Object.fromEntries(Array.from({ length: count }, (_, at) => [`files/${at}`, '']));
  expect(
    [problemsOf(text(50), files(199)), problemsOf(text(51)), problemsOf(text(1), files(200))].map(
      ({ length }) => length,
    ),
  ).toEqual([0, 1, 1]);
  expect(readLesson({})).toEqual({ problems: ['lesson.yaml: the file does not exist'] });
});

test('keeps the settings of the cluster that the file has, and sorts the files by their folders', () => {
  const cluster = { workers: 2, maxWorkers: 2, etcdMembers: 3, standby: false };
  const read = readLesson({
    'lesson.yaml': `${withGoal('sent: any')}cluster: ${JSON.stringify(cluster)}`,
    'setup/a': 'x',
    'filesystem/b': 'y',
  });
  const { cluster: kept, setup, files, minutes } = 'lesson' in read ? read.lesson : expect.unreachable();
  expect([kept, setup, files, minutes]).toStrictEqual([cluster, { a: 'x' }, {}, 10]);
});
