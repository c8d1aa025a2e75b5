// Repeats the path `build` on the oldest release. The tests of the whole course try it on the newest one.
import { expect, test } from 'vitest';
import { mistakeTrials, solutionTrials } from '../lab-cluster/features/course/check-lesson.ts';
import { courseLesson, courseNames, problemsIn } from '../lab-cluster/testing/course/course.ts';

const names = courseNames(['lessons']).filter((name) => /\/\d+-build-/.test(name));

test.each(names)('%s passes with its solutions on 1.34, and gives each mistake its hint', (name) => {
  const newest = courseLesson(name);
  const lesson = { ...newest, cluster: { ...newest.cluster, kubernetes: '1.34' } };
  expect(problemsIn([...solutionTrials(lesson), ...mistakeTrials(lesson)])).toEqual([]);
});
