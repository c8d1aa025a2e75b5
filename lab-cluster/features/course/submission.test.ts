// Tests what the files of a submission do in each task.
import { expect, test } from 'vitest';
import { lessonFrom } from '../../testing/course/lesson-from.ts';
import { earnedPoints, type LessonTask } from './lesson.ts';
import { givenCommands, needsTerminal, readSubmission } from './submission.ts';
import { needsAction } from './try-cheats.ts';

const goals = [{ title: 'G', object: 'pods' }];
const choices = [
  { text: 'a', why: 'a', right: true },
  { text: 'b', why: 'b' },
];
const lesson = lessonFrom(
  { tasks: [{ question: { ask: 'Q', choices } }, { goals }, { goals, open: 'app/web.yaml' }] },
  { 'files/app/web.yaml': 'a: 1\n---\nb: 2\n' },
);
const applying = (flags: string): string => `kubectl apply ${flags} 2>/dev/null || kubectl apply --force ${flags}`;

test('a manifest belongs to the task that opens it, in any spelling, or else to the first task with goals', () => {
  const files = { 'App/Web.yml': 'c: 3', 'z.json': '{}', "it's.yaml": '', 'notes.txt': 'x' };
  expect(readSubmission(lesson, files)).toEqual({
    files,
    scripts: ['', applying("-f './it'\\''s.yaml' -f './z.json'"), applying("-f './App/Web.yml'")],
    hasOnlyManifests: true,
    hasOwnManifest: [false, true, true],
  });
});

test.each([
  ['# mine\n{b: 2}\n---\n', false],
  ['a: 1\n---\nb: 3', true],
  ['a: [', true],
  ['a: *unknown', true],
])('the manifest %j is own work: %s', (text, isOwn) => {
  expect(readSubmission(lesson, { 'app/web.yaml': text }).hasOwnManifest).toEqual([false, false, isOwn]);
});

test('a script of a task wins over manifests and over the script for the whole lesson', () => {
  const files = { 'task-2.sh': 'two\r\n', 'task-3.sh': 'three', 'solution.sh': 'all', 'a.yaml': 'a: 9' };
  expect(readSubmission(lesson, files)).toMatchObject({
    scripts: ['', 'two\n', 'three'],
    hasOnlyManifests: false,
    hasOwnManifest: [false, false, false],
  });
});

test('the script for the whole lesson pauses after each command only if there are several tasks', () => {
  const files = { 'solution.sh': 'all' };
  expect(readSubmission(lesson, files).scripts).toEqual([
    '',
    expect.stringMatching(/^kubectl\(\) .*sleep 15.*kubelab\(\) .*; all$/),
    '',
  ]);
  expect(readSubmission(lessonFrom({ tasks: [{ goals }] }), files).scripts).toEqual(['all']);
});

test.each([
  [
    ['__MACOSX/a', 'ann/answers/task-2.sh', 'ann/answers/a.yaml'],
    ['task-2.sh', 'a.yaml'],
  ],
  [['ann/app/web.yaml'], ['app/web.yaml']],
  [
    ['one/a.yaml', 'two/b.yaml'],
    ['one/a.yaml', 'two/b.yaml'],
  ],
])('unpacks the paths %j', (paths, expected) => {
  expect(Object.keys(readSubmission(lesson, Object.fromEntries(paths.map((path) => [path, '']))).files)).toEqual(
    expected,
  );
});

const taskWith = (fields: object): LessonTask =>
  lessonFrom({ tasks: [{ goals, ...fields }] }, { 'files/a': '' }).tasks[0] as LessonTask;

test.each([
  [{ solution: 'kubectl delete pod a' }, true],
  [{ solution: 'kubectl delete pod a', open: 'a' }, false],
  [{ solution: 'kubectl run a' }, false],
  [{ solution: '# Run it\nkubectl run \\\n  a || true\nsleep 5', text: 'Type kubectl run a.' }, true],
  [{ solution: 'sleep 5' }, false],
  [{ goals: [{ title: 'G', printed: 'a' }] }, true],
])('the task %j needs a terminal: %s', (fields, expected) => {
  expect(needsTerminal(taskWith(fields))).toBe(expected);
});

test('a task needs action only if its solution does more than wait', () => {
  expect(
    ['', '# wait\nsleep 5 # long\n', 'sleep 5\nls'].map((solution) => needsAction(taskWith({ solution }))),
  ).toEqual([false, false, true]);
});

test('only the sh blocks of a text are its commands', () => {
  expect(givenCommands(taskWith({ text: '```sh\na\nb\n```\n```yaml\nc\n```\n```sh\nd\n```' }))).toEqual([
    'a\nb\n',
    'd\n',
  ]);
});

test.each([
  [
    [true, false, true],
    [2, 0, 0],
  ],
  [
    [true, true, false],
    [0, 0, 0],
  ],
])('goals with 2, 3 and 0 points in the states %j earn %j', (states, earned) => {
  const task = taskWith({ goals: [2, 3, 0].map((points) => ({ ...goals[0], points })) });
  expect(
    earnedPoints(
      task.goals,
      states.map((isMet) => ({ isMet })),
    ),
  ).toEqual(earned);
});
