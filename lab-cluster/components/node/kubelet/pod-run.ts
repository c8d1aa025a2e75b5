// One pass of the kubelet over a pod that should run. It reports the pod's status, mounts its volumes, creates its
// sandbox, and starts or kills containers. Each pass compares the pod's spec with what the runtime has, so after a
// failure it is enough to run another pass.
// Models pkg/kubelet/kubelet.go SyncPod and kuberuntime_manager.go SyncPod.
// Simplified: a pass runs only after a change or a failure. A real kubelet also runs one each minute.
import { usesFeature } from '../../../api/core/pod/spec/used-features.ts';
import { usesDevices } from '../../../api/resource/pod-claims.ts';
import type { Decision } from '../../../base/sim/decision.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { sleep } from '../../../base/sim/task.ts';
import { writeJournal } from '../journal.ts';
import type { StartRecord } from '../pod-records.ts';
import type { CriSandbox, CriContainer } from '../runtime/cri.ts';
import { isPastDeadline, watchDeadline } from './active-deadline.ts';
import { checkAdmission } from './admission.ts';
import { podRejected, podSynced } from './decisions.ts';
import { prepareClaims } from './device-claims.ts';
import { fieldPathOf, type Kubelet, type PodWorker, mustStop, retryLater } from './kubelet-state.ts';
import { runPreStop } from './lifecycle-hooks.ts';
import { networkNotReady } from './node-status.ts';
import type { Plan, StartFailure } from './pass-facts.ts';
import { note, noteSources, summaryOfRuntime, takeNotes } from './pass-notes.ts';
import { nodeResolvConf } from './pod-dns.ts';
import { computePodActions, type PodActions, withProbeRestarts } from './pod-actions.ts';
import { newestSandbox } from './pod-cache.ts';
import { startContainer } from './pod-containers.ts';
import { pullVolumeImages } from './pod-images.ts';
import { withPodLimits } from './pod-level-resources.ts';
import { isStarted, reportStatus, updateProbes, stopProbes } from './pod-report.ts';
import { resizeContainers, resizeOf } from './pod-resize.ts';
import { rejectedPodStatus } from './pod-status.ts';
import { withEntry, withoutEntry, emptyMap } from './rare-map.ts';
import type { Refusal } from './refusals.ts';
import { containersToRemove } from './restart-all.ts';
import { forgetStart, hasCompletedBefore, hasStartedTooEarly } from './resumed-containers.ts';
import { findHandler } from './runtime-handler.ts';
import { sandboxConfig } from './sandbox-config.ts';
import { periodMs } from './settings.ts';
import { setPodStatus } from './status-manager.ts';
import { keepVolumesFresh } from './volume-refresh.ts';
import { mountVolumes } from './volumes.ts';

/** The time to detect and set up a pod's new volumes. */
const MOUNT_MS = 100;
const MOUNT_RETRY_FIRST_MS = 500;
const MOUNT_RETRY_MAX_MS = 122_000;
/** The first retries run in the foreground, because the missing object may be created soon. */
const URGENT_MOUNTS = 3;
/** The kubelet repeats a failed pass after 10 to 15 s. */
const RETRY_MS = 10_000;
/**
 * Removed containers have no back-off. Simplified: this pause lets a cluster be idle although a pod restarts all the
 * time.
 */
const RESTART_ALL_MS = 1_000;
/** The pause before another start of a container that has started too early after a reload. */
const EARLY_RETRY_MS = 1_000;

const STEADY: Plan = { kind: 'steady' };
const INTERRUPTED: Plan = { kind: 'interrupted' };

/**
 * Returns what the pass saw and did, for the trace. The `worker` holds all that the kubelet remembers about this pod.
 */
export function* runPod(kubelet: Kubelet, worker: PodWorker, ctx: Context): Task<Decision> {
  const refusal = admit(kubelet, worker, ctx);
  if (refusal !== undefined) return podRejected(refusal);
  yield* removeEarlyFailures(kubelet, worker, ctx);
  updateProbes(kubelet, worker, ctx);
  const seen = summaryOfRuntime(kubelet, worker);
  const reported = reportStatus(kubelet, worker, ctx);
  const probes = worker.notes?.probes;
  const plan = yield* advance(kubelet, worker, ctx);
  // If the pod was deleted meanwhile, the notes belong to the pass that stops it.
  const notes = worker.stage === 'active' ? takeNotes(worker, probes) : undefined;
  return podSynced({ key: worker.key, seen, reported, plan, notes });
}

/**
 * Simplified: after a reload, all pods start at once, so one may exit because its database is not back yet. That is not
 * the application's fault. The container is removed, so that its next start has no back-off and is not counted.
 */
