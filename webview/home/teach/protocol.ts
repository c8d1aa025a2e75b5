// What the pages Hand in and Teach add to the messages of Home.
import type { ClassRow, GivenFile, GradedGoal } from '../../../lab-cluster/features/hand-in/class/class-types.ts';

export interface HandInSummary {
  readonly title: string;
  /** For a mock exam, its tasks. */
  readonly goals: readonly Pick<GradedGoal, 'title' | 'state'>[];
  /** A sentence. */
  readonly score: string;
  readonly warning?: string | undefined;
  /** An exam task has only simulated files. */
  readonly files?: HeldFiles;
}

/** The learner's files in a hand-in, as sorted paths. */
export interface HeldFiles {
  readonly paths: readonly string[];
  /** Those of `paths` that are hidden. */
  readonly hidden: readonly string[];
  /** The hidden files in the images that the learner has sent to the cluster, by their paths there. */
  readonly inImages: readonly string[];
  /** The hidden files that nothing reads. */
  readonly leftOut: readonly string[];
}

/** The learner has done these tasks, but their work isn't on this computer. */
export interface TasksToRepeat {
  readonly title: string;
  readonly reason: string;
  readonly button: string;
  /** The index of the first one. */
  readonly task: number;
}

export interface HandInState {
  /** As in the route. */
  readonly subject: string;
  /** That of the learner's last hand-in. */
  readonly name: string;
  /** Absent if there is nothing to hand in. */
  readonly summary?: HandInSummary | undefined;
  readonly repeat?: TasksToRepeat | undefined;
  /** The label of the way back to a running lesson. */
  readonly back?: string | undefined;
  readonly savedAs?: string | undefined;
  readonly problem?: string;
}

export interface ClassState {
  readonly rows: readonly ClassRow[];
  readonly isExample?: true;
  /** The number of rows at the end, while the learners of the example arrive one by one. */
  readonly expectedRows?: number;
  /** The homework link that was copied last. */
  readonly link?: string;
}

export type ClassAction = { readonly type: 'teach' } & (
  | { readonly action: 'add'; readonly given: GivenFile }
  /** `isFirst`: of the archives that were dropped together, which share the limits. */
  | { readonly action: 'unpack'; readonly file: string; readonly packed: Uint8Array; readonly isFirst: boolean }
  | { readonly action: 'clear' | 'example' }
  /** Without `step`, the teacher chooses one. */
  | { readonly action: 'copyLink'; readonly step?: string; readonly address: string | undefined }
  | { readonly action: 'saveCsv'; readonly step: string }
  | { readonly action: 'openCluster'; readonly row: number; readonly task?: string | undefined }
);

export type FromHomework =
  | { readonly type: 'hasClass'; readonly hasClass: boolean }
  | ClassAction
  | { readonly type: 'saveHandIn'; readonly name: string }
  | { readonly type: 'repeatTasks'; readonly task: number }
  | { readonly type: 'leaveHandIn' };
