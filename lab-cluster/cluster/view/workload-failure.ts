// Says whether a workload fails, and what its note shows: a short title, the field to look at, and the value that is wrong.
import type { ContainerStateTerminated, ContainerStatus, Pod } from '../../api/core/pod/types.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { type Path, valueAt } from '../../api/shared/schema/field-path.ts';
import { parseDateMs } from '../../base/sim/parse-date.ts';
import type { Failure } from '../../clients/application/diagram/problems.ts';
import { workloadOf } from '../../clients/application/workload.ts';
import { FAILED_PROBE } from './failed-probe.ts';
import { containerFailure } from './pod-health.ts';
import type { RunningPod, RunningWorkload } from './running-workloads.ts';

export interface WorkloadFailure extends Pick<Failure, 'path' | 'note'> {
  /** Kubernetes' word for it. */
  readonly reason: string;
  /** The pod that shows it, if any. */
  readonly pod: Pod | undefined;
  /** Set if a container of the pod has ended by itself with an error. */
  readonly crash?: { readonly container: string; readonly end: ContainerStateTerminated };
}

/** A pod may wait this long for a claim or another object of the same file. Timestamps have whole seconds. */
const SETTLE_MS = 3_000;
const STUCK_MS = 60_000;
/** A restarted container has recovered when it has run this much longer than before. */
const RECOVERY_MS = 10_000;
/** After a longer run, the first end of a container is an accident. The kubelet forgets all ends after ten minutes. */
const FIRST_RUN_MS = 60_000;
const LATER_RUN_MS = 600_000;

const TITLES: readonly (readonly [RegExp, string])[] = [
  [/Image/, 'The image cannot be pulled.'],
  [/OOMKilled/, 'The container runs out of memory.'],
  [/Unschedulable/, 'No node fits the pod.'],
  [/Unhealthy/, 'The probe fails.'],
  [/CreateContainer|RunContainer|StartError|CannotRun/, 'The container cannot start.'],
  [/CrashLoop|Error|ExitCode/, 'The container crashes.'],
  [/FailedCreate/, 'The pods are rejected.'],
  [/ProgressDeadline/, 'The rollout is stuck.'],
  [/BackoffLimit|Deadline|FailurePolicy|FailedIndexes/, 'The Job has failed.'],
  [/Evicted/, 'The pod was evicted.'],
];

/** `undecided`: time alone can turn the state into a failure. A workload in a crash loop fails also while its container runs. */
export function failureOf(object: KubeObject, { loop, pods }: RunningWorkload, dateMs: number): WorkloadFailure | 'undecided' | undefined {
  const ageOf = ({ pod }: RunningPod): number => dateMs - parseDateMs(pod.metadata.creationTimestamp);
  const live = pods.filter(({ row, pod }) => row.health !== 'ended' && (pod.status.phase !== 'Failed' || object.kind === 'Pod'));
  const broken = live.filter(({ row }) => row.health === 'broken');
  const settled = broken.find((each) => ageOf(each) >= SETTLE_MS);
  if (settled !== undefined) return described(object, settled.row.healthReason, settled.pod);
  if (broken.length > 0) return 'undecided';
  const looping = live.find(({ pod }) => statusesOf(pod).some((status) => isLooping(status, dateMs)));
  if (looping !== undefined) return ageOf(looping) < SETTLE_MS ? 'undecided' : described(object, 'CrashLoopBackOff', looping.pod);
  if (loop?.health === 'broken') return described(object, loop.healthReason, undefined);
  const { generation, creationTimestamp } = object.metadata;
  if (object.kind === 'DaemonSet' && loop?.desired === 0 && valueAt(object, ['status', 'observedGeneration']) === generation) {
    const failure = {
      reason: 'no matching node',
      pod: undefined,
      path: ['spec', 'template', 'spec'],
      note: { title: 'No node fits the pods.' },
    };
    return dateMs - parseDateMs(creationTimestamp) < SETTLE_MS ? 'undecided' : failure;
  }
  const pending = live.filter(({ pod }) => pod.status.phase === 'Pending');
  const stuck = pending.find((each) => ageOf(each) >= STUCK_MS);
  if (stuck === undefined) return pending.length > 0 ? 'undecided' : undefined;
  return {
    reason: stuck.row.status,
    pod: stuck.pod,
    path: ['spec'],
    note: { title: 'The pod is still waiting.', wrong: statusRow(stuck.row.status) },
  };
}

