// One pass over a pod that should run: report its status, mount volumes, create a sandbox, start containers, schedule a retry
// after failures. Level-based: each pass reads the current state of the pod and the runtime.
// Models pkg/kubelet/kubelet.go SyncPod and kuberuntime_manager.go SyncPod.
// Passes follow only changes, without the additional pass each minute.
import { usesFeature } from '../../../api/core/pod/spec/used-features.ts';
import { usesDevices } from '../../../api/resource/pod-claims.ts';
import type { Context, SpanEnd, Task } from '../../../base/sim/sim.ts';
import { sleep } from '../../../base/sim/task.ts';
import { writeJournal } from '../journal.ts';
import type { CriSandbox, CriContainer } from '../runtime/cri.ts';
import { isPastDeadline, watchDeadline } from './active-deadline.ts';
import { checkAdmission } from './admission.ts';
import { prepareClaims } from './device-claims.ts';
import { fieldPathOf, type Kubelet, type PodWorker, mustStop, retryLater } from './kubelet-state.ts';
import { runPreStop } from './lifecycle-hooks.ts';
import { networkNotReady } from './node-status.ts';
import { computePodActions, type PodActions, type StartAction } from './pod-actions.ts';
import { newestContainer, newestSandbox } from './pod-cache.ts';
import { startContainer } from './pod-containers.ts';
import { pullVolumeImages } from './pod-images.ts';
import { withPodLimits } from './pod-level-resources.ts';
import { isStarted, reportStatus, updateProbes, stopProbes } from './pod-report.ts';
import { resizeContainers, resizeOf } from './pod-resize.ts';
import { rejectedPodStatus } from './pod-status.ts';
import { withEntry, withoutEntry, emptyMap } from './rare-map.ts';
import { containersToRemove } from './restart-all.ts';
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
/** Removed containers have no back-off. Simplified: this pause lets a cluster be idle although a pod restarts all the time. */
const RESTART_ALL_MS = 1_000;

/** Returns the texts of the pass's span. */
export function* runPod(kubelet: Kubelet, worker: PodWorker, ctx: Context): Task<SpanEnd> {
  const refusal = admit(kubelet, worker, ctx);
  if (refusal !== undefined) return refusal;
  updateProbes(kubelet, worker, ctx);
  const saw = describe(kubelet, worker);
  const wrote = reportStatus(kubelet, worker, ctx);
  if (isPastDeadline(worker.pod, worker.wanted ?? worker.reported, kubelet.sim.clock)) {
    worker.ended = true;
    kubelet.lifecycle.mark(worker.uid, ctx);
    return { saw, decided: 'The pod has run longer than activeDeadlineSeconds allows: stop it', wrote };
  }
  watchDeadline(kubelet, worker, ctx);
  if (!kubelet.network.isReady && worker.pod.spec.hostNetwork !== true) {
    kubelet.recorder.event(ctx, worker.pod, 'Warning', 'NetworkNotReady', `network is not ready: ${networkNotReady}`);
    return { saw, decided: 'The node has no addresses for pods yet: the pod waits for them', wrote };
  }
  const epoch = worker.epoch;
  const isInterrupted = (): boolean => worker.epoch !== epoch || mustStop(worker);

  if (!worker.mounted) {
    const failed = yield* mount(kubelet, worker, ctx);
    if (isInterrupted()) return { saw, decided: 'The pod must stop: start nothing more' };
    if (failed !== undefined) return { saw, decided: failed, wrote };
  }
  const removed = containersToRemove(worker.pod, kubelet.cache.get(worker.uid), worker.wanted ?? worker.reported);
  if (removed.length > 0) return { saw, ...(yield* restartAll(kubelet, worker, removed, ctx)) };
  const actions = computePodActions({
    pod: worker.pod,
    runtime: kubelet.cache.get(worker.uid),
    unhealthy: worker.unhealthy,
    isStarted: (container) => isStarted(worker, container),
    restartsToResize: (container, running) =>
      worker.resizing && resizeOf(withPodLimits(container, worker.pod.spec), running)?.restarts === true,
  });
  if (actions.ended) {
    worker.ended = true;
    kubelet.lifecycle.mark(worker.uid, ctx);
    return { saw, decided: 'All containers have ended and none will restart: the pod is complete', wrote };
  }
  if (actions.kill.length > 0) yield* killContainers(kubelet, worker, actions, ctx);
  if (worker.resizing && actions.kill.length === 0) yield* resizeContainers(kubelet, worker, ctx);
  if (actions.start.length === 0) return { saw, decided: 'All containers that should run are running', wrote };
  return yield* startContainers(kubelet, worker, actions, { saw, wrote, isInterrupted }, ctx);
}

