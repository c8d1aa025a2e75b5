// Computes a pod's status, with its phase and conditions, from the statuses of its containers. Pure functions.
// Models pkg/kubelet/kubelet_pods.go generateAPIPodStatus and pkg/kubelet/status/generate.go.
import type { Container } from '../../../api/core/pod/spec/container.ts';
import { canRestartAll, RESTARTING_ALL, restartsAfter } from '../../../api/core/pod/spec/restart-rules.ts';
import type {
  ContainerStatus,
  Pod,
  PodPhase,
  PodStatus,
  ContainerStateTerminated,
} from '../../../api/core/pod/types.ts';
import type { Condition } from '../../../api/shared/object/object.ts';
import type { Release } from '../../../api/shared/releases/release.ts';
import type { Now } from '../../../base/sim/sim.ts';
import { deadlineExceeded, isPastDeadline } from './active-deadline.ts';
import { containerStatus, type ContainerVerdicts, type WaitingReason } from './container-status.ts';
import { ephemeralStatuses } from './ephemeral-containers.ts';
import { resourceSums } from './pod-level-resources.ts';
import type { PendingResize, ResizeInProgress, Refusal } from './refusals.ts';
import { newestSandbox, readySandbox, type RuntimePod } from './pod-cache.ts';
import { emptyMap } from './rare-map.ts';
import { containersToRemove, withRemovedInstance } from './restart-all.ts';
import { withEndedContainers } from './terminated-status.ts';
import type { Editable } from '../../../api/shared/object/writable.ts';

export interface PodStatusInputs {
  readonly pod: Pod;
  readonly release: Release;
  /** The last reported status. Unchanged conditions keep their transition times. */
  readonly previous: PodStatus;
  readonly runtime: RuntimePod;
  readonly waiting: ReadonlyMap<string, WaitingReason>;
  readonly verdicts: ContainerVerdicts;
  /** True after all containers have stopped permanently. */
  readonly terminal: boolean;
  /** Why the kubelet evicts the pod. */
  readonly evicted: string | undefined;
  readonly rejected?: Refusal | undefined;
  readonly resize: PendingResize | undefined;
  /** The containers do not have their new resources yet. */
  readonly resizing: ResizeInProgress | undefined;
  readonly hostIp: string;
  readonly runtimeName: string;
  readonly now: Now;
  /** Adds what a container had before a reload. `last` is its last reported status. */
  readonly withSavedRun?: (status: ContainerStatus, last: ContainerStatus | undefined) => ContainerStatus;
}