function statusesOf({ status }: Pod): readonly ContainerStatus[] {
  return [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])];
}

function isLooping({ state, lastState, restartCount }: ContainerStatus, dateMs: number): boolean {
  const [since, end] = [state?.running?.startedAt, lastState?.terminated];
  // A container that ended with its machine has no fault.
  if (!since || !end?.startedAt || !end.finishedAt || end.reason === 'Unknown') return false;
  const ranMs = parseDateMs(end.finishedAt) - parseDateMs(end.startedAt);
  return ranMs < (restartCount > 1 ? LATER_RUN_MS : FIRST_RUN_MS) && dateMs - parseDateMs(since) < ranMs + RECOVERY_MS;
}

function statusRow(value: string): Failure['note']['wrong'] {
  return { label: 'Status', value };
}

function described(object: KubeObject, reason: string, pod: Pod | undefined): WorkloadFailure {
  const statuses = pod === undefined ? [] : statusesOf(pod);
  const status =
    statuses.find((each) => containerFailure(each) !== undefined) ??
    statuses.find(({ lastState }) => lastState?.terminated !== undefined) ??
    statuses.find(({ ready }) => !ready);
  const at: Path = workloadOf(object)?.containers.find(({ container }) => container.name === status?.name)?.path ?? ['spec'];
  const end = status?.state?.terminated ?? status?.lastState?.terminated;
  const word = end?.reason === 'OOMKilled' ? end.reason : end?.reason === 'StartError' ? end.reason : reason;
  const title = TITLES.find(([pattern]) => pattern.test(word))?.[1] ?? 'The pods fail.';
  const field = (label: string, ...steps: string[]): WorkloadFailure | undefined => {
    const value = valueAt(object, [...at, ...steps]);
    const isShort = typeof value === 'string' || typeof value === 'number';
    return isShort ? { reason, pod, path: [...at, ...steps], note: { title, wrong: { label, value: String(value) } } } : undefined;
  };
  const plain = { reason, pod, path: at, note: { title, wrong: statusRow(reason) } };
  if (word.includes('Image')) return field('Image', 'image') ?? plain;
  if (word === 'OOMKilled') return field('Limit', 'resources', 'limits', 'memory') ?? plain;
  if (reason === FAILED_PROBE)
    return field('Path', 'readinessProbe', 'httpGet', 'path') ?? field('Port', 'readinessProbe', 'tcpSocket', 'port') ?? plain;
  if (end === undefined || !/CrashLoop|Error|ExitCode/.test(word) || word === 'StartError') return plain;
  // A container that a liveness probe stops may end with any code, but one without such a probe has ended by itself.
  const isProbed = ['livenessProbe', 'startupProbe'].some((probe) => valueAt(object, [...at, probe]) !== undefined);
  const isStopped = isProbed && [0, 137, 143].includes(end.exitCode);
  const ends = (status?.restartCount ?? 0) + (status?.state?.running === undefined ? 1 : 0);
  const repeated = isStopped ? 'The container keeps restarting.' : 'The container keeps exiting.';
  const ending = !isStopped && end.exitCode !== 0 ? title : ends > 1 ? repeated : 'The container exited once.';
  if (isStopped && ends === 1 && status?.state?.running !== undefined)
    return { ...plain, note: { title: 'The container has restarted once.' } };
  const crash = !isStopped && end.exitCode !== 0 && { crash: { container: status?.name ?? '', end } };
  return { ...plain, ...crash, note: { title: ending, wrong: { label: 'Exit code', value: String(end.exitCode) } } };
}
