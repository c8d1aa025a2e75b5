// What the two kinds of What if have in common: each makes pairs of runs, without and with a change, which the
// experiment compares.
import type { Micros } from '../../base/sim/sim.ts';
import type { TimeWindow } from '../../explain/boxes/workload/workload-source.ts';
import type { ChangedField } from '../../pictures/inside/what-if/change-types.ts';
import type { EditedField, WhatIfRefusal } from '../../pictures/inside/what-if/what-if-types.ts';
import type { ResultNote } from './result/notes.ts';
import type { RunProblem } from './result/problems.ts';
import type { ChangeFacts } from './result/shared-words.ts';
import type { Member } from './run/census.ts';
import type { CopyRun, Steps } from './run/copy-run.ts';
import type { LaneSubject } from './subject.ts';

export interface Scenario {
  /** How far the pair that is being made has come, from 0 to 1. */
  readonly share: number;
  /**
   * Each `variant` above 0 draws other random numbers. `calm` is an earlier unchanged run in which nothing happened. An
   * edit uses it again, because it would be the same with any seed.
   */
  runPair(variant: number, calm?: CopyRun): Steps<RunPair | WhatIfRefusal>;
}

export interface RunPair {
  readonly runs: readonly [before: FinishedRun, after: FinishedRun];
  /** The time in which the runs are compared. Both stand at its end, or shortly after it. */
  readonly window: TimeWindow;
  readonly tried: TriedChange;
  /** Undefined if the change concerns no pods. */
  readonly subject: LaneSubject | undefined;
  /** The keys of the objects that must be healthy at the end. */
  readonly judged: readonly string[];
  readonly notes: readonly ResultNote[];
  /** Only for an edit that was made in the present. */
  readonly edit?: {
    readonly atUs: Micros;
    /** The judged objects that have a problem in the user's cluster. */
    readonly troubled: readonly string[];
    /** Runs a third copy, whose pods are replaced without the edit. Undefined if that would explain no loss. */
    runPlainRollout(): Steps<CopyRun | undefined>;
    /** Returns whether the changed run has reached a parked application. The pair must then run again, with its pods. */
    unparkDisturbed(): boolean;
    /**
     * Restarts the pods of the changed run that have not read an edited ConfigMap or Secret, and adds a note about it.
     */
    restartStalePods(): Steps;
    /** What the edit leaves open even if the changed run ends healthy, as sentences. */
    questions(): readonly string[];
    /** What the runs have left untested so far. `before` are the problems of the unchanged run. */
    doubts(before: readonly RunProblem[]): readonly RunProblem[];
  };
}

export interface FinishedRun {
  readonly run: CopyRun;
  /** The pod that stands for the subject, if that is a pod. */
  readonly pod: Member | undefined;
}

export interface TriedChange {
  /** The first one stands above the runs. */
  readonly fields: readonly EditedField[];
  /** What the user's file does not have yet. */
  readonly changes: readonly ChangedField[];
  readonly facts: ChangeFacts;
}
