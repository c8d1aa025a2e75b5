// Tests how a class is read: the teacher's copy for each file, doubles, limits and the queue. Its grader does not
// replay.
import { expect, test } from 'vitest';
import { gradeWith, sampleHandIn, sampleTask } from '../../../testing/hand-in/samples.ts';
import { HAND_IN_LIMITS } from './file-limits.ts';
import { Gradebook, type Grader, type Material } from './gradebook.ts';

const steps = [
  'drill/stopped',
  'drill/workspace/a/1-own',
  'lesson/workspace/own',
  'drill/workspace/a/twice',
  'drill/workspace/b/twice',
];
const tasks = [
  { name: 'pod-name', items: ['cka/logs'] },
  { name: 'wall', items: ['cka/configuration'] },
  { name: 'other', items: [] },
];
const material: Material = {
  lessons: steps.map((step) => ({ step, read: async () => ({ step }) })),
  tasks: tasks.map((task) => ({ ...task, title: '', minutes: 5 })),
  readTask: async () => sampleTask('wall'),
  advice: 'Add it.',
};
const drill = (change: object = {}): string =>
  JSON.stringify({ ...JSON.parse(sampleHandIn('drill')), name: 'Ann', savedMs: 1, ...change });
const exam = (...names: string[]): string => drill({ step: 'exam/CKA', parts: names.map((task) => ({ task })) });
const moodle = (learner: string): string => `class.zip/${learner}_assignsubmission_file/a.kubelab-hand-in`;

async function bookOf(
  files: Readonly<Record<string, string>>,
  grader: Grader = async () => gradeWith('+'),
): Promise<Gradebook> {
  const book = new Gradebook(() => material, [grader]);
  await Promise.all(Object.entries(files).map(([file, text]) => book.add({ file, text })));
  return book;
}

async function remarksOf(...given: Parameters<typeof bookOf>): Promise<readonly string[]> {
  return (await bookOf(...given)).rows.map(({ grade, problem }) => grade?.notes.join(' ') ?? `Not graded. ${problem}`);
}

test.each([
  [moodle('Bo Ray_8'), moodle('Ann Lee_7'), 'Bo Ray', 'Ann Lee'],
  [moodle('Ann Lee_8'), moodle('Ann Lee_7'), 'Ann Lee (8)', 'Ann Lee (7)'],
  ['all.zip/zoë_LATE_1_2_my.zip/a', 'all.zip/anon_aB3xZ_3_a', 'zoë', 'anon'],
  ['all.zip/bo_1_2_my.zip/hw_2026_10_a', 'all.zip/ann_3_4_my.zip/hw_2026_10_a', 'bo', 'ann'],
  ['LATE_anon_Zx9Qw_4_a', 'anon_aB3xZ_3_a', 'anon (Zx9Qw)', 'anon (aB3xZ)'],
  ['raybo_LATE_124_457_a', 'leeann_123_456_a', 'raybo', 'leeann'],
  ['hw_1_2_all.zip/bo_3_4_a', 'hw_1_2_all.zip/ann_5_6_a', 'bo', 'ann'],
  ['hw_1_2_all/bo', 'hw_1_2_all/ann', 'hw_1_2_all/bo', 'hw_1_2_all/ann'],
  ['bo/a', 'ann/a', 'bo/a', 'ann/a'],
  ['learner-1', 'learner-2', 'learner-1', 'learner-2'],
])('identical files at %s and %s are both graded and marked', async (one, other, first, second) => {
  expect((await bookOf({ [one]: drill(), [other]: drill() })).rows.map(({ isShared }) => isShared)).toEqual([
    true,
    true,
  ]);
  expect(await remarksOf({ [one]: drill(), [other]: drill() })).toEqual([
    `From ${first}. An identical file came from ${second}.`,
    `From ${second}. An identical file came from ${first}.`,
  ]);
});

test.each([
  ['a.kubelab-hand-in', 'a (1).kubelab-hand-in'],
  ['anon_aB3xZ_3_a', 'anon_aB3xZ_4_a-1'],
  ['may.zip/leeann_123_456_a', 'june.zip/leeann_123_999_a-1'],
])('%s and %s are copies from one learner', async (one, other) => {
  expect(await remarksOf({ [one]: drill(), [other]: drill() })).toEqual(['', `Not graded. This is a copy of ${one}.`]);
});

