// Two runs of a cluster, without and with a change. Plain data.
import type { Phrase } from '../../flow-terms.ts';
import type { Lanes, Tone } from '../lane-types.ts';
import type { ChangedField } from './change-types.ts';

export type WhatIfState =
  | WhatIfRefusal
  /** `share` goes from 0 to 1 in each stage. */
  | { readonly stage: 'running'; readonly share: number }
  /**
   * `checking`: both runs are there, and the changed one is still watched. `confirming`: they have a verdict, and
   * further seeds still run.
   */
  | { readonly stage: 'checking' | 'confirming' | 'done'; readonly share: number; readonly comparison: RunComparison };

/** The point in the cluster's history at which a What if began. From the same point, it gives the same result. */
export interface WhatIfStart {
  readonly eventCount: number;
  readonly atUs: number;
  /** How many inputs the cluster had taken. */
  readonly inputs: number;
}

export interface WhatIfRefusal {
  readonly stage: 'refused';
  readonly reason: string;
  /** The change may be sound, but no copy can try it. Otherwise it is invalid. */
  readonly isUndecided?: true;
}

/**
 * `trade`: nothing fails more or less often, but something else gains. `chance`: other seeds do not confirm the
 * difference. `failing`: both runs end unhealthy. `open`: the changed run has left something untested.
 */
export type WhatIfOutcome = 'unchecked' | 'better' | 'worse' | 'trade' | 'same' | 'chance' | 'failing' | 'open';

export interface EditedField {
  /** `plural/namespace/name` */
  readonly object: string;
  /** Empty for a new object. */
  readonly path: ChangedField['path'];
  readonly name: string;
  readonly before: string;
  readonly after: string;
}

export interface ShownProblem {
  /** `plural/namespace/name` */
  readonly object: string;
  /** The judge's name for it, or that of a warning sign, such as `memory-grows`. */
  readonly cause: string;
  readonly text: string;
  /** A sentence, or empty. */
  readonly advice: string;
}

export interface RunComparison extends ComparisonWords {
  /** `replay`: a past incident runs again. `edit`: the present cluster gets an edit. */
  readonly kind: 'replay' | 'edit';
  /** `passed`: the changed run ends healthy, nothing got worse, and no question is open. */
  readonly result: 'passed' | 'failed' | 'not-judged';
  /** Of the changed run. */
  readonly ending: 'healthy' | 'assumed' | 'failing' | 'unknown';
  /** How long the changed run went on, which can be longer than the lanes show. */
  readonly testedSeconds: number;
  /** What fails less and what fails more, as sentences without an end. */
  readonly better: readonly string[];
  readonly worse: readonly string[];
  /** What still fails in the changed run, or has not been tested. */
  readonly problems: readonly ShownProblem[];
  /** Why a healthy end doesn't prove the edit, as sentences. */
  readonly questions: readonly string[];
  readonly fields: readonly EditedField[];
  /** The name of the first field. The runs have its values. */
  readonly field: string;
  /** What the editor can write to the user's file. Empty if the file has it already. */
  readonly changes: readonly ChangedField[];
  /** Their lanes have the same scale. */
  readonly runs: readonly [ShownRun, ShownRun];
  /** What was added, assumed or left out, as sentences. */
  readonly notes: readonly string[];
  /** Below the headline: the shortest form of `notes`. */
  readonly caption: string;
}

export interface ComparisonWords {
  readonly outcome: WhatIfOutcome;
  /** Green only for a confirmed gain that rests on no assumption. */
  readonly tone: 'good' | 'bad' | 'assumed' | 'plain';
  readonly headline: readonly { readonly text: string; readonly tone?: Tone | undefined }[];
  readonly sentence: Phrase;
  readonly price: string;
  /** The card shows these rows in place of `price`. `marked` follows the text. */
  readonly evidence?: readonly { readonly title: string; readonly text: string; readonly marked?: string }[];
  /** Each measure, with its values for all seeds. */
  readonly table: readonly { readonly name: string; readonly before: string; readonly after: string }[];
}

export interface ShownRun {
  readonly value: string;
  /** `rollout 20 s`, or empty. */
  readonly summary: string;
  readonly lanes: Lanes;
}
