// Why a kubelet does not run a pod, or does not give it new resources.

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
