// Runs the solutions of the lessons and drills that `npm test` leaves out.
import { test } from 'vitest';
import { courseNames } from '../../testing/course/course.ts';
import { expectSolved, QUICK_LESSON } from '../../testing/course/solutions.ts';

test.each(courseNames().filter((name) => name !== QUICK_LESSON))(
  '%s passes with its solutions and not before',
  expectSolved,
);
