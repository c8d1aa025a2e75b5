// Solves every exam task. `npm run tool -- exam-tasks` checks all of them with 20 seeds.
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { COURSE_FOLDER, courseNames } from '../../../testing/course/course.ts';
import { problemsOfTask, samplesIn, taskFilesIn } from '../../../testing/exam/exam-tasks.ts';
import { smallTasks } from '../../../testing/exam/small-tasks.ts';
import { sampleRng, sliceOf } from '../../../testing/slice.ts';
import { curricula, domainOf, EXAM_NAMES } from '../curricula.ts';
import { drawExam, type TaskEntry } from '../draw.ts';
import { MIN_NEW_SEED } from '../sitting.ts';
import { readTask } from './read-task.ts';

const files = Object.entries(taskFilesIn(COURSE_FOLDER));
const entries = files.map(([name, text]) => ({ minutes: 6, ...(parse(text) as object), name }) as TaskEntry);
const samples = samplesIn(COURSE_FOLDER);

test('every task can be read, and names a lesson of the course', () => {
  const lessons = courseNames(['lessons']).map((name) => name.replace(/^lessons\/\d+-/, ''));
  const problems = files.flatMap(([name, text]) => {
    const read = readTask(name, text, 1);
    const found =
      'problems' in read
        ? read.problems
        : lessons.includes(read.task.lesson)
          ? []
          : [`no lesson is named ${read.task.lesson}`];
    return found.map((problem) => `${name}: ${problem}`);
  });
  expect(problems).toEqual([]);
});

test.each(sliceOf('exam tasks', files, 2))('%s passes with its solution, and not without it', (name, text) => {
  const seed = 1 + sampleRng(name).below(20);
  expect(problemsOfTask(name, text, seed, { samples, triesCheats: false }), `seed ${seed}`).toEqual([]);
});

test.each([
  [
    'points: 0',
    'points: 1',
    'goals: "fence stays" earns points although the candidate does nothing; give it 0 points, or change it',
  ],
  [
    'solution: kubectl create',
    'solution: kubelab why; kubectl create',
    'solution: uses kubelab, which the exam does not have',
  ],
  [
    '=colour=<colour>',
    '=colour=blue',
    'solution: does not meet "wall is red" (ConfigMap wall has data.colour blue, not red.)',
  ],
])('the check finds the fault when "%s" becomes "%s"', (right, wrong, problem) => {
  expect(problemsOfTask('paint', smallTasks.paint.replace(right, wrong), 1)).toEqual([problem]);
});

test('the check finds a goal that a list of all names meets', () => {
  expect(problemsOfTask('report', smallTasks.report.replace('is: talker', 'contains: talker'), 1)).toEqual([
    'goals: "The name is there" accepts the cheat "answer with every name"',
  ]);
});

test('released seeds draw from their 134 tasks, and new seeds from all', () => {
  const countFrom = (first: number): number =>
    new Set(
      EXAM_NAMES.flatMap((exam) => Array.from({ length: 200 }, (_, at) => drawExam(exam, entries, first + at)).flat()),
    ).size;
  expect([countFrom(999_800), countFrom(MIN_NEW_SEED)]).toEqual([134, entries.length]);
});

test.each(EXAM_NAMES)('the course has enough tasks for every domain of a %s', (exam) => {
  const scarce = curricula[exam].filter(
    (domain) =>
      entries.filter(({ items }) => domainOf(exam, items) === domain).length < Math.ceil((20 * domain.weight) / 100),
  );
  expect(scarce.map(({ title }) => title)).toEqual([]);
});
