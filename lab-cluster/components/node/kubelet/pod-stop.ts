// Stops a pod: SIGTERM, grace period, SIGKILL, then the sandbox. Reports the final status, and removes the object of a
// deleted pod.
// Models pkg/kubelet/kubelet.go SyncTerminatingPod and SyncTerminatedPod.
import type { Decision } from '../../../base/sim/decision.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { Promised } from '../../../base/sim/task.ts';
import { recordDeletion } from '../pod-records.ts';
import type { CriContainer } from '../runtime/cri.ts';
import { isPastDeadline } from './active-deadline.ts';
import { podCleanedUp, podStopped } from './decisions.ts';
import { unprepareClaims } from './device-claims.ts';
import { fieldPathOf, type Kubelet, type PodWorker } from './kubelet-state.ts';
import { MIN_GRACE_MS, runPreStop } from './lifecycle-hooks.ts';
import type { StopFacts } from './pass-facts.ts';
import { takeNotes } from './pass-notes.ts';
import { retryResizes } from './pod-resize.ts';
import { probeReadinessOnly, reportStatus, stopProbes } from './pod-report.ts';
import { deletePod } from './status-manager.ts';
import { releaseClaims } from './volumes-in-use.ts';
import { removeVolumes } from './volumes.ts';
import { recordStop } from '../stopped-pods.ts';

export function* stopPod(kubelet: Kubelet, worker: PodWorker, ctx: Context): Task<Decision> {
  worker.stage = 'stopping';
  if (!worker.ended) recordStop(kubelet.sim, worker.pod);
  worker.retry?.cancel();
  worker.deadline?.timer.cancel();
  probeReadinessOnly(worker);
  if (!worker.ended) reportStatus(kubelet, worker, ctx);
  worker.graceMs = graceMs(worker);
  const running = kubelet.cache.get(worker.uid).containers.filter((container) => container.state === 'running');
  const sidecars = new Set(
    (worker.pod.spec.initContainers ?? []).filter((each) => each.restartPolicy === 'Always').map((each) => each.name),
  );
  // Sidecars end one after another, the last one first, so that each can use those that started before it.
  const turns = [
    running.filter((container) => !sidecars.has(container.name)),
    ...[...sidecars].toReversed().map((name) => running.filter((container) => container.name === name)),
  ];
  yield* stopAll(kubelet, worker, turns, ctx);
  yield* seeEnds(kubelet, worker, ctx);
  for (const sandbox of kubelet.cache.get(worker.uid).sandboxes) {
    if (sandbox.state !== 'ready') continue;
    yield* kubelet.runtime.insist(ctx, 'StopPodSandbox', { sandboxId: sandbox.id });
    kubelet.cache.putSandbox({ ...sandbox, state: 'notready' });
  }
  stopProbes(worker);
  unprepareClaims(kubelet, worker);
  worker.stage = 'stopped';
  const reported = reportStatus(kubelet, worker, ctx, true);
  retryResizes(kubelet, ctx);
  // The cleanup follows after the next relist, which confirms that no container runs.
  kubelet.lifecycle.mark(worker.uid, ctx);
  return podStopped({
    key: worker.key,
    cause: whyStop(kubelet, worker),
    eviction: worker.evicted,
    restartPolicy: worker.pod.spec.restartPolicy ?? 'Always',
    graceMs: worker.graceMs,
    running: running.map(({ name }) => name),
    hasSidecars: running.some(({ name }) => sidecars.has(name)),
    hooks: takeNotes(worker, undefined)?.hooks,
    reported,
  });
}

/**
 * Asks the runtime for the exit codes if its events have not arrived, for example because it has just started again.
 */
function* seeEnds(kubelet: Kubelet, { uid }: PodWorker, ctx: Context): Task<void> {
  if (kubelet.cache.get(uid).containers.every(({ state }) => state === 'exited')) return;
  const listed = yield* kubelet.runtime.call(ctx, 'ListContainers', {});
  for (const container of listed.ok ? listed.value : [])
    if (container.podUid === uid) kubelet.cache.putContainer(container);
}

