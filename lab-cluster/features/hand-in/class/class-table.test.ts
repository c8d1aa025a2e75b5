// Tests the tables of a class and their CSV.
import { expect, test } from 'vitest';
import { gradeWith } from '../../../testing/hand-in/samples.ts';
import { csvOf } from './class-csv.ts';
import { type ClassTable, scoreText, summaryOf, tablesOf, taskNumber, unitOf } from './class-table.ts';
import type { ClassRow, Grade, TaskGrade } from './class-types.ts';

const row = (name: string, grade: Grade, step = 'lesson/a'): ClassRow => ({
  id: 0,
  name,
  file: 'f',
  step,
  hints: 0,
  grade,
});
const tableOf = (...rows: ClassRow[]) => tablesOf(rows.map((each, id) => ({ ...each, id })))[0] as ClassTable;
const linesOf = (...tables: ClassTable[]) => csvOf(tables).replaceAll('"', '').trim().split('\r\n');
const withTask = (marks: string, change: Partial<TaskGrade>): Grade => ({
  ...gradeWith(marks),
  tasks: gradeWith(marks).tasks.map((task) => ({ ...task, ...change })),
});
const damaged: ClassRow = { id: 0, name: 'a', file: 'a', hints: 2, problem: 'Damaged.' };
const claimed = row('Bo', { ...gradeWith('+?'), claim: { points: 4, maxPoints: 4 }, notes: ['It differed.'] });

test('each homework gets a table, the largest first and with the other files', () => {
  const rows = [
    row('Al', gradeWith('+'), 'task/b'),
    damaged,
    ...['z10', 'Z2', 'Émile'].map((name) => row(name, gradeWith('+'))),
  ];
  expect(tablesOf(rows).map((table) => table.rows.map(({ name }) => name))).toEqual([
    ['Émile', 'Z2', 'z10', 'a'],
    ['Al'],
  ]);
  const [head, first] = linesOf(...tablesOf(rows));
  expect([head, first]).toEqual([
    expect.stringMatching(/Note,Work, task 1: G0,Work, task 1: G0$/),
    'Émile,f,Work,1,1,0,,1,',
  ]);
});

test('the summary counts complete, unverified and ungraded files', () => {
  const whole = row('Al', gradeWith('++'));
  expect(
    [
      [damaged],
      [claimed],
      [whole, row('Cy', gradeWith('++ +x'))],
      [whole, whole, claimed, claimed, damaged, damaged],
    ].map((rows) => summaryOf(tableOf(...rows))),
  ).toEqual([
    '1 file is not graded.',
    '1 hand-in, replayed and graded again on Kubernetes 1.34. None reaches every goal. 1 is not verified.',
    '2 hand-ins, replayed and graded again on Kubernetes 1.34. 1 reaches every goal.',
    '4 hand-ins, replayed and graded again on Kubernetes 1.34. 2 reach every goal. 2 are not verified. 2 files are not graded.',
  ]);
});

test('a claim has no points in the CSV, and is neither complete nor missed', () => {
  expect(linesOf(tableOf(row('Al', gradeWith('x.')), claimed, damaged, { id: 0, name: 'w', file: 'w' }))).toEqual([
    'Name,File,Homework,Points,Out of,Hints,Note,Task 1: G0,Task 1: G1',
    'Al,f,Work,0,2,0,,0,',
    'Bo,f,Work,,4,0,claimed 4/4, not verified. It differed.,1,claimed',
    'w,w,,,,,Not graded yet.,,',
    'a,a,,,,,Damaged.,,',
  ]);
  expect(tableOf(claimed, row('Cy', { ...gradeWith('++'), claim: { points: 2, maxPoints: 3 } }))).toMatchObject({
    complete: 0,
    mostMissed: undefined,
  });
  expect(scoreText(gradeWith('+x'))).toBe('1/2');
});

test('the goals of an earlier revision have columns of their own', () => {
  const table = tableOf(row('Al', gradeWith('+')), row('Bo', withTask('x+', { revision: 'r' })));
  expect(linesOf(table).map((line) => line.split(',').slice(7))).toEqual([
    ['Task 1: G0', 'Task 1 (earlier revision r): G0', 'Task 1 (earlier revision r): G1'],
    ['1', '', ''],
    ['', '0', '1'],
  ]);
  expect(table.mostMissed).toMatchObject({ missed: 1, of: 1 });
});

test('an optional task keeps its number, and is not required', () => {
  const table = tableOf(row('Al', withTask('x', { isOptional: true, key: '3' })));
  expect([table.complete, table.mostMissed, linesOf(table)[0]]).toEqual([
    1,
    undefined,
    expect.stringContaining('Task 3 (optional): G0'),
  ]);
  expect(taskNumber(tableOf(row('Al', withTask('x', { key: 'wall' }))), 0)).toBe(1);
});

test('the most missed goal groups its rows by hint, or else by what was found', () => {
  const hinted = withTask('+x', { hint: 'Look.\n' });
  const rows = [gradeWith('xx'), hinted, hinted, gradeWith('+.')].map((grade) => row('Al', grade));
  const causes = [
    { text: 'Look.', actual: '0', rows: [1, 2] },
    { text: 'No pod.', actual: undefined, rows: [0] },
  ];
  expect(tableOf(...rows).mostMissed).toEqual({ column: 0, title: 'G1', missed: 3, of: 4, causes });
});

test('only a lesson whose goals all have one point counts goals', () => {
  const [even, uneven] = [{ goals: [{ points: 1 }] }, { goals: [{ points: 1 }, { points: 2 }] }];
  expect([
    unitOf('lesson/a', [even]),
    unitOf('lesson/a', [even, uneven]),
    unitOf('drill/a', [even]),
    unitOf('exam/CKA', [even]),
  ]).toEqual(['Goals', 'Points', 'Points', 'Percent']);
});

test.each([
  ['=1;@"', `"'=1;'@"""`],
  ['007', `"'007"`],
])('the name %s stays text in a spreadsheet', (name, cell) => {
  expect(csvOf([tableOf(row(name, gradeWith('+')))])).toContain(`\r\n${cell},"f","Work",1,1,0,,1\r\n`);
});
