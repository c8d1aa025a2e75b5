// The columns READY, STATUS and RESTARTS of `kubectl get pods`. Tables, tree view and cluster view all use these
// functions.
// Models pkg/printers/internalversion/printers.go printPod.
import { dateOf } from '../../../base/sim/calendar.ts';
import type { Release } from '../../shared/releases/release.ts';
import { ageOf } from '../../shared/time/age.ts';
import { isPodReady, podCondition } from './readiness.ts';
import type { Container } from './spec/container.ts';
import type { ContainerStatus, Pod } from './types.ts';

/**
 * For example `1/2`: ready containers and sidecars of all. While init containers run, only the sidecars before them
 * count.
 */
export function printedReadiness(pod: Pod): string {
  const { seen, word } = initProgress(pod);
  const sidecars = sidecarsOf(pod);
  let ready = 0;
  for (const status of seen) if (sidecars.has(status.name) && isUp(status) && status.ready) ready++;
  if (word === undefined || isInitialized(pod)) {
    for (const { ready: isReady, state } of pod.status.containerStatuses ?? []) {
      if (isReady && state?.running !== undefined && !state.waiting?.reason && state.terminated === undefined) ready++;
    }
  }
  const sidecarCount = (pod.spec.initContainers ?? []).filter(isSidecar).length;
  return `${ready}/${(pod.spec.containers ?? []).length + sidecarCount}`;
}

/** For example `Running`, `CrashLoopBackOff`, `Init:0/1` or `Terminating`. */
export function printedStatus(pod: Pod, release?: Release): string {
  const { status } = pod;
  let word: string = status.reason || status.phase || '';
  if (podCondition(pod, 'PodScheduled')?.reason === 'SchedulingGated') word = 'SchedulingGated';
  const initializing = initProgress(pod).word;
  if (initializing !== undefined) word = initializing;
  if (initializing === undefined || isInitialized(pod)) word = containersWord(pod, word, release);
  if (pod.metadata.deletionTimestamp === undefined) return word;
  if (status.reason === 'NodeLost') return 'Unknown';
  return status.phase === 'Succeeded' || status.phase === 'Failed' ? word : 'Terminating';
}

interface InitProgress {
  /** Undefined once all init containers are done. */
  readonly word: string | undefined;
  /** The init containers up to the first unfinished one, or all. */
  readonly seen: readonly ContainerStatus[];
}

const NO_INIT_CONTAINERS: InitProgress = { word: undefined, seen: [] };
const NO_NAMES: ReadonlySet<string> = new Set();

function initProgress(pod: Pod): InitProgress {
  const statuses = pod.status.initContainerStatuses ?? [];
  if (statuses.length === 0) return NO_INIT_CONTAINERS;
  const sidecars = sidecarsOf(pod);
  const index = statuses.findIndex(
    (one) => one.state?.terminated?.exitCode !== 0 && !(sidecars.has(one.name) && one.started === true),
  );
  if (index < 0) return { word: undefined, seen: statuses };
  const { terminated, waiting } = statuses[index]?.state ?? {};
  const reason = terminated === undefined ? (waiting?.reason ?? '') : terminated.reason || exitWord(terminated);
  const hasReason = terminated !== undefined || (reason !== '' && reason !== 'PodInitializing');
  const word = hasReason ? `Init:${reason}` : `Init:${index}/${(pod.spec.initContainers ?? []).length}`;
  return { word, seen: statuses.slice(0, index + 1) };
}

/** Whether a sidecar is still running. One that has exited with code 0 counts like any finished init container. */
function isUp({ started, state }: ContainerStatus): boolean {
  return started === true && state?.terminated?.exitCode !== 0;
}

function containersWord(pod: Pod, before: string, release: Release | undefined): string {
  let word = before;
  let running = false;
  const statuses = pod.status.containerStatuses ?? [];
  for (let index = statuses.length - 1; index >= 0; index--) {
    const one = statuses[index] as ContainerStatus;
    const { waiting, terminated } = one.state ?? {};
    if (waiting?.reason) word = waiting.reason;
    else if (terminated !== undefined) word = terminated.reason || exitWord(terminated);
    else if (one.ready && one.state?.running !== undefined) running = true;
  }
  if (word !== 'Completed') return word;
  if (running && isPodReady(pod)) return 'Running';
  const failure = statuses.find(({ state }) => state?.terminated?.exitCode)?.state?.terminated;
  if (failure !== undefined && release?.has('PodStatusColumnShowsFailure') === true)
    return failure.reason || exitWord(failure);
  return running ? 'NotReady' : word;
}

function exitWord({ signal, exitCode }: { readonly signal?: number; readonly exitCode: number }): string {
  return signal !== undefined && signal !== 0 ? `Signal:${signal}` : `ExitCode:${exitCode}`;
}

/** For example `3 (24s ago)`. Counts init containers until they are done, then sidecars and containers. */
export function printedRestarts(pod: Pod, dateUs: number): string {
  const { seen, word } = initProgress(pod);
  const sidecars = sidecarsOf(pod);
  const isBusy = word !== undefined && !isInitialized(pod);
  const counted = isBusy
    ? seen
    : [...seen.filter(({ name }) => sidecars.has(name)), ...(pod.status.containerStatuses ?? [])];
  let restarts = 0;
  let last: string | undefined;
  for (const { restartCount, lastState } of counted) {
    restarts += restartCount;
    const finished = lastState?.terminated?.finishedAt ?? undefined;
    if (finished !== undefined && (last === undefined || dateOf(finished) > dateOf(last))) last = finished;
  }
  return restarts > 0 && last !== undefined ? `${restarts} (${ageOf(last, dateUs)} ago)` : String(restarts);
}

function isInitialized(pod: Pod): boolean {
  return podCondition(pod, 'Initialized')?.status === 'True';
}

function isSidecar({ restartPolicy }: Container): boolean {
  return restartPolicy === 'Always';
}

function sidecarsOf(pod: Pod): ReadonlySet<string> {
  const inits = pod.spec.initContainers ?? [];
  return inits.length === 0 ? NO_NAMES : new Set(inits.filter(isSidecar).map(({ name }) => name));
}
