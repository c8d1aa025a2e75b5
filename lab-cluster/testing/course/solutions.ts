// What the quick and the slow test of the course's solutions share.
import { expect, onTestFinished } from 'vitest';
import { solutionTrials } from '../../features/course/check-lesson.ts';
import { guardNetwork } from '../downloads/network-guard.node.ts';
import { sampleOf } from '../slice.ts';
import { courseLesson, courseNames, problemsIn } from './course.ts';

/** The first lesson, and a seeded twentieth of all lessons and drills. */
export function quickSample(): readonly string[] {
  const names = courseNames();
  return [...names.slice(0, 1), ...sampleOf('solutions', names.slice(1), 20)];
}

export function expectSolved(name: string): void {
  const endGuard = guardNetwork();
  onTestFinished(() => expect(endGuard(), 'outgoing connections').toEqual([]));
  const lesson = courseLesson(name);
  const trials = [...solutionTrials(lesson)];
  expect(problemsIn(trials)).toEqual([]);
  expect(trials.length).toBeGreaterThanOrEqual(lesson.tasks.length);
}