interface Pass {
  readonly saw: string;
  readonly wrote: string;
  readonly isInterrupted: () => boolean;
}

function* startContainers(kubelet: Kubelet, worker: PodWorker, actions: PodActions, pass: Pass, ctx: Context): Task<SpanEnd> {
  const { saw, wrote, isInterrupted } = pass;
  const unprepared = usesDevices(worker.pod) ? yield* prepareClaims(kubelet, worker, ctx) : undefined;
  const sandbox = unprepared ? undefined : (actions.sandbox ?? (yield* makeSandbox(kubelet, worker, actions, ctx)));
  if (isInterrupted()) return { saw, decided: 'The pod must stop: start nothing more' };
  if (sandbox === undefined) {
    retry(kubelet, worker, RETRY_MS, ctx);
    return { saw, decided: `${unprepared ?? 'Could not create a sandbox'}; retry in 10 to 15 s`, wrote };
  }
  const unpulled = usesFeature(worker.pod.spec, 'ImageVolume') ? yield* pullVolumeImages(kubelet, worker, ctx) : undefined;
  if (isInterrupted()) return { saw, decided: 'The pod must stop: start nothing more' };
  const done: string[] = [];
  const problems: string[] = [];
  const failures: string[] = [];
  let backOffMs = Infinity;
  for (const action of actions.start) {
    const volume = unpulled?.findLast(({ name }) => action.container.volumeMounts?.some((mount) => mount.name === name));
    const result = yield* startContainer(kubelet, worker, { sandbox, unpulled: volume }, action, ctx);
    if (isInterrupted()) return { saw, decided: 'The pod must stop: start nothing more' };
    if (result.ok) {
      worker.waiting = withoutEntry(worker.waiting, action.container.name);
      done.push(`started ${result.text}`);
    } else {
      worker.waiting = withEntry(worker.waiting, action.container.name, { reason: result.reason, message: result.message });
      problems.push(`${action.container.name}: ${result.reason}`);
      backOffMs = Math.min(backOffMs, result.backOffLeftMs ?? Infinity);
      const isPull = result.reason.includes('ImagePull');
      failures.push(isPull ? `image ${(volume ?? action.container).image} cannot be pulled` : `${action.container.name}: ${result.reason}`);
      if (action.init) break;
    }
  }
  const awaitsBackOff = backOffMs < Infinity && kubelet.release.has('SyncAtBackOffEnd');
  const retryMs = awaitsBackOff ? Math.min(backOffMs, periodMs(kubelet.settings.syncFrequency)) : RETRY_MS;
  // After a failed probe, upstream meets the back-off one pass earlier, so the status already shows it.
  const wasKilled = ({ container }: StartAction): boolean =>
    worker.unhealthy.has(newestContainer(kubelet.cache.get(worker.uid), container.name)?.id ?? '');
  if (awaitsBackOff && actions.start.some(wasKilled)) reportStatus(kubelet, worker, ctx);
  if (problems.length > 0) retry(kubelet, worker, retryMs, ctx);
  const did =
    problems.length > 0
      ? `could not start ${worker.pod.metadata.name}: ${failures.join(', ')}`
      : `started ${containers(done.length)} of ${worker.pod.metadata.name}`;
  return {
    did,
    saw,
    decided: decision(actions, problems, Math.ceil(retryMs / 1000)),
    wrote: [...done, wrote].filter((text) => text !== '').join('; '),
  };
}

