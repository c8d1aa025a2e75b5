// Why a kubelet does not run a pod, or does not give it new resources.

export interface Refusal {
  readonly reason: string;
  readonly message: string;
}

export interface PendingResize {
  readonly reason: 'Deferred' | 'Infeasible';
  readonly message: string;
}
