// The workloads whose pods an action creates, replaces or deletes, as they were at one step. The picture of that
// instant has their pods.

/**
 * An object that owns pods directly: a ReplicaSet, StatefulSet, DaemonSet or Job. A pod without an owner is a set of
 * its own.
 */
export interface PodSet {
  readonly object: string;
  readonly kind: string;
  /** The Deployment or CronJob above it, or the object itself. */
  readonly workload: string;
  readonly presence: 'not created' | 'present' | 'deleted';
  /** Only while its Deployment has another ReplicaSet in the subject. */
  readonly age?: 'old' | 'new';
  /** Its image, or its revision if the other ReplicaSet has the same images. */
  readonly template?: string;
  /** The number of pods that it wanted at the step before, and wants now. */
  readonly wanted?: { readonly before: number; readonly after: number };
  /** Of a Job with a number of completions. */
  readonly completions?: { readonly done: number; readonly needed: number };
}

export interface RolloutSubject {
  readonly kind: 'rollout';
  readonly key: string;
  /** All steps have the same sets, at most three. Of one workload, the oldest comes first. */
  readonly sets: readonly PodSet[];
  /** The action replaces the pods of one template with those of another. */
  readonly replacesPods: boolean;
  /** The most pods that one node has before or after the action, without those of Kubernetes itself. */
  readonly mostOnNode: { readonly own: number; readonly others: number; readonly all: number };
  /** The nodes that have its pods before or after the action. */
  readonly nodes: readonly string[];
}
