// Reads the tries of a Job and the waits between them. A try is a pod, or with OnFailure a run of its container.
import { finishedCondition } from '../../../api/batch/job/finished.ts';
import type { Job } from '../../../api/batch/job/types.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import {
  backoffOfIndex,
  nextBackoff,
  noBackoff,
  remainingMs,
} from '../../../components/controllers/job/job-backoff.ts';
import { isFailed, isTracked } from '../../../components/controllers/job/job-pods.ts';
import { periodText } from '../../../pictures/inside/amounts.ts';
import type { Words } from '../../../pictures/inside/lane-types.ts';
import type { JobTry } from '../../../pictures/inside/workload/workload-types.ts';
import { STATES } from '../../../pictures/legend/states.ts';
import type { PodLife } from './pod-lives.ts';
import type { Situation } from './situation.ts';
import { versionAt } from './workload-source.ts';

export interface PodEnd {
  readonly life: PodLife;
  readonly pod: Pod;
  readonly atUs: number;
  readonly hasFailed: boolean;
}

export interface BackOff {
  readonly fromUs: number;
  readonly toUs: number;
  readonly words: string;
}

/**
 * Oldest first, up to the present. A pod that the Job deletes for a suspension loses its finalizer first, and does not
 * count.
 */
export function podEnds({ lives, workload }: Situation<Job>): readonly PodEnd[] {
  const ends = lives.flatMap((life) => {
    const end = life.versions.find(({ value }) => value.status.phase === 'Succeeded' || isFailed(value, workload));
    if (end === undefined || (end.value.metadata.deletionTimestamp !== undefined && !isTracked(end.value))) return [];
    return [{ life, pod: end.value, atUs: end.timeUs, hasFailed: end.value.status.phase !== 'Succeeded' }];
  });
  return ends.sort((a, b) => a.atUs - b.atUs);
}

/**
 * By the controller's own rule. A wait ends early with the next end or start of a pod, and none follows the last
 * failure.
 */
export function backOffsOf({ source, workload, lives }: Situation<Job>, ends: readonly PodEnd[]): readonly BackOff[] {
  const { calendar } = source;
  const { backoffLimit = 0, backoffLimitPerIndex, podFailurePolicy } = workload.spec;
  const isOver = finishedCondition(source.life.last) !== undefined;
  let [backoff, failures] = [noBackoff, 0];
  return ends.flatMap(({ pod, atUs, hasFailed }, index) => {
    backoff = nextBackoff(backoff, hasFailed ? [] : [pod], hasFailed ? [pod] : [], calendar);
    if (!hasFailed) return [];
    failures++;
    const own = backoffLimitPerIndex === undefined ? backoff : backoffOfIndex(pod, calendar);
    const isLast = backoffLimitPerIndex === undefined ? failures > backoffLimit : own.failures > backoffLimitPerIndex;
    const nextUs = lives.find(({ createdUs }) => createdUs > atUs)?.createdUs;
    if (nextUs === undefined && (isOver || (isLast && podFailurePolicy === undefined))) return [];
    const waitUs = 1000 * remainingMs(own, { calendar, nowUs: own.lastFailureUs });
    const dueUs = own.lastFailureUs + waitUs;
    const toUs = Math.min(dueUs, nextUs ?? Infinity, ends[index + 1]?.atUs ?? Infinity);
    return toUs > atUs ? [{ fromUs: atUs, toUs, words: toUs === dueUs ? periodText(waitUs) : '' }] : [];
  });
}

export function endedTry({ source, isAssumed }: Situation<Job>, { life, pod, hasFailed }: PodEnd): JobTry {
  const { name, deletionTimestamp } = pod.metadata;
  const failure =
    deletionTimestamp === undefined ? (pod.status.reason ?? exitWords(versionAt(life, source.atUs) ?? pod)) : 'deleted';
  const success = { words: 'exit 0', tone: isAssumed ? 'assumed' : STATES.done.tone } as const;
  return {
    ...{ title: `Pod ${name}`, name, hasEnded: true, opens: { kind: 'pod', name: keyOf(pod) } },
    state: hasFailed ? 'failing' : 'done',
    status: hasFailed ? { words: failure, tone: 'bad' } : success,
  };
}

/** As the controller counts them for backoffLimit. */
export function restartCountOf({ status: { initContainerStatuses = [], containerStatuses = [] } }: Pod): number {
  return [...initContainerStatuses, ...containerStatuses].reduce((sum, { restartCount }) => sum + restartCount, 0);
}

export function restartTries(pod: Pod): readonly JobTry[] {
  const { name } = pod.metadata;
  return Array.from({ length: restartCountOf(pod) }, (_, index) => ({
    title: `Pod ${name}`,
    name,
    state: 'failing',
    status: { words: `restart ${index + 1}`, tone: 'bad' },
    hasEnded: true,
    opens: { kind: 'pod', name: keyOf(pod) },
  }));
}

function exitWords({ status: { initContainerStatuses = [], containerStatuses = [] } }: Pod): Words {
  const exit = [...containerStatuses, ...initContainerStatuses].find(({ state }) => state?.terminated?.exitCode)?.state
    ?.terminated;
  if (exit === undefined) return 'failed';
  return exit.reason && exit.reason !== 'Error' ? [exit.reason, `exit ${exit.exitCode}`] : `exit ${exit.exitCode}`;
}
