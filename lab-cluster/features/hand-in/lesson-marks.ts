// Says which goals of a lesson are the learner's own, although a skip runs the solutions in a new cluster.
import type { GoalState, LessonState } from '../course/lesson-state.ts';

export interface TaskMarks {
  /** `given`: a solution did the task, and the learner never tried it. */
  readonly status: 'done' | 'open' | 'given' | 'ahead';
  readonly isSkipped?: true;
  /** Empty if the learner has not tried the task. */
  readonly goals: readonly GoalState[];
  /** The index of the hint that fitted best when the learner left the task. */
  readonly hint?: number | undefined;
  /** The index of the run whose cluster has these goals. */
  readonly run?: number;
}

/** `before`: the marks of the tasks that solutions did in this cluster. */
export function marksOf(
  { tasks, current }: LessonState,
  before: readonly TaskMarks[],
  run: number,
): readonly TaskMarks[] {
  return tasks.map(({ status, goals, hints: [hint] }, index) => {
    const earlier = index < current ? before[index] : undefined;
    if (earlier !== undefined) return earlier;
    return status === 'ahead'
      ? { status, goals: [] }
      : { status: status === 'done' ? status : 'open', goals, hint, run };
  });
}

/** What remains of `marks` in a new cluster that starts at `task`. */
export function marksBefore(task: number, marks: readonly TaskMarks[]): readonly TaskMarks[] {
  return Array.from({ length: task }, (_, index) => {
    const own = marks[index];
    return own === undefined || own.status === 'ahead'
      ? { status: 'given', goals: [], isSkipped: true }
      : { ...own, isSkipped: true };
  });
}

/**
 * The index of the attempt that counts for a task: the latest, unless that skipped a task which an earlier one did. The
 * lesson's page agrees.
 */
export function countedAttempt(attempts: readonly (readonly TaskMarks[])[], task: number): number {
  const latest = attempts.at(-1) ?? [];
  const done = attempts.findLastIndex((marks) => marks[task]?.status === 'done');
  return done >= 0 && latest[task]?.isSkipped === true ? done : attempts.length - 1;
}
