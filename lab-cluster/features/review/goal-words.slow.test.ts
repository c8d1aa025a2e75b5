// Tests that each goal of the course can say in words what it wants.
import { expect, test } from 'vitest';
import { COURSE_FOLDER, courseLesson, courseNames } from '../../testing/course/course.ts';
import { missingWords } from '../../testing/course/missing-words.ts';
import { taskFilesIn } from '../../testing/exam/exam-tasks.ts';
import type { Goal } from '../course/lesson.ts';
import { taskOf } from '../exam/exam-run.ts';

function problemsOf(name: string, goals: readonly Goal[]): readonly string[] {
  return goals.flatMap(({ title, check }) => missingWords(check).map((problem) => `${name}, "${title}": ${problem}`));
}

test('the goals of lessons and drills have their words', () => {
  expect(
    courseNames().flatMap((name) => courseLesson(name).tasks.flatMap(({ goals }) => problemsOf(name, goals))),
  ).toEqual([]);
});

test('the goals of exam tasks have their words', () => {
  expect(
    Object.entries(taskFilesIn(COURSE_FOLDER)).flatMap(([name, file]) =>
      problemsOf(name, taskOf({ name, file }, 1).goals),
    ),
  ).toEqual([]);
});

test('a script without words is reported', () => {
  const file =
    '{title: T, items: [cka/logs], lesson: l, text: t, solution: s, explanation: e, goals: [{title: G, all: [{run: ls}]}]}';
  expect(problemsOf('a', taskOf({ name: 'a', file }, 1).goals)).toEqual([
    'a, "G": run needs about',
    'a, "G": run needs wanted',
  ]);
});
