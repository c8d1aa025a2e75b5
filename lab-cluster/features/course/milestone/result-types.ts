// What the check of a milestone reports. Plain data.
import type { Micros } from '../../../base/sim/sim.ts';
import type { Fix } from '../../../manifests/validation/manifest-types.ts';
import type { Film } from '../../../pictures/film/film-types.ts';
import type { BoxAddress } from '../../../pictures/inside/box-types.ts';
import type { FailingInstant } from '../../rehearsal/rehearsal-types.ts';

export interface MilestoneResult {
  readonly hasPassed: boolean;
  /** A file was rejected, so the met requirements were tried without it. They earn no points yet. */
  readonly isPartial?: true | undefined;
  /** Those of earlier milestones first. */
  readonly requirements: readonly RequirementResult[];
  /** Only if a requirement with `figures` has run. `ours` are those of the reference files. */
  readonly figures?: { readonly yours: Figures; readonly ours: Figures | undefined } | undefined;
  /** Sentences. */
  readonly assumptions: readonly string[];
  /** The history of the check's cluster, if a requirement or the film has a moment in it. */
  readonly timeline?: Pick<FailingInstant, 'options' | 'inputs'> | undefined;
  /** Only if the check was filmed, and got some pods running. */
  readonly film?: Film | undefined;
}

export interface RequirementResult {
  readonly title: string;
  /** Its place among the goals of the last task. Undefined for that of an earlier milestone. */
  readonly goal: number | undefined;
  /** The number of the milestone that states it, from 1. */
  readonly milestone: number;
  /** `untried`: another failure has ended the check before. */
  readonly status: 'met' | 'failed' | 'untried';
  /** Sentences about a failure, as plain text. Otherwise empty. */
  readonly text: string;
  readonly moment?: Moment | undefined;
  /** The line that made the cluster refuse a file. `file` is a path in the learner's folder. */
  readonly place?: { readonly file: string; readonly line: number } | undefined;
  /**
   * Set if the failure is a file that couldn't be applied. These are the parts of `text`, for a page that shows them
   * separately.
   */
  readonly rejection?: RejectedFile | undefined;
}

export interface RejectedFile {
  /** The validator's explanation. If it found nothing, the original error. */
  readonly sentence: string;
  /** The error of kubectl or the API server. Empty if `sentence` already says that. */
  readonly original: string;
  /**
   * The editor's quick fix. Its changes refer to the file as it was checked. `lines` are the changed lines afterwards.
   */
  readonly fix?: (Pick<Fix, 'title' | 'changes'> & { readonly lines: readonly string[] }) | undefined;
}

/** Replay the timeline to `timeUs`. The request is the user's order that began at `startUs`, and ended at `endUs`. */
export type Moment =
  | { readonly type: 'request'; readonly timeUs: Micros; readonly startUs: Micros; readonly endUs?: Micros }
  | { readonly type: 'box'; readonly timeUs: Micros; readonly box: BoxAddress };

export interface Figures {
  /** The customers' requests during each requirement that has `figures`. */
  readonly phases: readonly { readonly title: string; readonly served: number; readonly lost: number }[];
  /** What the application's pods request at rest. */
  readonly reserved: { readonly pods: number; readonly milliCpu: number; readonly memoryBytes: number };
}

export interface CheckProgress {
  /** The results so far. Those that are still to come are `untried`. */
  readonly requirements: readonly RequirementResult[];
  /** What happens now, such as the title of a requirement. */
  readonly text: string;
  /** The acts that are recorded so far. */
  readonly film?: Film | undefined;
}