export function generatePodStatus(inputs: PodStatusInputs): PodStatus {
  const { pod, previous, runtime, hostIp, now } = inputs;
  const { spec } = pod;
  const waitingFor = (spec.initContainers?.length ?? 0) > 0 ? 'PodInitializing' : 'ContainerCreating';
  // No container of a deleted pod is due for a restart, so each shows its last end.
  const showsLastEnds = inputs.terminal && pod.metadata.deletionTimestamp !== undefined;
  const common = {
    runtime,
    waiting: showsLastEnds ? emptyMap<WaitingReason>() : inputs.waiting,
    verdicts: inputs.verdicts,
    calendar: now.calendar,
    runtimeName: inputs.runtimeName,
    waitingFor,
    restartPolicy: spec.restartPolicy ?? 'Always',
  };
  const statusOf = (container: Container, init: boolean): ContainerStatus => {
    const found = withActualResources(containerStatus(container, common, init), inputs.resizing);
    const last = (init ? previous.initContainerStatuses : previous.containerStatuses)?.find(
      ({ name }) => name === container.name,
    );
    const counted = withKnownRestarts(inputs.withSavedRun?.(found, last) ?? found, last);
    return canRestartAll(spec) ? withRemovedInstance(counted, previous) : counted;
  };
  const initStatuses = spec.initContainers?.map((container) => statusOf(container, true)) ?? [];
  const statuses = spec.containers.map((container) => statusOf(container, false));
  const isLate = isPastDeadline(pod, previous, now);
  const { evicted, rejected } = inputs;
  const isCutShort = isLate || evicted !== undefined || rejected !== undefined;
  const hasInitialized = initStatuses.length > 0 && hasMainContainer(pod, runtime);
  const computed = isCutShort
    ? 'Failed'
    : phaseOf(pod, initStatuses, statuses, { terminal: inputs.terminal, hasInitialized });
  // A final phase is reported only after the containers and the sandbox have stopped. Until then the old phase remains.
  const ended = computed === 'Succeeded' || computed === 'Failed';
  const phase = ended && !inputs.terminal ? (previous.phase ?? 'Pending') : computed;
  const sandbox = newestSandbox(runtime);
  const ip = sandbox?.ip ?? previous.podIP ?? '';
  const status: { -readonly [Key in keyof PodStatus]: PodStatus[Key] } = {
    phase,
    conditions: conditionsOf({
      pod,
      computed,
      hasInitialized,
      initStatuses,
      statuses,
      previous,
      runtime,
      release: inputs.release,
      now,
      evicted,
      resize: inputs.resize,
      resizing: inputs.resizing,
    }),
    hostIP: hostIp,
    hostIPs: sameIps(previous.hostIPs, hostIp),
    startTime: previous.startTime ?? now.calendar.timestamp(now.nowUs),
    containerStatuses: statuses.length > 1 ? statuses.toSorted(byName) : statuses,
    observedGeneration: pod.metadata.generation ?? 0,
  };
  if (ip !== '') {
    status.podIP = ip;
    status.podIPs = sameIps(previous.podIPs, ip);
  }
  if (initStatuses.length > 0) status.initContainerStatuses = initStatuses;
  const debuggers = ephemeralStatuses(pod, common);
  if (debuggers !== undefined) status.ephemeralContainerStatuses = debuggers;
  if (inputs.release.has('InPlacePodLevelResourcesVerticalScaling')) Object.assign(status, resourceSums(spec));
  keepOtherFields(status, previous);
  if (inputs.terminal) Object.assign(status, withEndedContainers(status));
  if (isLate && inputs.terminal) Object.assign(status, deadlineExceeded);
  if (evicted !== undefined && inputs.terminal) Object.assign(status, { reason: 'Evicted', message: evicted });
  if (rejected !== undefined && inputs.terminal) Object.assign(status, rejection(rejected));
  return status;
}

/** After a resize has failed, a running container still has its old resources. */
function withActualResources(status: ContainerStatus, resizing: ResizeInProgress | undefined): ContainerStatus {
  if (resizing?.error === undefined || status.state?.running === undefined) return status;
  const { containers, initContainers = [] } = resizing.from.spec;
  const before = [...containers, ...initContainers].find(({ name }) => name === status.name);
  return { ...status, resources: before?.resources ?? {} };
}

/** A container that the runtime does not have keeps its count, as in convertToAPIContainerStatuses. */
function withKnownRestarts(status: ContainerStatus, last: ContainerStatus | undefined): ContainerStatus {
  return last !== undefined && last.restartCount > status.restartCount
    ? { ...status, restartCount: last.restartCount }
    : status;
}

function byName(one: ContainerStatus, other: ContainerStatus): number {
  return one.name < other.name ? -1 : 1;
}

/** Containers of an earlier sandbox do not count, because a new sandbox begins with the init containers again. */
function hasMainContainer({ spec }: Pod, runtime: RuntimePod): boolean {
  const sandbox = newestSandbox(runtime);
  return runtime.containers.some(
    ({ name, sandboxId }) => sandboxId === sandbox?.id && spec.containers.some((main) => main.name === name),
  );
}

/**
 * Fields that other components write, or that never change. The nominated node has no use once the pod has its node.
 */
function keepOtherFields(status: Editable<PodStatus>, previous: PodStatus): void {
  if (previous.qosClass !== undefined) status.qosClass = previous.qosClass;
  if (previous.reason !== undefined) status.reason = previous.reason;
  if (previous.message !== undefined) status.message = previous.message;
  if (previous.resourceClaimStatuses !== undefined) status.resourceClaimStatuses = previous.resourceClaimStatuses;
  if (previous.extendedResourceClaimStatus !== undefined)
    status.extendedResourceClaimStatus = previous.extendedResourceClaimStatus;
}

/** The status of a pod that the kubelet rejects before it starts. Models rejectPod. */
export function rejectedPodStatus(pod: Pod, reason: string, message: string, hostIp: string, now: Now): PodStatus {
  return {
    ...pod.status,
    phase: 'Failed',
    ...rejection({ reason, message }),
    hostIP: hostIp,
    hostIPs: [{ ip: hostIp }],
    startTime: now.calendar.timestamp(now.nowUs),
    observedGeneration: pod.metadata.generation ?? 0,
  };
}

