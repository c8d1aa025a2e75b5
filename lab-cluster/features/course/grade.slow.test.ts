// Grades submissions that try to fool or stall the grade, and right ones in unusual forms.
import { expect, test } from 'vitest';
import { readFolder } from '../../cli/lesson-folder.ts';
import { COURSE_FOLDER, courseLesson, lessonOf, problemsIn } from '../../testing/course/course.ts';
import { solutionTrials } from './check-lesson.ts';
import { type GradedTask, grade } from './grade.ts';

const pointsOf = (tasks: readonly GradedTask[]): number =>
  tasks.flatMap(({ goals }) => goals).reduce((sum, { earned }) => sum + earned, 0);
const asOnWindows = (text: string): string => `\uFEFF${text.replaceAll('\n', '\r\n')}`;

test.each([
  [
    'drills/33-slow-app-is-killed',
    `kubectl patch deployment legacy --subresource=status --type=merge -p '{"status":{"readyReplicas":1}}'`,
  ],
  [
    'drills/22-pipeline-is-forbidden',
    `kubectl create role wide -n shop --verb=get,list,create,update,patch --resource=deployments,pods,pods/exec,configmaps,roles,rolebindings
    kubectl create rolebinding wide -n shop --role=wide --serviceaccount=ci:deployer`,
  ],
])('%s gives no points for %s', (name, script) => {
  const tasks = grade(courseLesson(name), { 'solution.sh': script });
  expect(tasks[0]?.output).toMatch(/patched|created/);
  expect(pointsOf(tasks)).toBe(0);
});

test('a drill gives no points if the script breaks a rule after it has solved the task', () => {
  const lesson = courseLesson('drills/22-pipeline-is-forbidden');
  const pointsWith = (more: string): number =>
    pointsOf(grade(lesson, { 'solution.sh': `${lesson.tasks[0]?.solution}\n${more}` }));
  const grant = 'kubectl create clusterrolebinding all --clusterrole=cluster-admin --serviceaccount=ci:deployer';
  expect([pointsWith('kubectl get roles -n shop'), pointsWith(grant)]).toEqual([5, 0]);
});

test('text that the submission prints itself earns no points', () => {
  const values = "printf 'color\\nred\\nPUT\\ncolor\\nred\\nPUT\\ncolor\\nblue\\n'";
  const files = { 'task-1.sh': 'echo /registry/pods/default/web-', 'task-3.sh': values, 'task-4.sh': values };
  const found = grade(courseLesson('lessons/27-etcd'), files).map(({ goals }) => goals[0]?.found);
  expect(found).toEqual(Array.from({ length: 3 }, () => expect.stringContaining('did not come from the cluster')));
});

test("the lesson's own manifests earn no points, also with a comment or beside a file that no graded task applies", () => {
  const lesson = courseLesson('lessons/26-kubelet');
  const given = lesson.files['static.yaml'] ?? '';
  const extra = 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: extra }\n';
  expect(pointsOf(grade(lesson, { 'static.yaml': `# Mine\n${given}`, 'extra.yaml': extra }))).toBe(0);
  expect(
    pointsOf(grade(lesson, { 'static.yaml': given.replace('metadata:', 'metadata:\n  annotations: { by: me }') })),
  ).toBe(1);
});

const twoTasks = lessonOf({
  tasks: ['a', 'b'].map((name) => ({
    title: name,
    goals: [{ title: name, object: `cm/${name}` }],
    solution: `kubectl create cm ${name}`,
  })),
});

test.each([
  ['polls without a pause', 'until kubectl get pod nope; do :; done 2>/dev/null'],
  ['computes without end', 'while :; do :; done'],
  ['prints without end', 'while :; do kubectl get all -A -o yaml; done >/dev/null'],
])('a script that %s is stopped, and the next task is graded', (_, script) => {
  const tasks = grade(twoTasks, { 'task-1.sh': script, 'task-2.sh': 'kubectl create cm b' });
  expect(tasks[0]?.output).toMatch(/The script was stopped, because it (?:exceeded the simulation limit|ran for)/);
  expect(tasks.map(({ goals }) => goals[0]?.isMet)).toEqual([false, true]);
});

test('a script that starts processes without end does not stop the clock', () => {
  const tasks = grade(twoTasks, { 'task-1.sh': 'kubectl create cm a; f() { f | f & }; f; sleep 1000' });
  expect(tasks.map(({ goals }) => goals[0]?.isMet)).toEqual([true, false]);
});

test('steps that take a second each end the whole submission', () => {
  let cpuMs = 0;
  const tasks = grade(
    twoTasks,
    { 'task-1.sh': 'sleep 1000', 'task-2.sh': 'kubectl create cm b' },
    () => (cpuMs += 1000),
  );
  expect(tasks[1]?.goals[0]).toMatchObject({
    isMet: false,
    found: expect.stringContaining('exceeded its simulation limit'),
  });
});

test.each([
  ['asks for 5,000 pods', 'kubectl create deployment many --image=nginx --replicas=5000'],
  [
    'runs endless loops in pods',
    "kubectl create deployment busy --image=busybox --replicas=30 -- sh -c 'while :; do :; done'",
  ],
])('the cluster of a script that %s is stopped', (_, script) => {
  const lesson = { ...twoTasks, tasks: twoTasks.tasks.slice(0, 1) };
  expect(grade(lesson, { 'solution.sh': script })[0]?.output).toMatch(
    /The cluster was stopped, because it exceeded the simulation limit/,
  );
});

test('a lesson and a submission work with CRLF and byte order marks', () => {
  const { files } = readFolder(`${COURSE_FOLDER}lessons/35-controller`);
  const saved = Object.fromEntries(Object.entries(files).map(([name, text]) => [name, asOnWindows(text)]));
  expect(problemsIn(solutionTrials(lessonOf(saved['lesson.yaml'] ?? '', saved)))).toEqual([]);
  const scripts = {
    'task-1.sh': 'bash inner.sh\n',
    'inner.sh': 'kubectl create cm a\n',
    'task-2.sh': 'kubectl create cm b\n',
  };
  expect(
    pointsOf(
      grade(twoTasks, Object.fromEntries(Object.entries(scripts).map(([name, text]) => [name, asOnWindows(text)]))),
    ),
  ).toBe(2);
});
