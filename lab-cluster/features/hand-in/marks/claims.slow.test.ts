// Tests whole grades after a teacher has edited a lesson, or a learner has edited a file.
import { expect, test } from 'vitest';
import { recordedWork } from '../../../testing/course/recorded-work.ts';
import { sampleHandIn, sampleTask } from '../../../testing/hand-in/samples.ts';
import type { LessonFolder } from '../../course/lesson.ts';
import { forkWork } from '../fork-work.ts';
import { gradeHandIn } from '../grade-hand-in.ts';
import { type HandIn, readHandIn, writeHandIn } from '../hand-in-file.ts';
import { readWork } from '../read-work.ts';
import type { Work } from '../work.ts';

const LESSON = `title: Notes
cluster: { workers: 1 }
tasks:
  - { title: Write, goals: [{ title: A, object: configmap/a, points: 2 }] }
  - { title: Remove, goals: [{ title: B, object: configmap/b, count: 0 }] }
  - { title: Last, goals: [{ title: C, object: configmap/c }], hints: [{ say: Try. }] }
  - { title: Extra, optional: true, goals: [{ title: D, object: configmap/d }] }
`;
const STRICTER = LESSON.replace('configmap/a', 'secret/a');
const folder = { 'lesson.yaml': LESSON };
const lines = ['kubectl create configmap b', 'kubectl create configmap a', 'kubectl delete configmap b'];
const text = recordedWork({ folder }, lines);
const honest = { seen: ['1', '1', '0', ''], score: { points: 3, maxPoints: 4 } };
const forged = { seen: ['1', '1', '1', ''], score: { points: 4, maxPoints: 4 } };

function graded(copy: LessonFolder, claims: Pick<HandIn, 'seen' | 'score'>, edit?: Partial<Work>) {
  const parts = [{ work: { ...readWork(text), ...edit } }];
  const grade = gradeHandIn(
    writeHandIn({ name: 'Ann', savedMs: 1, step: 'lesson/notes', seed: 1, hints: 1, files: {}, parts, ...claims }),
    [{ folder: copy }],
  );
  return {
    claim: undefined,
    ...grade,
    states: grade.tasks.flatMap(({ goals }) => goals.map(({ state }) => state)).join(),
  };
}

test('an exact replay refutes a forged claim', () => {
  const grade = graded(folder, forged);
  expect(grade).toMatchObject({
    points: 3,
    claim: undefined,
    isExact: true,
    states: 'reached,reached,missed,not tried',
  });
  expect(grade.tasks.map(({ place, hint, isOptional }) => [place?.run, hint, isOptional]).slice(2)).toEqual([
    [0, undefined, false],
    [undefined, undefined, true],
  ]);
});

test.each([
  { revision: 'other' },
  { release: '0.9.0' },
  { runs: readWork(text).runs.map((run) => ({ ...run, to: [run.to[0], run.to[1], ''] as const })) },
])('a forged claim earns nothing with edit %# of its work', (edit) => {
  expect(graded(folder, forged, edit)).toMatchObject({
    points: 3,
    claim: forged.score,
    states: 'reached,reached,claimed,not tried',
  });
});

test('a stricter lesson grades by the copy in earlier/, and without it lowers no mark', () => {
  const grade = graded({ 'lesson.yaml': STRICTER, 'earlier/may.yaml': LESSON }, honest);
  expect(grade).toMatchObject({ points: 3, claim: undefined, notes: [expect.stringContaining('earlier revision')] });
  expect(grade.tasks.map(({ revision }) => revision)).toEqual([
    readWork(text).revision,
    undefined,
    undefined,
    undefined,
  ]);
  expect(graded({ 'lesson.yaml': STRICTER }, honest)).toMatchObject({ points: 1, claim: honest.score, isExact: false });
});

test.each([
  ['lowers', 'a', 'b', { points: 1, maxPoints: 2 }],
  ['grants', 'b', 'a', undefined],
])('another value in the start leaves the replay exact, and %s no mark', (_, theirs, ours, claim) => {
  const withStart = (value: string): LessonFolder => ({
    'lesson.yaml': `title: Copy
cluster: { workers: 1 }
start: kubectl create configmap a --from-literal=key=${value}
tasks: [{ title: T, goals: [{ title: A, object: configmap/a, has: { data: { key: a } } }, { title: B, object: secret/b }] }]`,
  });
  const work = readWork(recordedWork({ folder: withStart(theirs) }, ['kubectl get configmaps']));
  const points = Number(theirs === 'a');
  expect(graded(withStart(ours), { seen: [`${points}0`], score: { points, maxPoints: 2 } }, work)).toMatchObject({
    points: 0,
    claim,
    isExact: true,
    notes: [expect.stringContaining('has changed since')],
  });
});

test('an easier lesson grants nothing', () => {
  const easier = { 'lesson.yaml': LESSON.replace('configmap/c', 'configmap/a') };
  expect(graded(easier, honest)).toMatchObject({
    points: 3,
    claim: undefined,
    states: 'reached,reached,missed,not tried',
    notes: [expect.stringContaining('alone gives 4/4')],
  });
});

test('a goal that was added later does not lower the mark of a file without revision and score', () => {
  const longer = { 'lesson.yaml': LESSON.replace('{ title: C,', '{ title: E, object: secret/e }, { title: C,') };
  expect(graded(longer, { seen: honest.seen }, { release: '0.9.0', revision: undefined })).toMatchObject({
    maxPoints: 5,
    claim: honest.score,
  });
});

test.each([
  [['0', '00'], undefined],
  [['1', '10'], { points: 88, maxPoints: 100 }],
])('a mock exam without work and with the marks %j earns nothing', (seen, claim) => {
  const tasks = ['pod-name', 'wall'];
  const file = writeHandIn({ ...readHandIn(sampleHandIn('exam')), seen, parts: tasks.map((task) => ({ task })) });
  const grade = gradeHandIn(file, tasks.map(sampleTask));
  expect([grade.title, grade.points, grade.claim, grade.notes.length]).toEqual([
    'CKA mock exam',
    0,
    claim,
    claim ? 1 : 0,
  ]);
});

test('a copy of the cluster stops after the chosen command', () => {
  const { cluster, commands, isExact } = forkWork(text, { folder }, { command: 1 });
  expect([commands, isExact, cluster.objectAt('configmaps/default/b')?.kind]).toEqual([
    lines.slice(0, 2),
    true,
    'ConfigMap',
  ]);
});
