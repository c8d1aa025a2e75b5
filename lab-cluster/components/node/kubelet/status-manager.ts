// Sends pod statuses to the API server, one patch at a time for each pod and always the newest. Removes the objects of
// deleted pods.
// Models pkg/kubelet/status/status_manager.go.
import { pods } from '../../../api/core/pod/kind.ts';
import { podCondition } from '../../../api/core/pod/readiness.ts';
import type { Pod, PodStatus } from '../../../api/core/pod/types.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { sleep } from '../../../base/sim/task.ts';
import { type Kubelet, mustStop, type PodWorker } from './kubelet-state.ts';
import { statusPatch } from './status-patch.ts';

const RETRY_MS = 1_000;
const COMPARE_EVERY_US = 10_000_000;
/** After this many consecutive failures, retries run in the background. */
const URGENT_FAILURES = 10;
/**
 * While etcd has no quorum, each attempt takes seconds. After this many, the attempts themselves are background work.
 */
const URGENT_TIMEOUTS = 2;

/**
 * Sets the status that the API server should have. `patch` is the change from its present status, if the caller has
 * computed it.
 */
export function setPodStatus(
  kubelet: Kubelet,
  worker: PodWorker,
  status: PodStatus,
  ctx: Context,
  patch?: object,
): void {
  if (worker.gone || (worker.isStatic && worker.mirrorUid === undefined)) return;
  worker.wanted = status;
  worker.wantedCtx = ctx;
  if (worker.sending) return;
  worker.sending = true;
  kubelet.sim.spawn(sendStatus(kubelet, worker, patch && { from: worker.reported, to: status, patch }));
}

/**
 * Records the status of a pod from the watch. A watch goes back only after a restore of etcd, and the pod then needs
 * its status again.
 */
export function recordWatched(kubelet: Kubelet, worker: PodWorker, pod: Pod, ctx: Context): void {
  const version = Number(pod.metadata.resourceVersion);
  const isRestored = version < worker.watchedVersion;
  worker.watchedVersion = version;
  if (isRestored) worker.reportedVersion = 0;
  recordReported(kubelet, worker, pod, ctx);
  if (isRestored) kubelet.sync(worker, ctx);
}

/** Records the status that the API server has, unless a newer version is known. */
function recordReported(kubelet: Kubelet, worker: PodWorker, pod: Pod, ctx: Context): void {
  const version = Number(pod.metadata.resourceVersion);
  if (version <= worker.reportedVersion) return;
  worker.reported = pod.status;
  worker.reportedVersion = version;
  // etcd may have committed a patch that timed out. Later patches did not know of it.
  if (hasWrongReadiness(pod) || worker.sendFailures > 0) correctReadiness(kubelet, worker, ctx);
}

/**
 * Another client has set the condition of a readiness gate, or the node lifecycle controller has marked the pod as not
 * ready.
 */
function hasWrongReadiness(pod: Pod): boolean {
  const isTrue = (type: string): boolean => podCondition(pod, type)?.status === 'True';
  return (
    isTrue('Ready') !==
    (isTrue('ContainersReady') && (pod.spec.readinessGates ?? []).every((gate) => isTrue(gate.conditionType)))
  );
}

/**
 * A pod with readiness gates gets a pass at once (HandlePodReconcile), any other with the next periodic comparison
 * (needsReconcile).
 */
function correctReadiness(kubelet: Kubelet, worker: PodWorker, ctx: Context): void {
  const { clock } = kubelet.sim;
  const hasGates = (worker.pod.spec.readinessGates ?? []).length > 0;
  clock.after(hasGates ? 0 : COMPARE_EVERY_US - (clock.nowUs % COMPARE_EVERY_US), ctx.background, () => {
    if (!worker.gone && !mustStop(worker)) kubelet.sync(worker, ctx);
  });
}

/** A patch that the caller has computed. */
interface Change {
  readonly from: PodStatus;
  readonly to: PodStatus;
  readonly patch: object;
}

/** A newer status can be wanted before this task begins. Then it follows `first`. */
function* sendStatus(kubelet: Kubelet, worker: PodWorker, first: Change | undefined): Task<void> {
  let ready = first;
  let timeouts = 0;
  while (worker.wanted !== undefined && !worker.gone) {
    const known = ready?.from === worker.reported ? ready : undefined;
    const status = known?.to ?? worker.wanted;
    const patch = known?.patch ?? statusPatch(worker.mirrorUid ?? worker.uid, worker.reported, status);
    ready = undefined;
    if (patch !== undefined) {
      const ctx = timeouts < URGENT_TIMEOUTS ? worker.wantedCtx : { span: worker.wantedCtx.span, background: true };
      const outcome = yield* sendPatch(kubelet, worker, patch, ctx);
      if (outcome === 'timedOut') timeouts++;
      if (outcome !== 'done') continue;
      timeouts = 0;
    }
    if (worker.wanted === status) worker.wanted = undefined;
  }
  worker.sending = false;
}

/** Unless it is `done`, the caller must retry. */
function* sendPatch(
  kubelet: Kubelet,
  worker: PodWorker,
  patch: object,
  ctx: Context,
): Task<'done' | 'failed' | 'timedOut'> {
  const { name, namespace } = worker.pod.metadata;
  const result = yield* kubelet.client.patch(ctx, pods, namespace, name, patch, 'strategic', 'status');
  if (result.ok) {
    recordReported(kubelet, worker, result.value, worker.wantedCtx);
    worker.sendFailures = 0;
    return 'done';
  }
  const { reason, code } = result.status;
  // The pod is gone, another pod has its name, or the status is invalid. A retry would fail too.
  if (reason === 'NotFound' || reason === 'Conflict' || reason === 'Invalid') return 'done';
  worker.sendFailures += 1;
  const background = ctx.background || worker.sendFailures > URGENT_FAILURES;
  yield* sleep(kubelet.sim, code === 0 ? RETRY_MS : RETRY_MS * 2, background);
  return code === 500 || code === 504 ? 'timedOut' : 'failed';
}

/** Removes the object of a stopped pod after its final status has been sent. */
export function* deletePod(kubelet: Kubelet, worker: PodWorker, ctx: Context): Task<void> {
  const { name, namespace, uid, deletionGracePeriodSeconds, finalizers = [] } = worker.pod.metadata;
  // Without a grace period, the API server is about to remove the object itself.
  if (deletionGracePeriodSeconds === 0 && finalizers.length === 0) yield* sleep(kubelet.sim, RETRY_MS);
  for (let failures = 0; !worker.gone; failures += 1) {
    if (!worker.sending) {
      const result = yield* kubelet.client.delete(ctx, pods, namespace, name, {
        gracePeriodSeconds: 0,
        preconditions: { uid },
      });
      if (result.ok || result.status.reason === 'NotFound' || result.status.reason === 'Conflict') return;
    }
    yield* sleep(kubelet.sim, worker.sending ? 10 : RETRY_MS, failures > URGENT_FAILURES * 10);
  }
}
