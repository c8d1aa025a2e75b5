// What the Job controller reads from a pod: its index, whether it is counted already, whether it failed, and when it
// ended.
import type { Job } from '../../../api/batch/job/types.ts';
import { podCondition } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Calendar } from '../../../base/sim/calendar.ts';
import type { Micros } from '../../../base/sim/sim.ts';

/** Keeps a pod until the Job's status counts it, so that a deleted pod is never forgotten. */
export const TRACKING_FINALIZER = 'batch.kubernetes.io/job-tracking';
export const COMPLETION_INDEX = 'batch.kubernetes.io/job-completion-index';
/** How often the pods of this index have failed before. */
export const INDEX_FAILURES = 'batch.kubernetes.io/job-index-failure-count';
/** Those of them that a failure policy ignored. */
export const IGNORED_FAILURES = 'batch.kubernetes.io/job-index-ignored-failure-count';

const INT32_MAX = 2 ** 31 - 1;

/** Whether the pod still waits to be counted. */
export function isTracked({ metadata }: Pod): boolean {
  return metadata.finalizers?.includes(TRACKING_FINALIZER) ?? false;
}

export function isIndexed({ spec }: Job): boolean {
  return spec.completionMode === 'Indexed';
}

/** The pod's completion index, if the annotation is valid. Users can write it too. */
function completionIndexOf({ metadata }: Pod): number | undefined {
  const text = metadata.annotations?.[COMPLETION_INDEX];
  return text !== undefined && /^\+?\d+$/.test(text) ? Number(text) : undefined;
}

/** The pod's completion index, if the Job has such an index. */
export function validIndexOf(pod: Pod, { spec }: Job): number | undefined {
  const index = completionIndexOf(pod);
  return index !== undefined && index < (spec.completions ?? 0) ? index : undefined;
}

export function indexesOf(pods: readonly Pod[]): ReadonlySet<number> {
  return new Set(pods.map(completionIndexOf).filter((index) => index !== undefined));
}

/** The value of one of the two annotations that count failures. */
export function failureCount({ metadata }: Pod, annotation: typeof INDEX_FAILURES | typeof IGNORED_FAILURES): number {
  const text = metadata.annotations?.[annotation] ?? '';
  return /^\+?\d+$/.test(text) && Number(text) <= INT32_MAX ? Number(text) : 0;
}

/** Whether the Job replaces a pod only when it has ended, and not already when it is being deleted. */
export function replacesOnlyEnded({ spec }: Job): boolean {
  return spec.podReplacementPolicy === 'Failed' || spec.podFailurePolicy !== undefined;
}

export function isFailed({ status, metadata }: Pod, job: Job): boolean {
  if (status.phase === 'Failed') return true;
  if (replacesOnlyEnded(job)) return false;
  // A deleted pod whose node is gone never becomes Failed.
  return metadata.deletionTimestamp !== undefined && status.phase !== 'Succeeded';
}

export function isTerminating({ status, metadata }: Pod): boolean {
  return metadata.deletionTimestamp !== undefined && status.phase !== 'Succeeded' && status.phase !== 'Failed';
}

/**
 * When the pod ended: with its last container, or else the best estimate. Models getFinishedTime of backoff_utils.go.
 */
export function endedUs(pod: Pod, calendar: Calendar): Micros {
  const ends = (pod.status.containerStatuses ?? []).map(({ state }) => state?.terminated?.finishedAt ?? undefined);
  if (ends.length > 0 && ends.every((end) => end !== undefined))
    return Math.max(...ends.map((end) => calendar.instantOf(end)));
  const ready = podCondition(pod, 'Ready');
  if (ready?.status === 'False' && ready.lastTransitionTime !== undefined)
    return calendar.instantOf(ready.lastTransitionTime);
  const { deletionTimestamp, deletionGracePeriodSeconds = 0, creationTimestamp } = pod.metadata;
  if (deletionTimestamp !== undefined)
    return calendar.instantOf(deletionTimestamp) - deletionGracePeriodSeconds * 1_000_000;
  return calendar.instantOf(creationTimestamp);
}
