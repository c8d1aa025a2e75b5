// What the review of one exam task or drill finds out, as plain data.
import type { GoalResult } from '../exam/grading/grade-task.ts';

export interface Findings {
  /** As graded again on a copy of the learner's cluster. */
  readonly goals: readonly ReviewedGoal[];
  /** The hint of a drill that fits the learner's mistake. Markdown. */
  readonly hint?: string | undefined;
}

export interface ReviewedGoal extends GoalResult {
  readonly request?: RequestPair | undefined;
}

/** One request, sent in a solved cluster and in a copy of the learner's. Both paths have the same number of stops. */
export interface RequestPair {
  /** The pod or node that sends it. Empty: a client on the internet. */
  readonly client: string;
  readonly host: string;
  readonly path: string;
  readonly wanted: RequestPath;
  readonly yours: RequestPath;
}

export interface RequestPath {
  readonly stops: readonly Stop[];
  /** The workload of the pod to which the request was sent, or empty. */
  readonly server: string;
  /** How many of the stops and the server the request has reached. */
  readonly reached: number;
  /** `404 Not Found`, `Refused`. */
  readonly result: string;
  /** `from the pod`, or empty. */
  readonly source: string;
  /** Why no connection was made, as a sentence, or empty. */
  readonly verdict: string;
}

/** An Ingress, HTTPRoute or Service, with the settings that decide about the request. */
export interface Stop {
  readonly title: string;
  readonly settings: readonly { readonly text: string; readonly differs: boolean }[];
}

/** A change after which a copy of the learner's cluster has met every goal. */
export interface Repair {
  readonly parts: readonly RepairPart[];
  /** Set if the change meets only this many of the missed goals. */
  readonly gainedGoals?: number;
  /** For a change of one field, or of flags. Markdown. */
  readonly sentence?: string | undefined;
  /** The commands with which the wrong values came in. */
  readonly origins: readonly { readonly command: number; readonly text: string }[];
}

export interface RepairPart {
  /** A file or an object. */
  readonly title: string;
  readonly lines: readonly RepairLine[];
  /** The API server has rejected the change, so the object was deleted and created again. */
  readonly isRecreated?: boolean;
}

export interface RepairLine {
  readonly change: 'kept' | 'removed' | 'added' | 'gap' | 'command';
  readonly text: string;
  /** Only in a file. */
  readonly number?: number;
}
