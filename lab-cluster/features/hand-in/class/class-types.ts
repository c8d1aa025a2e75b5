// The graded hand-ins of a class, as plain data.

/** For a mock exam, percent. A drill loses one point for each hint. */
export interface Score {
  readonly points: number;
  readonly maxPoints: number;
}

export interface GradedGoal {
  readonly title: string;
  readonly points: number;
  readonly earned: number;
  /**
   * `claimed`: the file says that the learner reached it, and the replay can neither confirm nor refute that. It earns
   * nothing.
   */
  readonly state: 'reached' | 'claimed' | 'missed' | 'not tried';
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
  /** Only if its goals are those of an earlier revision. */
  readonly revision?: string;
  /** The hint for the state in which the learner left the task. Markdown. */
  readonly hint?: string | undefined;
  /** Where the hand-in has that state. Absent if the learner did not try the task. */
  readonly place?: { readonly part: number; readonly run?: number | undefined };
}

/** Its points are the verified ones. With `claim`, they are not the learner's mark. */
export interface Grade extends Score {
  readonly title: string;
  /** Such as `Kubernetes 1.34`. */
  readonly kubernetes: readonly string[];
  /** Only those with goals. */
  readonly tasks: readonly TaskGrade[];
  /** The learner's score, if the replay can neither confirm nor refute it. */
  readonly claim?: Score;
  /** The replay had the learner's history and revision. */
  readonly isExact: boolean;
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
  /** Another learner has sent the same attempt. */
  readonly isShared?: true;
  readonly grade?: Grade | undefined;
  readonly problem?: string;
}

export type GivenFile = { readonly file: string } & ({ readonly text: string } | { readonly problem: string });
