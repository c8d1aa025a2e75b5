// Decides whether a Job has reached its end, and why. Models the first part of syncJob in
// pkg/controller/job/job_controller.go.
import { trueCondition } from '../../../api/batch/job/finished.ts';
import type { Job } from '../../../api/batch/job/types.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Micros, Now } from '../../../base/sim/sim.ts';
import { judgeFailure } from './job-failure-policy.ts';
import { countIndexes } from './job-indexes.ts';
import { isFailed } from './job-pods.ts';
import { metSuccessRule } from './job-success-policy.ts';
import type { JobSurvey } from './job-survey.ts';
import type { JobEnd } from './job-decisions.ts';

export const completionsReached: JobEnd = {
  outcome: 'success',
  isNew: true,
  reason: 'CompletionsReached',
  message: 'Reached expected number of succeeded pods',
};

export function endOfJob(job: Job, pods: readonly Pod[], survey: JobSurvey, now: Now): JobEnd | undefined {
  const known = knownEnd(job);
  if (known !== undefined) return known;
  const jobFailure = policyFailure(job, pods);
  if (jobFailure !== undefined) return failure('PodFailurePolicy', jobFailure);
  if (survey.failed > (job.spec.backoffLimit ?? 0) || restartsExceedLimit(job, pods))
    return failure('BackoffLimitExceeded', 'Job has reached the specified backoff limit');
  const deadlineUs = deadlineOf(job, now);
  if (deadlineUs !== undefined && now.nowUs >= deadlineUs)
    return failure('DeadlineExceeded', 'Job was active longer than specified deadline');
  return endByIndexes(job, survey);
}

/** When activeDeadlineSeconds end. The time does not run while the Job is suspended. */
export function deadlineOf({ spec, status }: Job, { calendar }: Now): Micros | undefined {
  if (spec.activeDeadlineSeconds === undefined || status.startTime === undefined || spec.suspend === true)
    return undefined;
  return calendar.instantOf(status.startTime) + spec.activeDeadlineSeconds * 1_000_000;
}

function knownEnd(job: Job): JobEnd | undefined {
  const success = trueCondition(job, 'SuccessCriteriaMet');
  const known = success ?? trueCondition(job, 'FailureTarget');
  if (known === undefined) return undefined;
  const { reason = '', message = '' } = known;
  return { outcome: known === success ? 'success' : 'failure', isNew: false, reason, message };
}

function failure(reason: string, message: string): JobEnd {
  return { outcome: 'failure', isNew: true, reason, message };
}

function policyFailure(job: Job, pods: readonly Pod[]): string | undefined {
  if (job.spec.podFailurePolicy === undefined) return undefined;
  for (const pod of pods) {
    const { jobFailure } = isFailed(pod, job) ? judgeFailure(job, pod) : {};
    if (jobFailure !== undefined) return jobFailure;
  }
  return undefined;
}

/** With the restart policy OnFailure a pod does not fail. Then the restarts of its containers count. */
function restartsExceedLimit({ spec }: Job, pods: readonly Pod[]): boolean {
  if (spec.template.spec.restartPolicy !== 'OnFailure') return false;
  let restarts = 0;
  for (const { status } of pods) {
    if (status.phase !== 'Running' && status.phase !== 'Pending') continue;
    for (const container of [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])])
      restarts += container.restartCount;
  }
  return restarts >= Math.max(1, spec.backoffLimit ?? 0);
}

function endByIndexes(job: Job, { indexes }: JobSurvey): JobEnd | undefined {
  if (indexes === undefined) return undefined;
  const { maxFailedIndexes, completions = 0 } = job.spec;
  const failed = countIndexes(indexes.failed ?? []);
  if (indexes.failed !== undefined && maxFailedIndexes !== undefined && failed > maxFailedIndexes)
    return failure('MaxFailedIndexesExceeded', 'Job has exceeded the specified maximal number of failed indexes');
  if (failed > 0 && failed + countIndexes(indexes.succeeded) >= completions)
    return failure('FailedIndexes', 'Job has failed indexes');
  const message = metSuccessRule(job, indexes.succeeded);
  return message === undefined ? undefined : { outcome: 'success', isNew: true, reason: 'SuccessPolicy', message };
}
