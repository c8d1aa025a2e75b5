// One sitting of a mock exam as plain data: its tasks, clock, flags and results. Its owner saves it, and may show it
// without a cluster.
import type { ExamName } from './curricula.ts';
import type { GoalResult } from './grading/grade-task.ts';
import type { ExamTask } from './tasks/read-task.ts';

export const SITTING_FORMAT = 1;
export const EXAM_MINUTES = 120;
/** Lower seeds were released with fewer tasks. See `FIRST_SEEDS` in draw.ts. */
export const MIN_NEW_SEED = 1_000_000;
export const MAX_SEED = 1_999_999;

export interface SatTask
  extends Pick<ExamTask, 'name' | 'title' | 'lesson' | 'minutes' | 'text' | 'solution' | 'explanation'> {
  /** The text of its file, so that an update of the course does not change a running exam. */
  readonly file: string;
  /** The version that its file named at the start, because an update changes `latest`. Absent: the default. */
  readonly kubernetes?: string;
  readonly domain: string;
  /** Whole percent of the score. */
  readonly weight: number;
  readonly goals: readonly { readonly title: string; readonly points: number }[];
  readonly isFlagged: boolean;
  readonly isSeen: boolean;
  /** How long it was the current task. */
  readonly spentMs: number;
  /** In an exam, only after its end. */
  readonly results?: readonly GoalResult[];
  /** Why its cluster could not be made or graded. The task then does not count. */
  readonly problem?: string;
}

export interface Sitting {
  readonly format: typeof SITTING_FORMAT;
  /** Absent when the learner practises a single task, which has no clock. */
  readonly exam?: ExamName;
  readonly seed: number;
  /** A date, in milliseconds since 1970. The clock also runs while the editor is closed. */
  readonly startedMs: number;
  /** The clock has not started yet. */
  readonly waitsForTerminal?: true;
  readonly current: number;
  readonly tasks: readonly SatTask[];
  readonly end?: { readonly atMs: number; readonly reason: 'ended' | 'time is up' };
}

/** Undefined without a clock. */
export function leftMsOf({ exam, startedMs, waitsForTerminal, end }: Sitting, dateMs: number): number | undefined {
  const wholeMs = EXAM_MINUTES * 60_000;
  if (waitsForTerminal) return exam && wholeMs;
  return exam && Math.min(wholeMs, Math.max(0, startedMs + wholeMs - (end?.atMs ?? dateMs)));
}

export function isGraded({ results, problem }: SatTask): boolean {
  return results !== undefined || problem !== undefined;
}

/** The exam has ended, and all of its tasks are graded. */
export function isFinished({ end, tasks }: Sitting): boolean {
  return end !== undefined && tasks.every(isGraded);
}

/** Whether saved data is a sitting that this release reads. */
export function isSitting(value: unknown): value is Sitting {
  const { format, seed, startedMs, current, tasks } = (value ?? {}) as Partial<Record<keyof Sitting, unknown>>;
  if (format !== SITTING_FORMAT || ![seed, startedMs].every(Number.isFinite) || !Array.isArray(tasks)) return false;
  const isTask = (task: Partial<SatTask> | null): boolean =>
    [task?.name, task?.file, task?.text].every((text) => typeof text === 'string') && Array.isArray(task?.goals);
  return tasks.every(isTask) && typeof current === 'number' && tasks[current] !== undefined;
}