test('a later file of an attempt displaces only that of the same learner', async () => {
  const later = drill({ savedMs: 2 });
  expect(await remarksOf({ a: drill(), b: later })).toEqual([
    'Not graded. The learner handed this attempt in again, as b.',
    '',
  ]);
  expect((await remarksOf({ 'ann/a': drill(), 'bo/a': later }))[0]).toBe(
    'From ann/a. The same attempt came from bo/a.',
  );
});

test('a shared attempt or a shared name gets a note, within one homework', async () => {
  const again = (name: string): string => drill({ name, savedMs: 2 }).replace('"keySecret":"', `$&${name}`);
  expect(
    await remarksOf({
      a: drill(),
      b: drill({ name: 'Bo' }),
      c: again('Ann'),
      d: again('Cy'),
      e: drill({ step: 'drill/own' }),
    }),
  ).toEqual([
    'Bo handed in the same attempt. c has a later attempt under the same name.',
    'Ann handed in the same attempt.',
    'a has an earlier attempt under the same name.',
    '',
    '',
  ]);
});

test.each([
  [/^$/, drill({ step: 'drill/workspace/elsewhere/own' })],
  [/“twice”, and several have that name. Add it.$/, drill({ step: 'drill/workspace/twice' })],
  [/^Not graded. This is .* “stopped”, which is not here/, drill({ step: 'drill/workspace/stopped' })],
  [/^$/, exam('wall', 'pod-name')],
  [/“gone”, which is not here/, exam('wall', 'gone')],
  [/too few tasks for a mock exam: 1 in the file, 2 here/, exam('wall')],
  [/^The exam’s tasks differ/, exam('wall', 'other')],
  [/^Not graded. The file is empty/, ''],
])('compares a file with the teacher’s course: %s', async (remark, a) => {
  expect((await remarksOf({ a }))[0]).toMatch(remark);
});

test('a file that fails displaces no other, and each part adds to the time limit', async () => {
  let calls = 0;
  const grader: Grader = (_, limitMs) =>
    calls++ === 1 ? Promise.resolve(gradeWith('+')) : Promise.reject(new Error(`${limitMs} ms`));
  expect(await remarksOf({ a: drill({ savedMs: 2 }), b: drill(), c: exam('wall', 'pod-name') }, grader)).toEqual([
    'Not graded. The file cannot be replayed: 75000 ms',
    '',
    'Not graded. The file cannot be replayed: 90000 ms',
  ]);
});

test('reports each change, and grades no waiting file after a stop', async () => {
  const shown: string[] = [];
  const book: Gradebook = new Gradebook(
    () => material,
    [async () => gradeWith('+')],
    () => shown.push(book.rows.map(({ grade }) => (grade ? '+' : '.')).join('')),
  );
  const add = (name: string) => book.add({ file: name, text: drill({ name }) });
  const added = [add('a'), add('b')];
  book.stop();
  await Promise.all(added);
  await add('c');
  expect(shown).toEqual(['.', '..', '+.', '+..', '+.+']);
});

test('refuses the first file beyond the limit of a class', async () => {
  const book = await bookOf({});
  for (let count = 1; count < HAND_IN_LIMITS.files; count++) await book.add({ file: 'a', problem: 'The disk failed.' });
  for (const file of ['b', 'c']) await book.add({ file, text: drill() });
  expect(book.rows.slice(-3).map(({ problem }) => problem)).toEqual([
    'The disk failed.',
    undefined,
    expect.stringContaining('too large'),
  ]);
});

test.each([
  ['+ +x x', undefined, 1],
  ['+ ? x', undefined, 1],
  ['+ + .', undefined, 1],
  ['+ x', '1', 0],
])('with the marks %s and task %s, it opens run %d', async (marks, key, run) => {
  const book = await bookOf({ a: drill() }, async () => gradeWith(marks));
  expect((await book.clusterOf(0, key)).fork).toMatchObject({ run, source: { folder: { step: 'drill/stopped' } } });
  await expect(book.clusterOf(0, '9')).rejects.toThrow('no cluster for task 9.');
  await expect(book.clusterOf(1)).rejects.toThrow('no cluster.');
});

test('the note on a shared attempt comes before those of the grade', async () => {
  const grader: Grader = async () => ({ ...gradeWith('+'), notes: ['Opened the solution.'] });
  const [first] = await remarksOf({ a: drill(), b: drill({ name: 'Bo' }) }, grader);
  expect(first).toBe('Bo handed in the same attempt. Opened the solution.');
});
