// The graded hand-ins of a class, as plain data.

export interface GradedGoal {
  readonly title: string;
  readonly points: number;
  readonly earned: number;
  readonly state: 'reached' | 'missed' | 'not tried';
  /** For a missed goal: one sentence, and the value that the learner had. */
  readonly found?: string;
  readonly actual?: string;
}

export interface TaskGrade {
  /** The number of a lesson's task, or the name of an exam task. */
  readonly key: string;
  readonly title: string;
  /** Its goals are shown, and are not in the total. */
  readonly isOptional: boolean;
  readonly goals: readonly GradedGoal[];
  /** The hint for the state in which the learner left the task. Markdown. */
  readonly hint?: string | undefined;
  /** Where the hand-in has that state. Absent if the learner did not try the task. */
  readonly place?: { readonly part: number; readonly run?: number | undefined };
}

export interface Grade {
  readonly title: string;
  /** Such as `Kubernetes 1.34`. */
  readonly kubernetes: readonly string[];
  /** Only those with goals. */
  readonly tasks: readonly TaskGrade[];
  /** For a mock exam, percent. A drill loses one point for each hint. */
  readonly points: number;
  readonly maxPoints: number;
  readonly notes: readonly string[];
}

/** One file. It waits to be graded while it has neither `grade` nor `problem`. */
export interface ClassRow {
  readonly id: number;
  readonly file: string;
  /** The learner's name, or that of a file that cannot be read. */
  readonly name: string;
  readonly step?: string;
  readonly hints?: number;
  readonly grade?: Grade | undefined;
  readonly problem?: string;
}

export type GivenFile = { readonly file: string } & ({ readonly text: string } | { readonly problem: string });