function* removeEarlyFailures({ cache, runtime, sim }: Kubelet, worker: PodWorker, ctx: Context): Task<void> {
  const failed = cache.get(worker.uid).containers.filter((container) => hasStartedTooEarly(sim.machine, container));
  for (const container of failed) {
    yield* runtime.insist(ctx, 'RemoveContainer', { containerId: container.id });
    cache.removeContainer(container);
    forgetStart(sim.machine, container);
  }
  if (failed.length > 0) yield* sleep(sim, EARLY_RETRY_MS, ctx.background);
}

/** Takes the pod as far towards its spec as it can get now, and returns what it did or what it waits for. */
function* advance(kubelet: Kubelet, worker: PodWorker, ctx: Context): Task<Plan> {
  // `wanted` is a status that is still on its way to the API server, and `reported` is the one that the server has.
  if (isPastDeadline(worker.pod, worker.wanted ?? worker.reported, kubelet.sim.clock)) {
    endPod(kubelet, worker, ctx);
    return { kind: 'deadline' };
  }
  watchDeadline(kubelet, worker, ctx);
  if (!kubelet.network.isReady && worker.pod.spec.hostNetwork !== true) {
    kubelet.recorder.event(ctx, worker.pod, 'Warning', 'NetworkNotReady', `network is not ready: ${networkNotReady}`);
    return { kind: 'no-network' };
  }
  // Time can pass at each `yield*`. Meanwhile the pod can be deleted, or another pass can take over, which raises the
  // epoch.
  const epoch = worker.epoch;
  const isInterrupted = (): boolean => worker.epoch !== epoch || mustStop(worker);

  if (!worker.mounted) {
    const failed = yield* mount(kubelet, worker, ctx);
    if (isInterrupted()) return INTERRUPTED;
    if (failed !== undefined) return failed;
  }
  worker.probesSinceUs ??= kubelet.sim.clock.nowUs;
  const removed = containersToRemove(worker.pod, kubelet.cache.get(worker.uid), worker.wanted ?? worker.reported);
  if (removed.length > 0) return yield* restartAll(kubelet, worker, removed, ctx);
  const actions = actionsFor(kubelet, worker);
  if (actions.ended) {
    endPod(kubelet, worker, ctx);
    return { kind: 'complete' };
  }
  if (actions.kill.length > 0) yield* killContainers(kubelet, worker, actions, ctx);
  if (worker.resizing && actions.kill.length === 0) yield* resizeContainers(kubelet, worker, ctx);
  if (worker.resizing?.error !== undefined) {
    reportStatus(kubelet, worker, ctx);
    retry(kubelet, worker, RETRY_MS, ctx);
  }
  if (actions.start.length === 0) return STEADY;
  return yield* startContainers(kubelet, worker, actions, isInterrupted, ctx);
}

/** Decides which containers to kill, and which to start. */
function actionsFor({ cache, sim }: Kubelet, worker: PodWorker): PodActions {
  const planned = computePodActions({
    pod: worker.pod,
    runtime: cache.get(worker.uid),
    unhealthy: worker.unhealthy,
    isStarted: (container) => isStarted(worker, container),
    hasCompletedBefore: ({ name }) => hasCompletedBefore(sim.machine, worker.uid, name),
    restartsToResize: (container, running) =>
      worker.resizing !== undefined && resizeOf(withPodLimits(container, worker.pod.spec), running)?.restarts === true,
  });
  return withProbeRestarts(worker.pod, planned);
}

/** No container of the pod will run again. The next pass stops what is left of it. */
function endPod(kubelet: Kubelet, worker: PodWorker, ctx: Context): void {
  worker.ended = true;
  kubelet.lifecycle.mark(worker.uid, ctx);
}

