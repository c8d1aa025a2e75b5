// Tests what authors are told about mistakes in a lesson's files.
import { expect, test } from 'vitest';
import { readLesson } from './read-lesson.ts';

const withGoal = (goal: string): string => `title: T\ntasks:\n  - title: A\n    goals:\n      - { title: G, ${goal} }\n`;
const problemsOf = (text: string, others = {}): readonly string[] => {
  const read = readLesson({ 'lesson.yaml': text, ...others });
  return 'problems' in read ? read.problems : [];
};

test('reads a lesson with a byte order mark and the line ends of Windows', () => {
  const read = readLesson({ 'lesson.yaml': `\uFEFF${withGoal('object: deploy/web').replaceAll('\n', '\r\n')}`, 'files/a/b.yaml': 'x' });
  expect(read).toMatchObject({ lesson: { kind: 'lesson', title: 'T', files: { 'a/b.yaml': 'x' }, tasks: [{ goals: [{ points: 1 }] }] } });
});

test.each([
  ['object: deploymnt/web', 'object: unknown kind "deploymnt"; did you mean "deployment"?'],
  ['object: pods, labls: app=web', 'labls: unknown field; did you mean "labels"?'],
  ['object: pods/shop/web', 'object: must be KIND or KIND/NAME; the namespace has a field of its own'],
  ['object: pods, count: many', "count: must be a whole number, or a text such as '>=2' or '<5'"],
  ['object: pods, has: 3', 'has: must be a map: a part of the object, such as {spec: {replicas: 3}}'],
  ['object: pods, running: etcd', 'running: cannot stand beside `object`; put both into a list below `all`'],
  ['logs: deploy/web, contains: x', 'logs: must name pods'],
  ['printed: "(a"', 'printed: error parsing regexp: missing closing ): `(a`'],
  ['holds: { running: etcd }', 'holds: needs `for` beside it, such as `for: 30s`'],
  ['all: [{ can: get, resource: pods }]', 'all[0].as: is required'],
])('names the field and the rule for the goal {%s}', (goal, problem) => {
  expect(problemsOf(withGoal(goal))).toEqual([`lesson.yaml: tasks[0].goals[0].${problem}`]);
});

test('rejects an expression that is not CEL', () => {
  expect(problemsOf(withGoal('object: pods, where: "object.a =="'))[0]).toMatch(/goals\[0\]\.where: is not valid CEL: .*Syntax error/);
});

test.each([
  ['', 'the file must be one map of fields, beginning with `title:`'],
  ['title: [', 'not valid YAML: '],
  ['title: T\ntasks: &a [*a]', 'not valid YAML: its aliases'],
  ['title: T', 'tasks: must have 1 to 50 tasks'],
  ['title: T\ntasks: [{ title: A }]', 'tasks[0].goals: a task needs at least one goal, or a question'],
  ['title: T\ntasks: [{ title: A, question: { ask: Q, choices: [{ text: a, why: b }] } }]', 'exactly one with `right: true`'],
  [`${withGoal('running: etcd')}    open: web.yaml`, 'tasks[0].open: the folder files/ has no web.yaml'],
  [`${withGoal('running: etcd')}cluster: { preset: kubeadm, maxWorkers: 5 }`, 'cluster.maxWorkers: needs a cloud provider'],
])('rejects the file %j', (text, problem) => {
  expect(problemsOf(text).join('\n')).toContain(problem);
});

test('rejects paths that leave the folder, invalid images and folders that are too large', () => {
  const text = withGoal('running: etcd');
  expect(problemsOf(text, { 'files/../../x': '' })).toEqual(["files/../../x: the path must be inside the lesson's folder"]);
  expect(problemsOf(text, { 'images/a.yaml': 'ports: [80]' })).toEqual(['images/a.yaml: image: is required']);
  expect(problemsOf(text, { 'files/big': 'x'.repeat(2_000_000) })).toEqual(['a lesson may have at most 200 files, with 2 MB together']);
});
