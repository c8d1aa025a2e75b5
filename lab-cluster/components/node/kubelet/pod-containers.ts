// Starts one container of a pod: back-off, image, environment, create, start. Records an event for each step.
// Models pkg/kubelet/kuberuntime/kuberuntime_container.go startContainer.
import { canRestartAll, matchingRule, restartPolicyOf } from '../../../api/core/pod/spec/restart-rules.ts';
import { BackOff } from '../../client/back-off.ts';
import { type ContainerRole, recordInPod, type Restart, type SourceRead, type StartRecord } from '../pod-records.ts';
import { podVolumes } from '../pod-volumes.ts';
import { withDeviceVariables } from './device-claims.ts';
import type { StartFailure } from './pass-facts.ts';
import { noteSources } from './pass-notes.ts';
import { pullImage, type UnpulledVolume } from './pod-images.ts';
import { withPodLimits } from './pod-level-resources.ts';
import { continuesReady, noteCreated, resumedAttempt } from './resumed-containers.ts';
import { noteDeadline } from '../../../base/sim/deadlines.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { goDuration } from '../../../base/text/duration.ts';
import type { CriContainer, CriSandbox } from '../runtime/cri.ts';
import { assumedUser, containerConfig, containerResources, rootProblem, variableOrigins } from './container-config.ts';
import { makeEnvironment } from './environment.ts';
import { processTarget } from './ephemeral-containers.ts';
import { fieldPathOf, type Kubelet, type PodWorker } from './kubelet-state.ts';
import { runPostStart, runPreStop } from './lifecycle-hooks.ts';
import type { StartAction } from './pod-actions.ts';
import { oomScoreAdjust } from './oom-score.ts';
import { newestContainer, previousContainer } from './pod-cache.ts';
import { withoutEntry } from './rare-map.ts';
import { capacityOf, type KubeletConfiguration, maxRestartPeriodMs } from './settings.ts';
import { subPathProblem } from './sub-paths.ts';

const CONFIG_ERROR = 'CreateContainerConfigError';
const CRASH_FIRST_MS = 10_000;
const CRASH_EXPIRY_MS = 600_000;
/** The number of earlier instances to keep, because the pod's status and `kubectl logs --previous` show them. */
const MAX_EARLIER_INSTANCES = 1;

/** The first restart happens at once. Then the delay doubles with each failure, from the first to the maximum value. */
export function createCrashBackOff(settings: KubeletConfiguration): BackOff {
  const maxMs = maxRestartPeriodMs(settings);
  return new BackOff(Math.min(CRASH_FIRST_MS, maxMs), maxMs, CRASH_EXPIRY_MS);
}