/** Prepares the pod's devices and its sandbox if it has none, and then starts the containers in their order. */
function* startContainers(
  kubelet: Kubelet,
  worker: PodWorker,
  actions: PodActions,
  isInterrupted: () => boolean,
  ctx: Context,
): Task<Plan> {
  const deviceError = usesDevices(worker.pod) ? yield* prepareClaims(kubelet, worker, ctx) : undefined;
  // A text in place of the sandbox is the error that prevented it.
  const sandbox = deviceError ?? actions.sandbox ?? (yield* makeSandbox(kubelet, worker, actions, ctx));
  if (isInterrupted()) return INTERRUPTED;
  if (typeof sandbox === 'string') {
    retry(kubelet, worker, RETRY_MS, ctx);
    return { kind: deviceError === undefined ? 'no-sandbox' : 'no-devices', message: sandbox };
  }
  const unpulledVolumes = usesFeature(worker.pod.spec, 'ImageVolume')
    ? yield* pullVolumeImages(kubelet, worker, ctx)
    : undefined;
  if (isInterrupted()) return INTERRUPTED;
  // This array grows with `concat`. `push` would reserve room for 16 more items, and the trace keeps every such array.
  let attempts: readonly (StartRecord | StartFailure)[] = [];
  let backOffMs = Infinity;
  for (const action of actions.start) {
    const volume = unpulledVolumes?.findLast(({ name }) =>
      action.container.volumeMounts?.some((mount) => mount.name === name),
    );
    const result = yield* startContainer(kubelet, worker, { sandbox, unpulled: volume }, action, ctx);
    if (isInterrupted()) return INTERRUPTED;
    attempts = attempts.concat(result);
    if (result.kind === 'start') {
      worker.waiting = withoutEntry(worker.waiting, action.container.name);
    } else {
      worker.waiting = withEntry(worker.waiting, action.container.name, {
        reason: result.reason,
        message: result.message,
      });
      backOffMs = Math.min(backOffMs, result.backOff?.leftMs ?? Infinity);
      const isSidecar = action.container.restartPolicy === 'Always';
      if (action.init && !isSidecar) break;
    }
  }
  const awaitsBackOff = backOffMs < Infinity && kubelet.release.has('SyncAtBackOffEnd');
  const retryMs = awaitsBackOff ? Math.min(backOffMs, periodMs(kubelet.settings.syncFrequency)) : RETRY_MS;
  if (attempts.some(({ kind }) => kind === 'failure')) retry(kubelet, worker, retryMs, ctx);
  return { kind: 'start', hasNewSandbox: actions.sandbox === undefined, attempts, retryMs };
}

/**
 * For the restart rule RestartAllContainers: removes the containers without a grace period. The next pass starts them
 * again.
 */
function* restartAll(kubelet: Kubelet, worker: PodWorker, all: readonly CriContainer[], ctx: Context): Task<Plan> {
  stopProbes(worker);
  for (const container of all) {
    const { id: containerId, name, state } = container;
    if (state === 'running') {
      kubelet.recorder.event(ctx, worker.pod, 'Normal', 'Killing', 'killing', {
        fieldPath: fieldPathOf(worker.pod, name),
      });
      yield* kubelet.runtime.insist(ctx, 'StopContainer', { containerId, timeoutMs: 0 });
    }
    yield* kubelet.runtime.insist(ctx, 'RemoveContainer', { containerId });
    kubelet.cache.removeContainer(container);
  }
  worker.waiting = emptyMap();
  worker.unhealthy = emptyMap();
  reportStatus(kubelet, worker, ctx);
  const isRepeated = all.some(({ attempt }) => attempt > 0);
  worker.interruptible = true;
  const { epoch } = worker;
  if (!mustStop(worker)) yield* sleep(kubelet.sim, RESTART_ALL_MS, ctx.background || isRepeated);
  if (worker.epoch === epoch) worker.interruptible = false;
  kubelet.lifecycle.mark(worker.uid, ctx);
  return { kind: 'restart-all' };
}

/** Writes one line to the kubelet's log, which names each container that could not start. */
function logFailures({ sim }: Kubelet, { key, uid, waiting }: PodWorker): void {
  if (waiting.size === 0) return;
  const failures = [...waiting].map(
    ([name, { reason, message }]) =>
      `failed to "StartContainer" for "${name}" with ${reason}: ${JSON.stringify(message ?? '')}`,
  );
  const error = failures.length === 1 ? failures[0] : `[${failures.join(', ')}]`;
  const message = (): string =>
    `"Error syncing pod, skipping" err=${JSON.stringify(error)} pod="${key}" podUID="${uid}"`;
  writeJournal(sim, 'kubelet', 'E', 'pod_workers.go:1324', message);
}

/** Rejects a pod that does not fit on the node. The rejection is final. */
function admit(kubelet: Kubelet, worker: PodWorker, ctx: Context): Refusal | undefined {
  if (worker.admitted) return undefined;
  const refusal = checkAdmission(kubelet, worker);
  if (refusal === undefined) {
    worker.admitted = true;
    return undefined;
  }
  worker.ended = true;
  worker.stage = 'stopped';
  const { reason, message } = refusal;
  const denial = (): string =>
    `"Pod admission denied" pod="${worker.key}" reason="${reason}" message=${JSON.stringify(message)}`;
  writeJournal(kubelet.sim, 'kubelet', 'I', 'kubelet.go:2420', denial);
  kubelet.recorder.event(ctx, worker.pod, 'Warning', reason, message);
  setPodStatus(kubelet, worker, rejectedPodStatus(worker.pod, reason, message, kubelet.hostIp, kubelet.sim.clock), ctx);
  return refusal;
}

