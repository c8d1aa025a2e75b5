// Makes each mistake that a hint of the course answers.
import { expect, test } from 'vitest';
import { courseLesson, scriptedNames, problemsIn } from '../../testing/course/course.ts';
import { sliceOf } from '../../testing/slice.ts';
import { mistakeTrials } from './check-lesson.ts';

test.each(sliceOf('mistakes', scriptedNames(), 8))('%s gives each mistake its hint', (name) => {
  const trials = [...mistakeTrials(courseLesson(name))];
  expect(problemsIn(trials)).toEqual([]);
  expect(trials.length).toBeGreaterThanOrEqual(5);
});