export function* startContainer(
  kubelet: Kubelet,
  worker: PodWorker,
  { sandbox, unpulled }: { readonly sandbox: CriSandbox; readonly unpulled: UnpulledVolume | undefined },
  action: StartAction,
  ctx: Context,
): Task<StartRecord | StartFailure> {
  const { init } = action;
  const { pod } = worker;
  const container = withPodLimits(action.container, pod.spec);
  const fieldPath = fieldPathOf(pod, container.name);
  const recordEvent = (type: 'Normal' | 'Warning', reason: string, message: string): void =>
    kubelet.recorder.event(ctx, pod, type, reason, message, { fieldPath });
  const fail = (reason: string, message: string, event = message): StartFailure => {
    recordEvent('Warning', 'Failed', `Error: ${event}`);
    return failureOf(worker, action, reason, message);
  };

  const waiting = crashBackOff(kubelet, worker, action, ctx);
  if (waiting !== undefined) return waiting;

  const wanted = { image: container.image ?? '', policy: container.imagePullPolicy, fieldPath };
  const image = unpulled?.failure ?? (yield* pullImage(kubelet, worker, wanted, ctx));
  if (image === undefined) return failureOf(worker, action, '', '');
  if (!image.ok) return { ...fail(image.reason, image.message, image.reason), image: (unpulled ?? wanted).image };
  const services = yield* kubelet.serviceVariables.of(pod);
  const { hostIp, sim, allocatable } = kubelet;
  const inputs = {
    pod,
    container: action.container,
    services,
    podIP: sandbox.ip,
    hostIP: hostIp,
    machine: sim.machine,
    allocatable,
  };
  const sources: SourceRead[] = [];
  const environment = yield* makeEnvironment(ctx, kubelet.reader, inputs, sources);
  noteSources(worker, fieldPath, sources);
  if (!environment.ok) return { ...fail(CONFIG_ERROR, environment.message), lack: environment.lack };
  const target = processTarget(kubelet.cache.get(worker.uid), container);
  const cannotTarget = 'problem' in target ? target.problem : undefined;
  const badPath = subPathProblem(container, environment.env);
  const root = badPath === undefined ? rootProblem(pod, container, image.image) : undefined;
  const problem = badPath ?? root?.message ?? cannotTarget;
  if (problem !== undefined) return { ...fail(CONFIG_ERROR, problem), ...root };
  const previous = newestContainer(kubelet.cache.get(worker.uid), container.name);
  const attempt = previous === undefined ? attemptAfterReboot(kubelet, worker, action) : previous.attempt + 1;
  const groups = pod.spec.volumes?.flatMap(
    ({ name }) => podVolumes(kubelet.sim.machine).get(`${worker.uid}/${name}`)?.gid ?? [],
  );
  const config = Object.assign(
    containerConfig(pod, { container, init }, withDeviceVariables(environment.env, worker, container), attempt, groups),
    {
      ...target,
      ...assumedUser(pod, container, image.image),
      ...variableOrigins(container, environment.env, services),
    },
    continuesReady(sim.machine, worker.uid, container.name) && { isWarm: true },
    { oomScoreAdjust: oomScoreAdjust(pod, container, capacityOf(kubelet.settings, kubelet.options.capacity).memory) },
  );
  const created = yield* kubelet.runtime.call(ctx, 'CreateContainer', { sandboxId: sandbox.id, config });
  if (!created.ok) return fail('CreateContainerError', created.description);
  kubelet.cache.putContainer(created.value);
  noteCreated(sim.machine, created.value);
  const omitsName = kubelet.release.has('ContainerEventsOmitName');
  recordEvent('Normal', 'Created', omitsName ? 'Container created' : `Created container: ${container.name}`);
  const started = yield* kubelet.runtime.call(ctx, 'StartContainer', { containerId: created.value.id });
  if (!started.ok) return fail('RunContainerError', started.description);
  kubelet.cache.putContainer(started.value);
  recordEvent('Normal', 'Started', omitsName ? 'Container started' : `Started container ${container.name}`);
  const record = recordStart(kubelet, worker, action, { started: started.value, previous, sources });
  const hookError = container.lifecycle && (yield* runPostStart(kubelet, worker, started.value, container, ctx));
  if (hookError !== undefined) {
    recordEvent('Warning', 'FailedPostStartHook', 'PostStartHook failed');
    recordEvent('Normal', 'Killing', 'FailedPostStartHook');
    const graceMs = (pod.spec.terminationGracePeriodSeconds ?? 30) * 1000;
    const timeoutMs = yield* runPreStop(kubelet, worker, started.value, graceMs, ctx);
    yield* kubelet.runtime.call(ctx, 'StopContainer', { containerId: started.value.id, timeoutMs });
    return failureOf(worker, action, 'PostStartHookError', hookError);
  }
  if (previous !== undefined) yield* removeOldInstances(kubelet, worker, container.name, ctx);
  return record;
}

function recordStart(
  { sim }: Kubelet,
  worker: PodWorker,
  action: StartAction,
  {
    started,
    previous,
    sources,
  }: { started: CriContainer; previous: CriContainer | undefined; sources: readonly SourceRead[] },
): StartRecord {
  return recordInPod(sim, worker.uid, {
    kind: 'start',
    name: started.name,
    atUs: started.startedAtUs,
    role: roleOf(worker, action),
    attempt: started.attempt,
    image: started.userSpecifiedImage,
    pullPolicy: action.container.imagePullPolicy,
    sources: sources.length > 0 ? sources.slice() : undefined,
    restart: started.attempt > 0 ? whyRestart(worker, action, previous, started.sandboxId) : undefined,
  });
}

function failureOf(worker: PodWorker, action: StartAction, reason: string, message: string): StartFailure {
  const { name, image = '' } = action.container;
  return { kind: 'failure', name, role: roleOf(worker, action), image, reason, message };
}

function roleOf({ pod }: PodWorker, { container, init }: StartAction): ContainerRole {
  if (init) return container.restartPolicy === 'Always' ? 'sidecar' : 'init';
  return pod.spec.ephemeralContainers?.some(({ name }) => name === container.name) ? 'ephemeral' : 'main';
}