/** Removes the containers without a grace period. The next pass starts them again. */
function* restartAll(kubelet: Kubelet, worker: PodWorker, all: readonly CriContainer[], ctx: Context): Task<SpanEnd> {
  stopProbes(worker);
  for (const container of all) {
    const { id: containerId, name, state } = container;
    if (state === 'running') {
      kubelet.recorder.event(ctx, worker.pod, 'Normal', 'Killing', 'killing', { fieldPath: fieldPathOf(worker.pod, name) });
      yield* kubelet.runtime.insist(ctx, 'StopContainer', { containerId, timeoutMs: 0 });
    }
    yield* kubelet.runtime.insist(ctx, 'RemoveContainer', { containerId });
    kubelet.cache.removeContainer(container);
  }
  worker.waiting = emptyMap();
  worker.unhealthy = emptyMap();
  const wrote = reportStatus(kubelet, worker, ctx);
  const isRepeated = all.some(({ attempt }) => attempt > 0);
  worker.interruptible = true;
  const { epoch } = worker;
  if (!mustStop(worker)) yield* sleep(kubelet.sim, RESTART_ALL_MS, ctx.background || isRepeated);
  if (worker.epoch === epoch) worker.interruptible = false;
  kubelet.lifecycle.mark(worker.uid, ctx);
  const decided = 'A restart rule with the action RestartAllContainers matches: remove all containers, then start them again';
  return { did: `removed all containers of ${worker.pod.metadata.name}`, decided, wrote };
}

/** The line of the kubelet's log that names each container which could not start. */
function logFailures({ sim }: Kubelet, { key, uid, waiting }: PodWorker): void {
  if (waiting.size === 0) return;
  const failures = [...waiting].map(
    ([name, { reason, message }]) => `failed to "StartContainer" for "${name}" with ${reason}: ${JSON.stringify(message ?? '')}`,
  );
  const error = failures.length === 1 ? failures[0] : `[${failures.join(', ')}]`;
  const message = (): string => `"Error syncing pod, skipping" err=${JSON.stringify(error)} pod="${key}" podUID="${uid}"`;
  writeJournal(sim, 'kubelet', 'E', 'pod_workers.go:1324', message);
}

function containers(count: number): string {
  return count === 1 ? 'the container' : `${count} containers`;
}

/** Rejects a pod that does not fit on the node. The rejection is final. */
function admit(kubelet: Kubelet, worker: PodWorker, ctx: Context): SpanEnd | undefined {
  if (worker.admitted) return undefined;
  const refusal = checkAdmission(kubelet, worker);
  if (refusal === undefined) {
    worker.admitted = true;
    return undefined;
  }
  worker.ended = true;
  worker.stage = 'stopped';
  const { reason, message } = refusal;
  const denial = (): string => `"Pod admission denied" pod="${worker.key}" reason="${reason}" message=${JSON.stringify(message)}`;
  writeJournal(kubelet.sim, 'kubelet', 'I', 'kubelet.go:2420', denial);
  kubelet.recorder.event(ctx, worker.pod, 'Warning', reason, message);
  setPodStatus(kubelet, worker, rejectedPodStatus(worker.pod, reason, message, kubelet.hostIp, kubelet.sim.clock), ctx);
  return { saw: 'A new pod for this node', decided: `Rejected: ${message}`, wrote: `phase Failed, reason ${reason}` };
}

