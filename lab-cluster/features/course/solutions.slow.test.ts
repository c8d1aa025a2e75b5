// Runs the solutions of the lessons and drills that `npm test` leaves out.
import { test } from 'vitest';
import { courseNames } from '../../testing/course/course.ts';
import { expectSolved, quickSample } from '../../testing/course/solutions.ts';

const sample = quickSample();

test.each(courseNames().filter((name) => !sample.includes(name)))('%s passes with its solutions and not before', expectSolved);