/** Mounts the pod's volumes. If one fails, such as a missing ConfigMap, it schedules a retry and returns the reason. */
function* mount(kubelet: Kubelet, worker: PodWorker, ctx: Context): Task<Plan | undefined> {
  if ((worker.pod.spec.volumes?.length ?? 0) > 0) {
    worker.interruptible = true;
    const epoch = worker.epoch;
    if (worker.mountFailures === 0) yield* sleep(kubelet.sim, MOUNT_MS, ctx.background);
    const failures = yield* mountVolumes(ctx, kubelet, worker.pod, undefined, (volume, reads) =>
      noteSources(worker, volume, reads),
    );
    if (worker.epoch !== epoch) return undefined;
    worker.interruptible = false;
    const [failure] = failures;
    if (failure !== undefined && !mustStop(worker)) {
      for (const { event } of failures) kubelet.recorder.event(ctx, worker.pod, 'Warning', 'FailedMount', event);
      const delayMs = Math.min(MOUNT_RETRY_FIRST_MS * 2 ** worker.mountFailures, MOUNT_RETRY_MAX_MS);
      worker.mountFailures += 1;
      retryLater(kubelet, worker, delayMs * 1000, worker.mountFailures > URGENT_MOUNTS, () =>
        kubelet.sync(worker, ctx),
      );
      return {
        kind: 'unmounted',
        volume: failure.volume,
        message: failure.message,
        lack: failure.lack,
        failures: worker.mountFailures,
      };
    }
  }
  worker.mounted = true;
  keepVolumesFresh(kubelet, worker, ctx);
  return undefined;
}

/**
 * Asks the runtime for the sandbox, which holds the network that the pod's containers share. Returns it, or the error.
 */
function* makeSandbox(
  kubelet: Kubelet,
  worker: PodWorker,
  actions: PodActions,
  ctx: Context,
): Task<CriSandbox | string> {
  const earlier = newestSandbox(kubelet.cache.get(worker.uid));
  if (earlier !== undefined) {
    kubelet.recorder.event(
      ctx,
      worker.pod,
      'Normal',
      'SandboxChanged',
      'Pod sandbox changed, it will be killed and re-created.',
    );
    yield* kubelet.runtime.call(ctx, 'StopPodSandbox', { sandboxId: earlier.id });
  }
  const handler = yield* findHandler(kubelet, worker.pod, ctx);
  const fail = (problem: string): string => {
    kubelet.recorder.event(
      ctx,
      worker.pod,
      'Warning',
      'FailedCreatePodSandBox',
      `Failed to create pod sandbox: ${problem}`,
    );
    return problem;
  };
  const nodeDns = nodeResolvConf(kubelet.sim, kubelet.settings);
  if (nodeDns === undefined) return fail(`open ${kubelet.settings.resolvConf}: no such file or directory`);
  if (!handler.ok) return fail(handler.problem);
  const config = sandboxConfig(
    worker.pod,
    { nodeName: kubelet.options.nodeName, settings: kubelet.settings, nodeDns },
    actions.sandboxAttempt,
    handler.name,
  );
  const made = yield* kubelet.runtime.call(ctx, 'RunPodSandbox', { config });
  if (made.ok) {
    kubelet.cache.putSandbox(made.value);
    return made.value;
  }
  return fail(made.message);
}

function* killContainers(kubelet: Kubelet, worker: PodWorker, actions: PodActions, ctx: Context): Task<void> {
  for (const { container, cause, message, graceSeconds } of actions.kill) {
    note(worker, 'kills', { name: container.name, cause });
    const graceMs = (graceSeconds ?? worker.pod.spec.terminationGracePeriodSeconds ?? 30) * 1000;
    kubelet.recorder.event(ctx, worker.pod, 'Normal', 'Killing', message, {
      fieldPath: fieldPathOf(worker.pod, container.name),
    });
    const timeoutMs = yield* runPreStop(kubelet, worker, container, graceMs, ctx);
    yield* kubelet.runtime.call(ctx, 'StopContainer', { containerId: container.id, timeoutMs });
  }
}

/** Repeats the pass later. It waits in the background, so that a cluster with a failing pod still counts as idle. */
function retry(kubelet: Kubelet, worker: PodWorker, afterMs: number, ctx: Context): void {
  logFailures(kubelet, worker);
  const delayUs = afterMs * (1000 + kubelet.sim.rng.below(500));
  retryLater(kubelet, worker, delayUs, true, () => kubelet.sync(worker, ctx));
}
