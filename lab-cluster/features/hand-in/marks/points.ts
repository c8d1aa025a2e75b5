// Adds up the points of a lesson, a drill or an exam task. The learner's page and the grader share it, so their totals
// agree. Pure.
import { earnedPoints, type Goal, type Lesson } from '../../course/lesson.ts';
import type { Score } from '../class/class-types.ts';

/** What a total needs to know of a task. */
export interface TaskOutline {
  readonly isOptional?: boolean;
  readonly goals: readonly Pick<Goal, 'title' | 'points'>[];
}

export function outlinesOf({ tasks }: Pick<Lesson, 'tasks'>): readonly TaskOutline[] {
  return tasks.map(({ isOptional = false, goals }) => ({
    isOptional,
    goals: goals.map(({ title, points }) => ({ title, points })),
  }));
}

export type GoalMarks = readonly { readonly isMet: boolean }[];

/** `cost`: the points that the hints of a drill take away. */
export function totalOf(tasks: readonly (TaskOutline & { readonly marks: GoalMarks })[], cost = 0): Score {
  const required = tasks.filter(({ isOptional }) => isOptional !== true);
  const earned = required
    .flatMap(({ goals, marks }) => earnedPoints(goals, marks))
    .reduce((sum, points) => sum + points, 0);
  const maxPoints = required.flatMap(({ goals }) => goals).reduce((sum, { points }) => sum + points, 0);
  return { points: Math.max(0, earned - cost), maxPoints };
}
