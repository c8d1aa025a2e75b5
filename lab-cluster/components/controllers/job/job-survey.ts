// Counts what a Job's pods have achieved: those in its status, and those that have ended since.
import type { Job } from '../../../api/batch/job/types.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Calendar } from '../../../base/sim/calendar.ts';
import { type Backoff, nextBackoff, noBackoff } from './job-backoff.ts';
import { judgeFailure } from './job-failure-policy.ts';
import { countIndexes, hasIndex, type Indexes, readIndexes, withIndexes } from './job-indexes.ts';
import type { JobPass } from './job-pass.ts';
import {
  endedUs,
  failureCount,
  IGNORED_FAILURES,
  INDEX_FAILURES,
  indexesOf,
  isFailed,
  isIndexed,
  isTracked,
  validIndexOf,
} from './job-pods.ts';

export interface JobSurvey {
  readonly succeeded: number;
  readonly failed: number;
  readonly backoff: Backoff;
  /** Only for Jobs in the mode Indexed. */
  readonly indexes?: JobIndexes;
}

export interface JobIndexes {
  /** Those that the status has already. */
  readonly counted: Indexes;
  readonly succeeded: Indexes;
  /** Only with backoffLimitPerIndex. */
  readonly failed?: Indexes;
  /**
   * The last failed pod of each index that must run again. It keeps its finalizer until its replacement exists, because
   * the replacement takes over its number of failures.
   */
  readonly toReplace: ReadonlyMap<number, Pod>;
}

export function surveyJob(pass: JobPass): JobSurvey {
  const { job, key, tools } = pass;
  const { status } = job;
  const { succeeded: ended = [], failed: broken = [] } = status.uncountedTerminatedPods ?? {};
  const succeededPods = uncounted(pass, ended).filter((pod) => pod.status.phase === 'Succeeded');
  const failedPods = uncounted(pass, broken).filter((pod) => isFailed(pod, job));
  const counting = failedPods.filter((pod) => judgeFailure(job, pod).counts);
  const indexes = isIndexed(job) ? surveyIndexes(pass) : undefined;
  return {
    succeeded:
      indexes === undefined
        ? (status.succeeded ?? 0) + succeededPods.length + ended.length
        : countIndexes(indexes.succeeded),
    failed: (status.failed ?? 0) + counting.length + broken.length,
    backoff: nextBackoff(
      tools.memory.backoffs.get(key) ?? noBackoff,
      succeededPods,
      failedPods,
      tools.sim.clock.calendar,
    ),
    ...(indexes === undefined ? {} : { indexes }),
  };
}

/** The pods that neither the status nor a list of uncounted pods contains. Pods without a valid index never count. */
function uncounted({ job, pods, released }: JobPass, listed: readonly string[]): readonly Pod[] {
  const known = new Set(listed);
  return pods.filter((pod) => {
    const { uid } = pod.metadata;
    return (
      isTracked(pod) &&
      !known.has(uid) &&
      !released.has(uid) &&
      (!isIndexed(job) || validIndexOf(pod, job) !== undefined)
    );
  });
}

function surveyIndexes(pass: JobPass): JobIndexes {
  const { job, pods, tools } = pass;
  const { completions = 0, backoffLimitPerIndex } = job.spec;
  const counted = readIndexes(job.status.completedIndexes ?? '', completions);
  const indexesWhere = (test: (pod: Pod) => boolean): ReadonlySet<number> => {
    const found = pods.filter((pod) => isTracked(pod) && test(pod)).map((pod) => validIndexOf(pod, job));
    return new Set(found.filter((index) => index !== undefined));
  };
  const succeeded = withIndexes(
    counted,
    indexesWhere((pod) => pod.status.phase === 'Succeeded'),
  );
  if (backoffLimitPerIndex === undefined) return { counted, succeeded, toReplace: new Map() };
  const failed = withIndexes(
    readIndexes(job.status.failedIndexes ?? '', completions),
    indexesWhere((pod) => failsIndex(job, pod, backoffLimitPerIndex)),
  );
  return { counted, succeeded, failed, toReplace: podsToReplace(pass, succeeded, failed, tools.sim.clock.calendar) };
}

function failsIndex(job: Job, pod: Pod, limit: number): boolean {
  if (!isFailed(pod, job)) return false;
  const { counts, failsIndex: failsAtOnce = false } = judgeFailure(job, pod);
  return failsAtOnce || (counts && failureCount(pod, INDEX_FAILURES) >= limit);
}

function podsToReplace(
  pass: JobPass,
  succeeded: Indexes,
  failed: Indexes,
  calendar: Calendar,
): ReadonlyMap<number, Pod> {
  const { job, activePods } = pass;
  const active = indexesOf(activePods);
  const latest = new Map<number, Pod>();
  const failures = (pod: Pod): number => failureCount(pod, INDEX_FAILURES) + failureCount(pod, IGNORED_FAILURES);
  for (const pod of uncounted(pass, [])) {
    const index = validIndexOf(pod, job);
    if (
      index === undefined ||
      !isFailed(pod, job) ||
      active.has(index) ||
      hasIndex(succeeded, index) ||
      hasIndex(failed, index)
    )
      continue;
    const other = latest.get(index);
    const isLater =
      other === undefined || (failures(pod) >= failures(other) && endedUs(pod, calendar) >= endedUs(other, calendar));
    if (isLater) latest.set(index, pod);
  }
  return latest;
}
