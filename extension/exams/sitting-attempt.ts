// Turns a graded sitting into the attempt that Home remembers. Pure.
import type { Attempt } from '../../lab-cluster/features/paths/course-types.ts';
import { pointsOf, scoreOf, type Sitting } from '../../lab-cluster/index.ts';

/** It is the same in every window, so a sitting is remembered only once. */
export function attemptIdOf({ startedMs, seed }: Pick<Sitting, 'startedMs' | 'seed'>): string {
  return [startedMs, seed].map((part) => Math.floor(Math.abs(part)).toString(36)).join('-');
}

/** In milliseconds since 1970. */
export function startOfAttempt(id: string): number {
  return Number.parseInt(id, 36) || 0;
}

export function attemptOf(
  sitting: Sitting,
  { nowMs, usedSolution }: { readonly nowMs: number; readonly usedSolution: boolean },
): Attempt {
  const { exam: name, seed, tasks, end } = sitting;
  const results = tasks.map((task) => {
    const goals = task.goals.map(({ title, points }, index) => ({
      title,
      points,
      isMet: task.results?.[index]?.isMet === true,
    }));
    return {
      step: `task/${task.name}`,
      ...pointsOf(task),
      goals: task.problem === undefined ? goals : [],
      hints: 0,
      usedSolution,
    };
  });
  const attempt = { id: attemptIdOf(sitting), atMs: end?.atMs ?? nowMs, seed, results };
  if (name === undefined) return attempt;
  const { percent, isPassed } = scoreOf(name, tasks);
  return { ...attempt, exam: { name, percent, isPassed } };
}
