// What a feature tells `Activities.go` about the place that the user wants to go to.
import type { Question } from '../notifications.ts';
import type { Activity } from './activity.ts';

/**
 * `start` makes a new cluster, and `resume` continues a saved one. `stop` and `reset` are the commands Stop Cluster and
 * Reset Cluster, which don't ask about the running cluster, and leave the editors as they are.
 */
export type Mode = 'start' | 'resume' | 'stop' | 'reset';

export interface Move {
  readonly from: Activity;
  readonly to: Activity;
  readonly mode: Mode;
  /** The link that the user leaves can be continued later. Otherwise its visit ends. */
  readonly linkWaits?: boolean | undefined;
  /** The page of the activity that ends stays open, as that of an exam does for its score. */
  readonly keepsPage?: boolean | undefined;
}

export interface Destination extends Omit<Move, 'from'> {
  /** The running cluster serves the new activity, too. */
  readonly keepsCluster?: boolean;
  /** Asks what only this feature can ask, after the usual questions. False means Cancel. */
  confirm?(): Promise<boolean>;
  /** Runs when the user has agreed, while the earlier cluster is still there. Undefined gives up the move. */
  prepare?(): Steps | undefined | Promise<Steps | undefined>;
}

/** These run during the move's turn, so they must not wait for another turn. */
export interface Steps {
  /** The activity, with what `prepare` has found out about it. */
  readonly to?: Activity;
  /**
   * Starts the cluster, and resolves to false if it didn't start. It must not call `ensureCluster`, which waits for it.
   * By default, the cluster on the activity's shelf starts.
   */
  start?(signal: AbortSignal): Promise<boolean>;
  /** Shows the activity. It is called at once, so that the editors can move while the cluster starts. */
  arrange?(started: Promise<boolean>): Promise<unknown>;
  /** Where to go if the cluster doesn't start. By default, the window is left without one. */
  fallback?(): Promise<Destination | undefined>;
}

/** It is called when its turn has come, so it sees what the earlier clicks have done. Undefined means to stay. */
export type FindDestination = (from: Activity) => Destination | undefined | Promise<Destination | undefined>;

export type Outcome = 'arrived' | 'stayed' | 'failed' | 'superseded';

export type Confirm = (question: Question) => Promise<boolean>;