function rejection({ reason, message }: Refusal): Refusal {
  return { reason, message: `Pod was rejected: ${message}` };
}

function sameIps(
  previous: readonly { readonly ip: string }[] | undefined,
  ip: string,
): readonly { readonly ip: string }[] {
  return previous?.length === 1 && previous[0]?.ip === ip ? previous : [{ ip }];
}

interface Progress {
  readonly terminal: boolean;
  readonly hasInitialized: boolean;
}

/** Both lists of statuses have the order of the spec. */
function phaseOf(
  pod: Pod,
  init: readonly ContainerStatus[],
  statuses: readonly ContainerStatus[],
  { terminal, hasInitialized }: Progress,
): PodPhase {
  const restarts = (container: Container | undefined, { exitCode, reason }: ContainerStateTerminated): boolean =>
    reason === RESTARTING_ALL || restartsAfter(pod.spec, container, exitCode);
  for (const [index, status] of init.entries()) {
    if (pod.spec.initContainers?.[index]?.restartPolicy === 'Always') {
      const isStarting = status.started !== true && status.state?.terminated === undefined;
      if (isStarting && !terminal && !hasInitialized) return 'Pending';
      continue;
    }
    const ended = status.state?.terminated ?? status.lastState?.terminated;
    if (ended === undefined) return terminal ? 'Failed' : 'Pending';
    if (ended.exitCode !== 0)
      return terminal || !restarts(pod.spec.initContainers?.[index], ended) ? 'Failed' : 'Pending';
  }
  let running = 0;
  let stopped = 0;
  let succeeded = 0;
  let willRestart = false;
  for (const [index, { state, lastState }] of statuses.entries()) {
    const ended = state?.terminated ?? (state?.waiting === undefined ? undefined : lastState?.terminated);
    if (state?.running !== undefined) running += 1;
    else if (ended !== undefined) {
      stopped += 1;
      willRestart ||= restarts(pod.spec.containers[index], ended);
      if (ended.exitCode === 0) succeeded += 1;
    } else if (!terminal) return 'Pending';
  }
  if (running > 0) return 'Running';
  if (stopped === 0) return terminal ? 'Failed' : 'Pending';
  if (terminal) return succeeded === statuses.length ? 'Succeeded' : 'Failed';
  if (willRestart) return 'Running';
  return succeeded === stopped ? 'Succeeded' : 'Failed';
}

interface ConditionInputs {
  readonly pod: Pod;
  readonly computed: PodPhase;
  readonly hasInitialized: boolean;
  readonly initStatuses: readonly ContainerStatus[];
  readonly statuses: readonly ContainerStatus[];
  readonly previous: PodStatus;
  readonly runtime: RuntimePod;
  readonly release: Release;
  readonly now: Now;
  readonly evicted: string | undefined;
  readonly resize: PendingResize | undefined;
  readonly resizing: ResizeInProgress | undefined;
}

function conditionsOf(inputs: ConditionInputs): readonly Condition[] {
  const { pod, previous, now } = inputs;
  const observedGeneration = pod.metadata.generation ?? 0;
  const made: Condition[] = [];
  const add = (type: string, yes: boolean, reason?: string, message?: string): void => {
    const status = yes ? 'True' : 'False';
    const old = previous.conditions?.find((condition) => condition.type === type);
    const lastTransitionTime =
      (old?.status === status ? old.lastTransitionTime : undefined) ?? now.calendar.timestamp(now.nowUs);
    const condition: Editable<Condition> = {
      type,
      status,
      lastProbeTime: null,
      lastTransitionTime,
      observedGeneration,
    };
    if (reason !== undefined) condition.reason = reason;
    if (message !== undefined) condition.message = message;
    made.push(condition);
  };
  addSandboxReady(inputs, add);
  addInitialized(inputs, add);
  addReady(inputs, add);
  const scheduled = previous.conditions?.find((condition) => condition.type === 'PodScheduled');
  if (scheduled !== undefined)
    made.push(
      scheduled.observedGeneration === observedGeneration
        ? scheduled
        : Object.assign({}, scheduled, { observedGeneration }),
    );
  else add('PodScheduled', true);
  if (canRestartAll(pod.spec)) addRestartingAll(inputs, add);
  if (inputs.evicted !== undefined) add('DisruptionTarget', true, 'TerminationByKubelet', inputs.evicted);
  if (inputs.resize !== undefined) add('PodResizePending', true, inputs.resize.reason, inputs.resize.message);
  if (inputs.resizing) add('PodResizeInProgress', true, inputs.resizing.error && 'Error', inputs.resizing.error);
  for (const condition of previous.conditions ?? []) {
    if (condition.type.startsWith('PodResize')) continue;
    // Other components own the conditions of readiness gates and disruptions.
    if (!made.some(({ type }) => type === condition.type)) made.push(condition);
  }
  return made;
}

