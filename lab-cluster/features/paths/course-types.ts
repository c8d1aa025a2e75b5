// The course's index and what is known of one learner, as plain data. Home computes all that it shows from these.
import type { ExamName } from '../exam/curricula.ts';

export type StepKind = 'lesson' | 'drill' | 'task';

/** A lesson, a drill or a single exam task. */
export interface Step {
  /** Its address: `lesson/dns`, `drill/api-refuses`, `task/canary`. In the workspace: `lesson/workspace/PATH`. */
  readonly id: string;
  /** Its key in the saved progress: `lessons/dns`, `drills/api-refuses`, `exam-tasks/canary`, `workspace/PATH`. */
  readonly recordId: string;
  readonly kind: StepKind;
  readonly title: string;
  readonly summary: string;
  readonly minutes: number;
  readonly taskTitles: readonly string[];
  /** For a milestone: the name of its project. */
  readonly project?: string | undefined;
  /** The folder of the built-in lesson that it continues. */
  readonly continues?: string | undefined;
  /** How many tasks at its end only exam paths require. */
  readonly optionalTasks: number;
  /** For a drill or an exam task: the id of the lesson that teaches it. */
  readonly lesson?: string;
  /** For a drill or an exam task: the title of its domain, in each exam that has it. */
  readonly domains: Readonly<Partial<Record<ExamName, string>>>;
}

export interface Stage {
  readonly title: string;
  /** In a `Path`, the ids of steps. In a `PathFile`, their names. */
  readonly rows: readonly Readonly<Partial<Record<StepKind, string>>>[];
}

/** The fields of a path's file, with the file's name. */
export interface PathFile {
  readonly name: string;
  readonly title: string;
  readonly label?: string | undefined;
  readonly summary?: string | undefined;
  readonly note?: string | undefined;
  readonly exam?: Lowercase<ExamName> | undefined;
  readonly stages: readonly Stage[];
  /** For a path of the workspace: how the `recordId` of the lessons beside it begins. Its names mean those first. */
  readonly beside?: string;
}

export interface Path {
  readonly name: string;
  readonly title: string;
  readonly label: string;
  readonly summary: string;
  readonly note: string;
  readonly exam?: ExamName;
  readonly stages: readonly Stage[];
}

export interface CourseIndex {
  readonly steps: readonly Step[];
  /** A learner follows the first one until they choose another. */
  readonly paths: readonly Path[];
}

export interface Score {
  readonly points: number;
  readonly maxPoints: number;
}

/** What a learner has achieved in one step, over all attempts. */
export interface LessonRecord {
  readonly isFinished: boolean;
  /** The index of the task at which the lesson continues. */
  readonly task: number;
  /** The indexes of the tasks that the learner has done without skipping them. */
  readonly doneTasks: readonly number[];
  /** The best result of a drill. */
  readonly score?: Score;
  /**
   * For a lesson that has got more tasks: how many it required when the learner finished it. Without it, those of its
   * first revision.
   */
  readonly requiredTasks?: number;
  readonly missed?: readonly MissedQuestion[];
}

/** A question that the learner answered wrongly. It has its own texts, so Home asks it without loading the lesson. */
export interface MissedQuestion {
  /** The index of its task. */
  readonly task: number;
  /** The id of the attempt at the lesson that missed it. */
  readonly attempt: string;
  readonly given: string;
  readonly ask: string;
  readonly choices: readonly { readonly text: string; readonly isRight: boolean; readonly why: string }[];
  /** The time of the last answer. */
  readonly atMs: number;
  /** The right answers since the last wrong one. */
  readonly round: number;
}

export interface StepResult extends Score {
  readonly step: string;
  /** Empty for an exam task that could not be graded. It counts nowhere. */
  readonly goals: readonly { readonly title: string; readonly points: number; readonly isMet: boolean }[];
  readonly hints: number;
  readonly usedSolution: boolean;
}

/** One finished lesson, ended drill, checked exam task or whole mock exam. */
export interface Attempt {
  /** Lower-case letters, digits and dashes. */
  readonly id: string;
  /** When it ended, in milliseconds since 1970. */
  readonly atMs: number;
  readonly seed: number;
  readonly exam?: { readonly name: ExamName; readonly percent: number; readonly isPassed: boolean };
  /** One for each task of a mock exam. Otherwise just one. */
  readonly results: readonly StepResult[];
}

export interface Learner {
  /** By the `recordId` of the step. */
  readonly records: Readonly<Record<string, LessonRecord>>;
  /** Oldest first. */
  readonly attempts: readonly Attempt[];
  /** The name of the chosen path. */
  readonly path?: string | undefined;
  /** The step that the learner has left before its end. */
  readonly stopped?: { readonly step: string; readonly task: number } | undefined;
  /** The learner has followed a link to homework, or has handed in before. Only then do the pages offer Hand in. */
  readonly hasClass?: boolean | undefined;
  /** A mock exam that has not ended. */
  readonly runningExam?: ExamName | undefined;
}

/** The learner's time and time zone, as the host reads them from a `Date`. */
export interface Today {
  readonly nowMs: number;
  readonly offsetMinutes: number;
}
