// The messages between the page of mock exams and the extension. While an exam runs, the page gets no title, goal or
// solution.
import type { Step } from '../../lab-cluster/features/paths/course-types.ts';
import type { ExamName, ExamScore, GoalResult } from '../../lab-cluster/index.ts';
import type { MissingTerminal } from '../lesson/protocol.ts';

export interface IntroPage {
  readonly kind: 'intro';
  readonly exam: ExamName;
  readonly title: string;
  /** A proposal, which the candidate may replace. */
  readonly seed: number;
  /** Such as `Kubernetes 1.36`. */
  readonly release: string;
  readonly maxSeed: number;
  readonly minutes: number;
  readonly passPercent: number;
  readonly domains: readonly { readonly title: string; readonly weight: number }[];
  readonly bestPercent: number | undefined;
  /** The exam whose review is saved. A new one replaces it. */
  readonly last: { readonly exam: ExamName; readonly percent: number } | undefined;
}

export interface TaskPage {
  readonly kind: 'task';
  readonly exam: ExamName;
  readonly seed: number;
  /** The time on the clock when this message was sent. */
  readonly leftMs: number;
  /** The clock has not started yet, and `text` is empty. */
  readonly waitsForTerminal?: true;
  readonly minutes: number;
  readonly tasks: readonly { readonly isFlagged: boolean; readonly isSeen: boolean; readonly weight: number }[];
  readonly current: number;
  /** Markdown. */
  readonly text: string;
  /** The minor version with which the task's cluster starts. */
  readonly kubernetes?: string;
  /** The cluster of the current task is not there yet. */
  readonly isBusy: boolean;
  readonly notice: string;
  readonly missingTerminal?: MissingTerminal | undefined;
}

export interface GradedTask {
  readonly name: string;
  readonly title: string;
  readonly kubernetes?: string;
  readonly domain: string;
  readonly weight: number;
  readonly minutes: number;
  readonly spentMs: number;
  readonly isSeen: boolean;
  readonly isFlagged: boolean;
  readonly text: string;
  readonly goals: readonly { readonly title: string; readonly points: number }[];
  /** Undefined until the task is graded. */
  readonly results: readonly GoalResult[] | undefined;
  readonly points: number;
  readonly maxPoints: number;
  readonly problem: string | undefined;
  readonly solution: string;
  readonly explanation: string;
  readonly lesson: { readonly id: string; readonly title: string } | undefined;
}

export interface ReviewPage {
  readonly kind: 'review';
  readonly hasClass?: boolean | undefined;
  /** The id under which Home remembers the exam. */
  readonly attempt?: string;
  readonly exam: ExamName;
  readonly seed: number;
  readonly score: ExamScore;
  readonly passPercent: number;
  readonly usedMs: number;
  readonly isTimeUp: boolean;
  readonly tasks: readonly GradedTask[];
}

export interface PracticePage {
  readonly kind: 'practice';
  readonly hasClass?: boolean | undefined;
  /** The id under which Home remembers its checks. */
  readonly attempt?: string;
  /** What follows it on the learner's path. */
  readonly next?: Step | undefined;
  readonly seed: number;
  readonly task: GradedTask;
  readonly hasReview: boolean;
  readonly isBusy: boolean;
  readonly notice: string;
  readonly missingTerminal?: MissingTerminal | undefined;
}

export type ExamPage =
  | IntroPage
  | TaskPage
  | ReviewPage
  | PracticePage
  | { readonly kind: 'starting' }
  | { readonly kind: 'grading'; readonly graded: number; readonly total: number }
  /** No cluster runs for the exam or the task. */
  | { readonly kind: 'stopped'; readonly problem: string };

/**
 * With `toTerminal`, the keyboard goes to the terminal afterwards. That is for clicks, and would confuse a user of the
 * keyboard.
 */
export type FromExamPage =
  | { readonly type: 'intro'; readonly exam: ExamName }
  | { readonly type: 'start'; readonly exam: ExamName; readonly seed: number }
  | { readonly type: 'show'; readonly task: number; readonly toTerminal: boolean }
  | { readonly type: 'flag'; readonly task: number; readonly isFlagged: boolean }
  | { readonly type: 'copy'; readonly text: string; readonly toTerminal: boolean }
  /** Without `seed`, the task gets new values. */
  | { readonly type: 'practise'; readonly name: string; readonly seed?: number }
  /** Opens a step, or a page of Home. */
  | { readonly type: 'go'; readonly route: string }
  /** The learner has opened the solution. */
  | { readonly type: 'opened' }
  | { readonly type: 'lesson'; readonly id: string }
  | { readonly type: 'ready' | 'end' | 'check' | 'review' | 'continue' | 'openTerminal' | 'leave' };
