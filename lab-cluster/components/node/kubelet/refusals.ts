// Why a kubelet does not run a pod, or does not give it new resources.
import type { Pod } from '../../../api/core/pod/types.ts';

export interface Refusal {
  readonly reason: string;
  readonly message: string;
}

export interface PendingResize {
  readonly reason: 'Deferred' | 'Infeasible';
  readonly message: string;
}

export interface Eviction {
  readonly message: string;
  /** What the node lacks. Undefined if the pod has exceeded a storage limit of its own. */
  readonly resource: 'memory' | 'ephemeral-storage' | 'pids' | undefined;
  readonly graceMs: number;
}

/** A resize that the node has accepted, but has not carried out yet. */
export interface ResizeInProgress {
  /** The pod with the resources that its containers had before. */
  readonly from: Pod;
  /** Why the last attempt has changed nothing. */
  readonly error?: string;
}
