// What a kubelet remembers of its containers from before a reload. Their processes must start again, but that is no
// restart: the user has rebooted no node. So a container that was running continues its run, with the same count, start
// time and last state.
import type { Container } from '../../../api/core/pod/spec/container.ts';
import type { PodSpec } from '../../../api/core/pod/spec/pod-spec.ts';
import { canRestartAll, restartsAfter } from '../../../api/core/pod/spec/restart-rules.ts';
import type { ContainerState, ContainerStatus, PodStatus } from '../../../api/core/pod/types.ts';
import { type Machine, slot } from '../../../base/sim/machine.ts';
import type { Micros } from '../../../base/sim/sim.ts';
import type { CriContainer } from '../runtime/cri.ts';

const SLOT = 'resumed-containers';
/** For this time after a reload, the database, DNS or the rules of Services may still be missing. */
export const SETTLING_US = 15_000_000;
/** Higher exit codes mean that a signal has killed the process. */
const LAST_OWN_EXIT_CODE = 127;

interface ResumedContainer {
  /** From the saved state. */
  readonly saved: ContainerStatus;
  /** It had ended, and its restart was due. So its next start counts. */
  readonly isRestart: boolean;
  /** It is an init container that has done its work, and does not run again. */
  readonly hasCompleted: boolean;
  readonly settledUs: Micros;
  /** An exit before this instant is put down to the reload. */
  excusedUntilUs: Micros;
  /** The container that continues it. Undefined until that is created. */
  id: string | undefined;
}

/** Call this before the kubelet starts. */
export function resumeContainers(machine: Machine, podUid: string, pod: SavedPod, nowUs: Micros): void {
  const { spec, status } = pod;
  const settledUs = nowUs + SETTLING_US;
  const resumed = slot(machine.kernel, SLOT, () => new Map<string, ResumedContainer>());
  const note = (containers: readonly Container[] = [], statuses: readonly ContainerStatus[] = []): void => {
    for (const saved of statuses) {
      const container = containers.find(({ name }) => name === saved.name);
      const isRestart = awaitsRestart(spec, container, saved);
      const isDone = containers === spec.initContainers && saved.state?.terminated?.exitCode === 0;
      const hasCompleted = isDone && container !== undefined && hasLastingResult(pod, container);
      resumed.set(`${podUid}/${saved.name}`, {
        saved,
        isRestart,
        hasCompleted,
        settledUs,
        excusedUntilUs: settledUs,
        id: undefined,
      });
    }
  };
  note(spec.initContainers, status.initContainerStatuses);
  note(spec.containers, status.containerStatuses);
}

/** Call this when the user changes something. From then on, a container that exits may have a real reason. */
export function endExcuses(machine: Machine, nowUs: Micros): void {
  for (const resumed of resumedOn(machine)?.values() ?? [])
    resumed.excusedUntilUs = Math.min(resumed.excusedUntilUs, nowUs);
}

/** Whether an init container did its work before the reload, and has not run since. */
export function hasCompletedBefore(machine: Machine, podUid: string, name: string): boolean {
  const resumed = find(machine, podUid, name);
  return resumed?.hasCompleted === true && resumed.id === undefined;
}

/** The restart count of a container's first start after a reload. Undefined for every other start. */
export function resumedAttempt(machine: Machine, podUid: string, name: string): number | undefined {
  const resumed = find(machine, podUid, name);
  return resumed === undefined || resumed.id !== undefined
    ? undefined
    : resumed.saved.restartCount + Number(resumed.isRestart);
}

/** Whether the next start continues a container that was ready before the reload. */
export function continuesReady(machine: Machine, podUid: string, name: string): boolean {
  const resumed = find(machine, podUid, name);
  return resumed !== undefined && resumed.id === undefined && resumed.saved.ready;
}

/** Call this with each container that the kubelet has created. */
export function noteCreated(machine: Machine, { podUid, name, id }: CriContainer): void {
  const resumed = find(machine, podUid, name);
  if (resumed !== undefined) resumed.id ??= id;
}

/**
 * Until this instant, a container that was ready before the reload may need a moment to be ready again. Undefined for
 * all others.
 */
export function settlesAtUs(machine: Machine, { podUid, name, id }: CriContainer): Micros | undefined {
  const resumed = find(machine, podUid, name);
  return resumed?.id === id && resumed.saved.ready ? resumed.settledUs : undefined;
}

