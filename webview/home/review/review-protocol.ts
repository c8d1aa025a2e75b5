// What the host adds to an attempt for its review. Points and goal titles come from the attempt itself, which is kept
// much longer.
import type { ExamScore, Repair, ReviewedGoal, TimedCommand } from '../../../lab-cluster/index.ts';

export interface ReviewState {
  readonly attempt: string;
  /** The index of the result. Absent for the overview of an exam. */
  readonly index?: number | undefined;
  readonly exam?: ExamDetails | undefined;
  readonly task?: TaskDetails | undefined;
  /** What the host is still computing. */
  readonly pending?: 'findings' | 'repair' | undefined;
  /** Why a part is missing, as sentences. */
  readonly note?: string | undefined;
}

export interface ExamDetails {
  readonly domains: ExamScore['domains'];
  readonly usedMs: number;
  readonly isTimeUp: boolean;
  readonly tasks: readonly {
    readonly title: string;
    readonly domain: string;
    readonly weight: number;
    readonly minutes: number;
    readonly spentMs: number;
    readonly isSeen: boolean;
    readonly isFlagged: boolean;
  }[];
}

export interface TaskDetails {
  /** Such as `1.34`. */
  readonly kubernetes: string;
  /** Markdown, like `explanation` and `hint`. */
  readonly text: string;
  readonly explanation: string;
  readonly hint?: string | undefined;
  readonly solution: string;
  readonly goals: readonly ReviewedGoal[];
  /** Absent without a record of the work. The cluster cannot be opened then. */
  readonly commands?: readonly TimedCommand[] | undefined;
  readonly repair?: Repair | undefined;
  readonly docs?: { readonly title: string; readonly url: string } | undefined;
}

/** About the task that the review shows. `cluster` opens it at its end, or after `command`. */
export interface ReviewMessage {
  readonly type: 'review';
  readonly action: 'again' | 'same' | 'cluster';
  readonly command?: number;
}

/** The result that an address names. Undefined for the overview of an exam. */
export function resultIndex(
  { exam, results }: { readonly exam?: unknown; readonly results: readonly unknown[] },
  task: string | undefined,
): number | undefined {
  if (exam === undefined) return 0;
  return results[Number(task) - 1] === undefined ? undefined : Number(task) - 1;
}
