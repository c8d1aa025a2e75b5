// Grades hand-ins that earlier releases saved, with the course of this one.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { csvOf } from '../../features/hand-in/class/class-csv.ts';
import { tablesOf } from '../../features/hand-in/class/class-table.ts';
import { Gradebook } from '../../features/hand-in/class/gradebook.ts';
import { gradeHandIn } from '../../features/hand-in/grade-hand-in.ts';
import { COURSE_FOLDER } from '../../testing/course/course.ts';
import { parseArguments } from '../arguments.ts';
import type { GradeArguments } from '../course-arguments.ts';
import { materialOf } from './class-files.ts';

const material = materialOf(parseArguments(['grade', '.']) as GradeArguments, COURSE_FOLDER);
const saved = (name: string): string => readFileSync(new URL(`../../${name}.kubelab-hand-in`, import.meta.url), 'utf8');

async function rowsOf(text: string) {
  const book = new Gradebook(() => material, [async (order) => gradeHandIn(order.text, order.sources)]);
  await book.add({ file: 'a', text });
  return book.rows;
}

test.for([
  ['lesson', '0.9.0', 6, 10],
  ['drill', '0.9.0', 4, 5],
  ['task', '0.9.0', 4, 4],
  ['exam', '0.9.0', 14, 100],
  ['lesson', '0.18.0', 4, 8],
  ['drill', '0.18.0', 4, 5],
  ['task', '0.18.0', 4, 4],
  ['exam', '0.18.0', 7, 100],
  ['lesson', '0.27.0', 4, 15],
  ['drill', '0.27.0', 5, 5],
  ['task', '0.27.0', 5, 5],
  ['milestone', '0.27.0', 1, 1],
  ['failed-milestone', '0.27.0', 0, 4],
  ['lesson', '0.36.0', 7, 7],
  ['drill', '0.36.0', 5, 5],
  ['task', '0.36.0', 5, 5],
  ['milestone', '0.36.0', 1, 1],
  ['lesson', '0.39.0', 14, 14],
  ['build-lesson', '0.39.0', 6, 6],
  ['drill', '0.39.0', 5, 5],
  ['crictl-task', '0.39.0', 4, 4],
  ['milestone', '0.39.0', 2, 2],
  ['exam', '0.39.0', 17, 100],
  ['stored-start', '0.51.0', 2, 7],
] as const)('the %s of %s earns %d of %d', async ([kind, release, points, maxPoints], { annotate }) => {
  const text = saved(`migrations/testdata/saved-by-${release}/hand-ins/${kind}`);
  const rows = await rowsOf(text);
  expect(rows).toMatchObject([{ grade: { points, maxPoints } }]);
  await annotate(rows.some(({ grade }) => grade?.isExact) ? 'replayed' : 'repeated');
});

test('an answer of 0.7.0 keeps its points, although the task now asks for more', async () => {
  const text = saved('testing/hand-in/testdata/course/changed-goal');
  const notes = expect.arrayContaining(['Graded by an earlier revision of the task (0.7.0).']);
  expect(await rowsOf(text)).toMatchObject([{ grade: { points: 5, notes } }]);
  expect(await rowsOf(text.replaceAll('"0.7.0"', '"0.8.0"'))).toMatchObject([
    { grade: { points: 1, claim: { points: 5 } } },
  ]);
});

test('a right answer with the container id of another history gets no lower mark', async () => {
  const csv = csvOf(tablesOf(await rowsOf(saved('testing/hand-in/testdata/course/other-history'))));
  expect(csv).toContain('",,4,0,"claimed 4/4, not verified. The replay differed');
});
