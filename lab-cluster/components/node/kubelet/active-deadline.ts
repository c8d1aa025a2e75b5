// Ends pods that have run longer than `activeDeadlineSeconds` allows. Models pkg/kubelet/active_deadline.go.
import type { Pod, PodStatus } from '../../../api/core/pod/types.ts';
import type { Context, Micros, Now } from '../../../base/sim/sim.ts';
import type { Kubelet, PodWorker } from './kubelet-state.ts';

export const deadlineExceeded = {
  reason: 'DeadlineExceeded',
  message: 'Pod was active on the node longer than the specified deadline',
} as const;

/** Start times have whole seconds, and kubelets look for late pods once a second. */
const PRECISION_US = 1_000_000;
/** A user waits for a deadline that is nearer than this. */
const AWAITED_US = 60_000_000;

/** Undefined if the pod has no deadline, or has not started. */
function deadlineOf(
  { spec: { activeDeadlineSeconds } }: Pod,
  { startTime }: PodStatus,
  { calendar }: Now,
): Micros | undefined {
  if (activeDeadlineSeconds === undefined || startTime === undefined) return undefined;
  return calendar.instantOf(startTime) + activeDeadlineSeconds * 1_000_000 + PRECISION_US;
}

export function isPastDeadline(pod: Pod, status: PodStatus, now: Now): boolean {
  const deadlineUs = deadlineOf(pod, status, now);
  return deadlineUs !== undefined && now.nowUs >= deadlineUs;
}

/** Requests a pass when the deadline is reached. The pod's deadline may have changed since the last call. */
export function watchDeadline(kubelet: Kubelet, worker: PodWorker, ctx: Context): void {
  const { clock } = kubelet.sim;
  const atUs = deadlineOf(worker.pod, worker.wanted ?? worker.reported, clock);
  if (atUs === worker.deadline?.atUs) return;
  worker.deadline?.timer.cancel();
  if (atUs === undefined) return void (worker.deadline = undefined);
  const inUs = Math.max(0, atUs - clock.nowUs);
  const timer = clock.after(inUs, ctx.background || inUs > AWAITED_US, () => kubelet.sync(worker, ctx));
  worker.deadline = { atUs, timer };
}