function whyRestart(
  worker: PodWorker,
  { container }: StartAction,
  previous: CriContainer | undefined,
  sandboxId = previous?.sandboxId,
): Restart {
  if (previous === undefined) return { cause: 'removed' };
  if (previous.sandboxId !== sandboxId) return { cause: 'sandbox' };
  if (worker.unhealthy.has(previous.id)) return { cause: 'probe' };
  if (previous.userSpecifiedImage !== container.image) return { cause: 'image' };
  if (worker.notes?.kills?.some(({ name, cause }) => name === container.name && cause === 'resize'))
    return { cause: 'resize' };
  const { exitCode } = previous;
  return {
    cause: 'exit',
    exitCode,
    policy: matchingRule(container, exitCode) ? 'rule' : restartPolicyOf(worker.pod.spec, container),
  };
}

/**
 * Returns an error if the container must wait longer before its restart, counted from its last end. Models doBackOff.
 */
function crashBackOff(
  kubelet: Kubelet,
  worker: PodWorker,
  action: StartAction,
  ctx: Context,
): StartFailure | undefined {
  const { container } = action;
  const { pod } = worker;
  const runtime = kubelet.cache.get(worker.uid);
  const newest = newestContainer(runtime, container.name);
  // The pass that kills a container after a failed probe knows only how the one before it ended.
  const wasKilled = newest !== undefined && action.followsKill;
  const last = wasKilled ? previousContainer(runtime, container.name, newest.attempt) : newest;
  if (last?.state !== 'exited') return undefined;
  const nowUs = kubelet.sim.clock.nowUs;
  // A new image or a resize resets the back-off.
  const key = `${worker.uid}/${container.name}/${container.image ?? ''}/${JSON.stringify(containerResources(container))}`;
  if (!kubelet.crashBackOff.isWaitingSince(key, last.finishedAtUs, nowUs)) {
    kubelet.crashBackOff.next(key, last.finishedAtUs, nowUs);
    return undefined;
  }
  const { name, namespace = '', uid } = pod.metadata;
  const podName = `${name}_${namespace}(${uid})`;
  const fieldPath = fieldPathOf(pod, container.name);
  kubelet.recorder.event(
    ctx,
    pod,
    'Warning',
    'BackOff',
    `Back-off restarting failed container ${container.name} in pod ${podName}`,
    {
      fieldPath,
    },
  );
  const delayMs = kubelet.crashBackOff.delayMs(key);
  // The next passes count from the kill.
  const sinceUs = action.followsKill ? nowUs : last.finishedAtUs;
  noteDeadline(kubelet.sim, {
    kind: 'retry',
    object: `pods/${namespace}/${name}`,
    sinceUs,
    atUs: sinceUs + delayMs * 1000,
  });
  if (!action.followsKill)
    recordInPod(kubelet.sim, uid, {
      kind: 'back-off',
      name: container.name,
      atUs: sinceUs,
      before: 'restart',
      delayMs,
      notedUs: nowUs,
    });
  const message = `back-off ${goDuration(delayMs)} restarting failed container=${container.name} pod=${podName}`;
  const leftMs = Math.ceil(delayMs - (nowUs - sinceUs) / 1000);
  const backOff = {
    delayMs,
    leftMs,
    maxMs: maxRestartPeriodMs(kubelet.settings),
    restart: whyRestart(worker, action, newest),
  };
  // With the spread first, V8 gives each record a hidden class of its own, which the trace would keep.
  return { backOff, ...failureOf(worker, action, 'CrashLoopBackOff', message) };
}

/** Continues the restart count from the pod's status, because the runtime no longer has the container. */
function attemptAfterReboot(
  { sim }: Kubelet,
  { uid, pod, reported, wanted = reported }: PodWorker,
  { container, init }: StartAction,
): number {
  const known = canRestartAll(pod.spec) ? wanted : reported;
  const statuses = (init ? known.initContainerStatuses : known.containerStatuses) ?? [];
  const status = statuses.find((each) => each.name === container.name);
  return (
    resumedAttempt(sim.machine, uid, container.name) ??
    (status?.restartCount ?? 0) + (status?.containerID === undefined ? 0 : 1)
  );
}

function* removeOldInstances(kubelet: Kubelet, worker: PodWorker, name: string, ctx: Context): Task<void> {
  // The newest instance may have ended already.
  const earlier = kubelet.cache
    .get(worker.uid)
    .containers.filter((each) => each.name === name)
    .slice(0, -1);
  for (const container of earlier.slice(0, Math.max(0, earlier.length - MAX_EARLIER_INSTANCES))) {
    yield* kubelet.runtime.call(ctx, 'RemoveContainer', { containerId: container.id });
    worker.unhealthy = withoutEntry(worker.unhealthy, container.id);
  }
}