type AddCondition = (type: string, yes: boolean, reason?: string, message?: string) => void;

function addSandboxReady({ runtime, release }: ConditionInputs, add: AddCondition): void {
  const [type, isReady] = ['PodReadyToStartContainers', readySandbox(runtime) !== undefined];
  if (isReady || !release.has('SandboxConditionHasMessage')) add(type, isReady);
  else
    add(
      type,
      false,
      'PodSandboxNotReady',
      runtime.sandboxes.length === 0 ? 'no pod sandbox exists' : 'pod sandbox is not ready',
    );
}

function addRestartingAll({ pod, runtime, previous, computed }: ConditionInputs, add: AddCondition): void {
  const type = 'AllContainersRestarting';
  if (computed === 'Succeeded' || computed === 'Failed')
    add(type, false, computed === 'Failed' ? 'PodFailed' : 'PodCompleted');
  else if (containersToRemove(pod, runtime, previous).length === 0) add(type, false);
  else add(type, true, 'RestartAllContainersStarted', 'container exited with restart policy rule');
}

function addInitialized(inputs: ConditionInputs, add: AddCondition): void {
  const { pod, computed, hasInitialized, initStatuses, statuses, previous, release } = inputs;
  if (computed === 'Succeeded') return add('Initialized', true, 'PodCompleted');
  if (initStatuses.length === 0 || hasInitialized) return add('Initialized', true);
  const incomplete = initStatuses
    .filter((status, index) =>
      pod.spec.initContainers?.[index]?.restartPolicy === 'Always' ? status.started !== true : !status.ready,
    )
    .map((status) => status.name);
  // Sidecars stop with their pod, which stays initialized once one of its containers has started.
  const hasEndedLater = computed === 'Failed' && statuses.some(({ containerID }) => containerID !== undefined);
  const staysInitialized =
    release.has('RestartAllContainersOnContainerExits') &&
    previous.conditions?.some(({ type, status }) => type === 'Initialized' && status === 'True');
  if (incomplete.length === 0 || hasEndedLater || staysInitialized) return add('Initialized', true);
  add('Initialized', false, 'ContainersNotInitialized', `containers with incomplete status: [${incomplete.join(' ')}]`);
}

function addReady({ pod, computed, initStatuses, statuses, previous }: ConditionInputs, add: AddCondition): void {
  if (computed === 'Succeeded' || computed === 'Failed') {
    const reason = computed === 'Succeeded' ? 'PodCompleted' : 'PodFailed';
    add('Ready', false, reason);
    return add('ContainersReady', false, reason);
  }
  const unready: string[] = [];
  initStatuses.forEach(({ name, ready }, index) => {
    if (!ready && pod.spec.initContainers?.[index]?.restartPolicy === 'Always') unready.push(name);
  });
  for (const { name, ready } of statuses) if (!ready) unready.push(name);
  const message = unready.length === 0 ? '' : `containers with unready status: [${unready.join(' ')}]`;
  const closed = pod.spec.readinessGates?.flatMap(({ conditionType }) => closedGate(conditionType, previous)) ?? [];
  if (unready.length > 0) add('Ready', false, 'ContainersNotReady', message);
  else if (closed.length > 0) add('Ready', false, 'ReadinessGatesNotReady', closed.join(', '));
  else add('Ready', true);
  if (unready.length > 0) add('ContainersReady', false, 'ContainersNotReady', message);
  else add('ContainersReady', true);
}

/** Why a readiness gate is closed. Empty if it is open. */
function closedGate(type: string, { conditions }: PodStatus): string[] {
  const status = conditions?.find((condition) => condition.type === type)?.status;
  if (status === undefined) return [`corresponding condition of pod readiness gate "${type}" does not exist.`];
  return status === 'True' ? [] : [`the status of pod readiness gate "${type}" is not "True", but ${status}`];
}