/** Cleans up after a stopped pod: removes the object of a deleted pod, then the sandbox. */
export function* finishPod(kubelet: Kubelet, worker: PodWorker, ctx: Context): Task<Decision> {
  yield* releaseClaims(ctx, kubelet, worker.uid);
  if (!worker.gone && worker.pod.metadata.deletionTimestamp === undefined) {
    removeVolumes(kubelet.sim.machine, worker.uid);
    return podCleanedUp({ key: worker.key, removed: 'volumes' });
  }
  if (!worker.gone) {
    if (!worker.removed) yield* deletePod(kubelet, worker, ctx);
    worker.removed = true;
    return podCleanedUp({ key: worker.key, removed: 'object' });
  }
  for (const sandbox of kubelet.cache.get(worker.uid).sandboxes) {
    yield* kubelet.runtime.insist(ctx, 'RemovePodSandbox', { sandboxId: sandbox.id });
    kubelet.cache.removeSandbox(sandbox);
  }
  removeVolumes(kubelet.sim.machine, worker.uid);
  kubelet.workers.delete(worker.uid);
  worker.due = undefined;
  recordDeletion(kubelet.sim, worker.uid);
  return podCleanedUp({ key: worker.key, removed: 'sandbox' });
}

/**
 * Passes a shorter grace period to the runtime while the pod is stopping. Simplified: a real kubelet can wait out the
 * first one.
 */
export function shortenGrace(kubelet: Kubelet, worker: PodWorker, ctx: Context): void {
  const shorter = graceMs(worker);
  if (worker.stage !== 'stopping' || shorter >= worker.graceMs) return;
  worker.graceMs = shorter;
  for (const container of kubelet.cache.get(worker.uid).containers) {
    if (container.state === 'running') kubelet.sim.spawn(stopContainer(kubelet, container, shorter, ctx));
  }
}

/**
 * All hooks begin at once. SIGTERM waits for the earlier turns, at most for the grace period. Models
 * terminationOrdering.
 */
function* stopAll(
  kubelet: Kubelet,
  worker: PodWorker,
  turns: readonly (readonly CriContainer[])[],
  ctx: Context,
): Task<void> {
  const left = new Set(turns.flat());
  if (left.size === 0) return;
  const { clock } = kubelet.sim;
  const dueUs = clock.nowUs + worker.graceMs * 1000;
  const done = new Promised<undefined>();
  const waiting = new Map<CriContainer, Promised<undefined>>();
  const presentTurn = (): readonly CriContainer[] => turns.find((turn) => turn.some((each) => left.has(each))) ?? [];
  for (const container of turns.flat()) {
    const fieldPath = fieldPathOf(worker.pod, container.name);
    kubelet.recorder.event(ctx, worker.pod, 'Normal', 'Killing', `Stopping container ${container.name}`, { fieldPath });
    const stop = function* (): Task<void> {
      let leftMs = yield* runPreStop(kubelet, worker, container, worker.graceMs, ctx);
      if (!presentTurn().includes(container)) {
        const turn = new Promised<undefined>();
        waiting.set(container, turn);
        const timer = clock.after(Math.max(0, dueUs - clock.nowUs), ctx.background, () => turn.settle(undefined));
        yield* turn.wait();
        timer.cancel();
        leftMs = Math.max(MIN_GRACE_MS, Math.ceil((dueUs - clock.nowUs) / 1_000_000) * 1000);
      }
      // A client may have shortened the grace period while the hook ran.
      yield* stopContainer(kubelet, container, Math.min(leftMs, worker.graceMs), ctx);
      worker.probes.get(container.id)?.stop();
      left.delete(container);
      for (const next of presentTurn()) waiting.get(next)?.settle(undefined);
      if (left.size === 0) done.settle(undefined);
    };
    kubelet.sim.spawn(stop());
  }
  yield* done.wait();
}

function* stopContainer(kubelet: Kubelet, container: CriContainer, timeoutMs: number, ctx: Context): Task<void> {
  yield* kubelet.runtime.insist(ctx, 'StopContainer', { containerId: container.id, timeoutMs });
}

function graceMs(worker: PodWorker): number {
  if (worker.evicted !== undefined) return worker.evicted.graceMs;
  if (worker.rejected !== undefined) return MIN_GRACE_MS;
  const { deletionGracePeriodSeconds } = worker.pod.metadata;
  const requested = (deletionGracePeriodSeconds ?? worker.pod.spec.terminationGracePeriodSeconds ?? 30) * 1000;
  // A static pod is gone as soon as its manifest is, and still gets its whole grace period.
  return Math.max(worker.gone && !worker.isStatic ? 0 : requested, MIN_GRACE_MS);
}

function whyStop({ sim }: Kubelet, worker: PodWorker): StopFacts['cause'] {
  if (worker.gone) return worker.isStatic ? 'manifest' : 'gone';
  if (worker.evicted !== undefined) return 'evicted';
  if (worker.rejected !== undefined) return 'rejected';
  if (isPastDeadline(worker.pod, worker.reported, sim.clock)) return 'deadline';
  return worker.ended ? 'finished' : 'deleted';
}
