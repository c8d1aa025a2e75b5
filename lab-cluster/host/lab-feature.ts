// What a feature of the lab can take part in. A feature is a class in `feature-registry.ts`, and has only the hooks
// that it needs.
import type { Cluster, ClusterOptions, SavedState } from '../index.ts';
import type { LabMessage, LabState } from './lab-messages.ts';
import type { Saver } from './saver.ts';

export interface Start {
  /** Whether a lesson will make its starting state in the cluster. */
  readonly isLesson: boolean;
  /** The saved state that the cluster continues. */
  readonly resume: SavedState | undefined;
  /** Whether the cluster has started elsewhere, as that of an exam task has. */
  readonly isAdopted?: true;
}

export interface LabFeature {
  /** A cluster will start that has nothing to do with the present one. */
  beforeStart?(start: Start): void;
  /** The options that the feature gives to a cluster that starts. */
  clusterOptions?(): ClusterOptions;
  /** A cluster from another point of history will replace the present one. */
  beforeReplace?(cluster: Cluster, options: ClusterOptions): void;
  /** The present cluster is left or has failed, so nothing that waits for it gets an answer. */
  onEnd?(): void;
  /** Called with each cluster before it runs, after a start and after a replacement. */
  onCluster?(cluster: Cluster, options: ClusterOptions): void;
  afterReplace?(cluster: Cluster): void;
  /** Whether the start goes on, although all components are up. */
  delaysBoot?(cluster: Cluster): boolean;
  afterBoot?(cluster: Cluster): void;
  /** Called after each event, so it must be fast. Returns true if the cluster must pause now. */
  afterEvent?(): boolean;
  /** Called after each slice and request. */
  afterChange?(cluster: Cluster): void;
  /** Whether the cluster waits for an answer from outside, which comes in real time. */
  awaitsReply?(): boolean;
  /** Called with each message that the lab has sent. */
  onMessage?(message: LabMessage): void;
  /** The fields that the feature adds to the state of the lab. */
  stateFields?(): Partial<LabState>;
  /** Answers to writes wait for it. */
  readonly saver?: Saver | undefined;
}
