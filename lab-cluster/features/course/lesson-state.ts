// How far a learner is in the running lesson. The worker sends it with the event `lesson` whenever it changes.
import type { SpanId } from '../../base/sim/sim.ts';
import type { Miss } from './check.ts';

export interface LessonState {
  /** The index of the current task. After the last task, the number of tasks. */
  readonly current: number;
  readonly tasks: readonly TaskState[];
  /** The cluster is paused until the learner answers the question of the current task. */
  readonly waitsForAnswer: boolean;
  /** The learner has destroyed what the current task needs. */
  readonly loss?: { readonly text: string; readonly canUndo: boolean };
}

export interface TaskState {
  readonly status: 'ahead' | 'current' | 'done' | 'skipped';
  readonly goals: readonly GoalState[];
  /** The indexes of the hints that fit now. Those for the learner's mistake come first. */
  readonly hints: readonly number[];
  /** The index of the learner's choice. */
  readonly answer: number | undefined;
  /** What the question's script printed after the answer. */
  readonly outcome: string;
  /** For a finished task: the steps that led to its result, oldest first. */
  readonly trace: readonly TraceStep[];
}

export interface GoalState {
  readonly isMet: boolean;
  /** What the cluster has instead, in one sentence. Empty if the goal is met. */
  readonly found: string;
  readonly miss?: Miss;
  /** The goal asks for something that must always hold, and it did not. Only an undo or a reset can meet it. */
  readonly isLost: boolean;
  /** The learner has written a status, and `found` says so. */
  readonly isDoubted?: true;
}

export interface TraceStep {
  readonly text: string;
  readonly span: SpanId;
}

/** What a script did on a copy of the cluster. */
export interface WhatIf {
  readonly output: string;
  /** `object`: `plural/namespace/name`. `state`: a few words about it afterwards. */
  readonly changes: readonly {
    readonly object: string;
    readonly change: 'created' | 'changed' | 'deleted';
    readonly state: string;
  }[];
  /** The goals of the current task in the copy. */
  readonly goals: readonly GoalState[];
}
