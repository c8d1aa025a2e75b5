// Lists the results in a learner's attempts, and says how long ago each was. Pure.
import type { Attempt, Learner, StepResult, Today } from './course-types.ts';

const DAY_MS = 86_400_000;

export interface DatedResult extends StepResult {
  readonly attempt: Attempt;
  /** Its index among the results of the attempt. */
  readonly task: number;
}

/** Oldest first. */
export function resultsOf({ attempts }: Learner): readonly DatedResult[] {
  return attempts
    .flatMap((attempt) => attempt.results.map((result, task) => ({ ...result, attempt, task })))
    .filter(({ goals }) => goals.length > 0);
}

/** By the id of the step. */
export function latestResults(learner: Learner): ReadonlyMap<string, DatedResult> {
  return new Map(resultsOf(learner).map((result) => [result.step, result]));
}

/** A hint costs a point, but the step still counts as solved. */
export function isSolved({ goals }: StepResult): boolean {
  return goals.length > 0 && goals.every(({ isMet }) => isMet);
}

/** In days of the learner's calendar. A date from a clock that was ahead counts as today. */
export function daysSince(atMs: number, { nowMs, offsetMinutes }: Today): number {
  const dayOf = (ms: number): number => Math.floor((ms - offsetMinutes * 60_000) / DAY_MS);
  return Math.max(0, dayOf(nowMs) - dayOf(atMs));
}

/** `today`, `yesterday`, `9 days ago`. */
export function dayText(atMs: number, today: Today): string {
  const days = daysSince(atMs, today);
  return ['today', 'yesterday'][days] ?? `${days} days ago`;
}
