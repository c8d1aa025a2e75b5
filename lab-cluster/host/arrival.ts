// The goal of a move through history, and its outcomes.
import type { Snapshot } from '../cluster/time/snapshots/snapshot.ts';
import type { Cluster, ClusterOptions, Micros } from '../index.ts';

export type Goal = { readonly timeUs: Micros } | { readonly revision: number };

/** A cluster that can replace the running one. */
export interface Arrival {
  readonly cluster: Cluster;
  readonly options: ClusterOptions;
  /** The snapshot from which it has started, if any. */
  readonly snapshot?: Snapshot;
  /** The repetition of the history that led to that snapshot. */
  readonly past?: Pick<Arrival, 'cluster' | 'options'>;
}

/** The user has stopped a replay. */
export class Cancelled extends Error {
  constructor() {
    super('the replay was cancelled; the cluster has not changed');
  }
}