function* mount(kubelet: Kubelet, worker: PodWorker, ctx: Context): Task<string | undefined> {
  if ((worker.pod.spec.volumes?.length ?? 0) > 0) {
    worker.interruptible = true;
    const epoch = worker.epoch;
    if (worker.mountFailures === 0) yield* sleep(kubelet.sim, MOUNT_MS, ctx.background);
    const failures = yield* mountVolumes(ctx, kubelet, worker.pod);
    if (worker.epoch !== epoch) return undefined;
    worker.interruptible = false;
    if (failures.length > 0 && !mustStop(worker)) {
      for (const { event } of failures) kubelet.recorder.event(ctx, worker.pod, 'Warning', 'FailedMount', event);
      const delayMs = Math.min(MOUNT_RETRY_FIRST_MS * 2 ** worker.mountFailures, MOUNT_RETRY_MAX_MS);
      worker.mountFailures += 1;
      retryLater(kubelet, worker, delayMs * 1000, worker.mountFailures > URGENT_MOUNTS, () => kubelet.sync(worker, ctx));
      return `Volume ${failures[0]?.volume ?? ''} cannot be mounted: ${failures[0]?.message ?? ''}`;
    }
  }
  worker.mounted = true;
  keepVolumesFresh(kubelet, worker, ctx);
  return undefined;
}

function* makeSandbox(kubelet: Kubelet, worker: PodWorker, actions: PodActions, ctx: Context): Task<CriSandbox | undefined> {
  const earlier = newestSandbox(kubelet.cache.get(worker.uid));
  if (earlier !== undefined) {
    kubelet.recorder.event(ctx, worker.pod, 'Normal', 'SandboxChanged', 'Pod sandbox changed, it will be killed and re-created.');
    yield* kubelet.runtime.call(ctx, 'StopPodSandbox', { sandboxId: earlier.id });
  }
  const handler = yield* findHandler(kubelet, worker.pod, ctx);
  if (!handler.ok) {
    kubelet.recorder.event(ctx, worker.pod, 'Warning', 'FailedCreatePodSandBox', `Failed to create pod sandbox: ${handler.problem}`);
    return undefined;
  }
  const config = sandboxConfig(
    worker.pod,
    { nodeName: kubelet.options.nodeName, settings: kubelet.settings },
    actions.sandboxAttempt,
    handler.name,
  );
  const made = yield* kubelet.runtime.call(ctx, 'RunPodSandbox', { config });
  if (made.ok) {
    kubelet.cache.putSandbox(made.value);
    return made.value;
  }
  kubelet.recorder.event(ctx, worker.pod, 'Warning', 'FailedCreatePodSandBox', `Failed to create pod sandbox: ${made.message}`);
  return undefined;
}

/** Kills containers. Those with a new image restart in this pass, the others in the pass after their end. */
function* killContainers(kubelet: Kubelet, worker: PodWorker, actions: PodActions, ctx: Context): Task<void> {
  for (const { container, message, graceSeconds } of actions.kill) {
    const graceMs = (graceSeconds ?? worker.pod.spec.terminationGracePeriodSeconds ?? 30) * 1000;
    kubelet.recorder.event(ctx, worker.pod, 'Normal', 'Killing', message, { fieldPath: fieldPathOf(worker.pod, container.name) });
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

function describe(kubelet: Kubelet, worker: PodWorker): string {
  const runtime = kubelet.cache.get(worker.uid);
  if (runtime.sandboxes.length === 0) return `Pod ${worker.key} is bound to this node and has no sandbox yet`;
  // After `map`, V8 would optimise the whole pass a second time, because its optimised `map` returns another kind of list.
  const texts = Array.from((worker.pod.spec.initContainers ?? []).concat(worker.pod.spec.containers), ({ name }) => {
    const newest = newestContainer(runtime, name);
    if (newest === undefined) return `${name} has not been started`;
    if (newest.state === 'exited') return `${name} ended with exit code ${newest.exitCode}`;
    return newest.state === 'running' ? `${name} runs` : `${name} is created`;
  });
  return `The runtime says: ${texts.join(', ')}`;
}

function decision(actions: PodActions, problems: readonly string[], retrySeconds: number): string {
  const names = actions.start.map(({ container }) => container.name).join(', ');
  const plan = actions.sandbox === undefined ? `Create a sandbox and start ${names}` : `Start ${names}`;
  return problems.length === 0
    ? plan
    : `${plan}; that failed (${problems.join(', ')}), retry in ${retrySeconds} to ${Math.ceil(retrySeconds * 1.5)} s`;
}
