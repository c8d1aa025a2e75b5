// What the pages Hand in and Teach add to the messages of Home.
import type { ClassRow, GivenFile, GradedGoal } from '../../../lab-cluster/features/hand-in/class/class-types.ts';

export interface HandInSummary {
  readonly title: string;
  /** For a mock exam, its tasks. */
  readonly goals: readonly Pick<GradedGoal, 'title' | 'state'>[];
  /** A sentence. */
  readonly score: string;
  readonly warning?: string | undefined;
  /** The paths of the learner's files that the hand-in holds, sorted. An exam task has only simulated files. */
  readonly files: readonly string[];
}

export interface HandInState {
  /** As in the route. */
  readonly subject: string;
  /** That of the learner's last hand-in. */
  readonly name: string;
  /** Absent if there is nothing to hand in. */
  readonly summary?: HandInSummary;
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
  | { readonly type: 'leaveHandIn' };