/** Whether a container that worked before the reload has given up because something that it needs is not back yet. */
export function hasStartedTooEarly(machine: Machine, container: CriContainer): boolean {
  const { podUid, name, state, exitCode, finishedAtUs } = container;
  const hasFailed = state === 'exited' && exitCode > 0 && exitCode <= LAST_OWN_EXIT_CODE;
  const wasReady = settlesAtUs(machine, container) !== undefined;
  return hasFailed && wasReady && finishedAtUs < (find(machine, podUid, name)?.excusedUntilUs ?? 0);
}

/** The next start of a removed container is its first after the reload again. */
export function forgetStart(machine: Machine, { podUid, name }: CriContainer): void {
  const resumed = find(machine, podUid, name);
  if (resumed !== undefined) resumed.id = undefined;
}

/** Whether the status shows a run that began before the reload. */
export function continuesRun(machine: Machine, podUid: string, { name, state }: ContainerStatus): boolean {
  const startedAt = find(machine, podUid, name)?.saved.state?.running?.startedAt;
  return startedAt !== undefined && startedAt === state?.running?.startedAt;
}

/** Adds what the runtime cannot know to the status of a container. `previous` is its last reported status. */
export function withSavedRun(
  machine: Machine,
  podUid: string,
  status: ContainerStatus,
  previous: ContainerStatus | undefined,
): ContainerStatus {
  const resumed = find(machine, podUid, status.name);
  if (resumed?.hasCompleted === true && resumed.id === undefined) return resumed.saved;
  if (resumed?.id === undefined || status.containerID?.endsWith(resumed.id) !== true) return status;
  const { saved, isRestart } = resumed;
  const lastState = status.lastState?.terminated === undefined ? lastStateOf(resumed) : status.lastState;
  if (isRestart || !saved.ready || status.state?.running === undefined) return { ...status, lastState };
  // While it starts up, an old start time and an old crash would both look like the reason why it is not ready.
  const isBack =
    status.ready || (previous?.containerID === status.containerID && continuesRun(machine, podUid, previous));
  return isBack && saved.state?.running !== undefined ? { ...status, state: saved.state, lastState } : status;
}

interface SavedPod {
  readonly spec: PodSpec;
  readonly status: PodStatus;
  /** Whether the saved state has files of the emptyDir with this name. */
  hasFilesIn(volume: string): boolean;
}

function find(machine: Machine, podUid: string, name: string): ResumedContainer | undefined {
  return resumedOn(machine)?.get(`${podUid}/${name}`);
}

function resumedOn(machine: Machine): Map<string, ResumedContainer> | undefined {
  return machine.kernel.get(SLOT) as Map<string, ResumedContainer> | undefined;
}

/**
 * Whether the work of an init container outlasts a reload, so that a second run would repeat it. Settings of the kernel
 * and the pod's network do not, and a saved state may lack an emptyDir's files. RestartAllContainers needs every
 * container in the runtime.
 */
function hasLastingResult(
  { spec, hasFilesIn }: SavedPod,
  { restartPolicy, securityContext, volumeMounts = [] }: Container,
): boolean {
  const changesKernel =
    securityContext?.privileged === true ||
    (securityContext?.capabilities?.add ?? []).some((name) => name.endsWith('_ADMIN'));
  const isEmptyDir = (name: string): boolean =>
    spec.volumes?.some((volume) => volume.name === name && volume.emptyDir !== undefined) === true;
  const emptyDirs = volumeMounts.map(({ name }) => name).filter(isEmptyDir);
  const hasLostFiles = emptyDirs.length > 0 && !emptyDirs.some(hasFilesIn);
  return (
    restartPolicy !== 'Always' && spec.hostNetwork !== true && !changesKernel && !hasLostFiles && !canRestartAll(spec)
  );
}

/**
 * An init container that has succeeded is ready. It may run again after a reload, but Kubernetes would not have
 * restarted it.
 */
function awaitsRestart(
  spec: PodSpec,
  container: Container | undefined,
  { state, lastState, ready }: ContainerStatus,
): boolean {
  if (state?.terminated !== undefined) return !ready && restartsAfter(spec, container, state.terminated.exitCode);
  return state?.waiting !== undefined && lastState?.terminated !== undefined;
}

function lastStateOf({ saved, isRestart }: ResumedContainer): ContainerState {
  return (isRestart && saved.state?.terminated !== undefined ? saved.state : saved.lastState) ?? {};
}
