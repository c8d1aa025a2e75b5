// Decides whether a pod is ready, waiting, broken or ended, with Kubernetes' reason. All views use this result. Pure
// functions.
import { printedStatus } from '../../api/core/pod/printed-status.ts';
import { isPodReady, podCondition } from '../../api/core/pod/readiness.ts';
import { restartsAfter } from '../../api/core/pod/spec/restart-rules.ts';
import type { ContainerStatus, Pod } from '../../api/core/pod/types.ts';
import { dateOf } from '../../base/sim/calendar.ts';
import { FAILED_PROBE, type PodWarning } from './pod-warning.ts';
import type { Health } from './picture-types.ts';

export interface PodHealth {
  readonly health: Health;
  /** Kubernetes' own reason, such as `ImagePullBackOff`; empty for a ready pod. */
  readonly healthReason: string;
  /** It needs something else first: a node, a volume, a gate, or a sign of life from its node. */
  readonly isBlocked?: true;
}

/** Waiting reasons of a container that is starting normally. All other waiting reasons report a failed attempt. */
const ORDINARY_WAITS: ReadonlySet<string> = new Set(['', 'ContainerCreating', 'PodInitializing']);

/** `warning`: from the events about the pod, since its status does not tell a failing container from a starting one. */
export function podHealth(pod: Pod, warning?: PodWarning): PodHealth {
  const { metadata, status } = pod;
  if (metadata.deletionTimestamp !== undefined || status.phase === 'Succeeded')
    return { health: 'ended', healthReason: printedStatus(pod) };
  if (status.phase === 'Failed') return broken(status.reason ?? failureOf(pod) ?? printedStatus(pod));
  const unscheduled = schedulingFailure(pod);
  if (unscheduled !== undefined) return { ...broken(unscheduled), isBlocked: true };
  const failure = failureOf(pod);
  if (failure !== undefined) return broken(failure);
  if (keepsEnding(pod)) return broken('CrashLoopBackOff');
  if (isPodReady(pod)) return { health: 'ready', healthReason: '' };
  if (hasLostReadiness(pod) || (warning !== undefined && concernsNow(pod, warning))) return broken(FAILED_PROBE);
  const word = printedStatus(pod);
  const healthReason = word === 'Running' ? (podCondition(pod, 'Ready')?.reason ?? 'ContainersNotReady') : word;
  return { health: 'waiting', healthReason, ...(isHeldBack(pod, warning) && { isBlocked: true }) };
}

/**
 * The scheduler has put the pod aside, a volume is missing, or a readiness gate or a silent node keeps its ready
 * containers out of use.
 */
function isHeldBack(pod: Pod, warning: PodWarning | undefined): boolean {
  if (!pod.spec.nodeName) return podCondition(pod, 'PodScheduled')?.status === 'False';
  // The kubelet creates the sandbox only after it has mounted all volumes.
  if (warning?.isOfMount && pod.status.phase === 'Pending')
    return podCondition(pod, 'PodReadyToStartContainers')?.status !== 'True';
  const { containerStatuses = [] } = pod.status;
  return containerStatuses.length > 0 && containerStatuses.every(({ ready }) => ready);
}

function broken(healthReason: string): PodHealth {
  return { health: 'broken', healthReason };
}

/**
 * A pod that fits on no node is broken, although `kubectl` prints Pending. The scheduler has tried every node, so the
 * pod starts only after the pod or the nodes change. Usually the user must change them, so the pod must not look like
 * one that is about to start. A pod with a nominated node waits for the pods that it evicts, and a gated pod for its
 * gate.
 */
function schedulingFailure({ spec, status }: Pod): string | undefined {
  if (spec.nodeName || status.nominatedNodeName) return undefined;
  const scheduled = status.conditions?.find(({ type }) => type === 'PodScheduled');
  if (scheduled?.status !== 'False' || scheduled.reason === 'SchedulingGated') return undefined;
  return scheduled.reason ?? 'Unschedulable';
}

/**
 * The reason of the first container that failed, with `Init:` before it for init containers, as `kubectl get pods`
 * prints it.
 */
function failureOf({ status }: Pod): string | undefined {
  for (const container of status.initContainerStatuses ?? []) {
    const failure = containerFailure(container);
    if (failure !== undefined) return `Init:${failure}`;
  }
  for (const container of status.containerStatuses ?? []) {
    const failure = containerFailure(container);
    if (failure !== undefined) return failure;
  }
  return undefined;
}

/**
 * A container that must always run has ended again, though without an error. `kubectl` prints Completed while the
 * kubelet waits.
 */
function keepsEnding(pod: Pod): boolean {
  return pod.status.containerStatuses?.some((status) => status.restartCount > 0 && awaitsRestart(pod, status)) === true;
}

/** For a main container. */
export function awaitsRestart({ spec }: Pod, { name, state }: ContainerStatus): boolean {
  if (state?.terminated === undefined) return false;
  const container = spec.containers.find((each) => each.name === name);
  return restartsAfter(spec, container, state.terminated.exitCode);
}

/** Undefined if the container runs, waits normally or has succeeded. */
export function containerFailure({ state }: ContainerStatus): string | undefined {
  const { waiting, terminated } = state ?? {};
  if (waiting !== undefined) return ORDINARY_WAITS.has(waiting.reason ?? '') ? undefined : waiting.reason;
  if (terminated === undefined || terminated.exitCode === 0) return undefined;
  return terminated.reason || `ExitCode:${terminated.exitCode}`;
}

/**
 * True when a container was ready, still runs, and is not ready any more: its readiness probe fails. Before that, a
 * container that is not ready is starting. Timestamps have whole seconds, so a container of the same second counts as
 * starting.
 */
function hasLostReadiness(pod: Pod): boolean {
  const since = podCondition(pod, 'Ready')?.lastTransitionTime;
  // The first status of a mirror pod is written after its containers have started.
  if (since === undefined || since === pod.status.startTime) return false;
  return (pod.status.containerStatuses ?? []).some(({ ready, state }) => {
    const startedAt = state?.running?.startedAt;
    return !ready && startedAt !== undefined && dateOf(startedAt) < dateOf(since);
  });
}

/** Whether the failed probe is about a running container. A container that started later has not been probed yet. */
function concernsNow(pod: Pod, { at, message, isOfMount }: PodWarning): boolean {
  if (isOfMount) return false;
  return (pod.status.containerStatuses ?? []).some(({ ready, state, restartCount }) => {
    // A startup probe is meant to fail for a while. It has given up only when the container was restarted.
    if (message.startsWith('Startup probe') && restartCount === 0) return false;
    const startedAt = state?.running?.startedAt;
    return !ready && startedAt !== undefined && dateOf(startedAt) <= dateOf(at);
  });
}
