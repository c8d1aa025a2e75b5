// The sentences and repairs for Jobs and CronJobs.
import type { Job } from '../../../api/batch/job/types.ts';
import { podCondition } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { controllerOf, type ObjectMeta } from '../../../api/shared/object/object.ts';
import { counted } from '../../../base/text/phrases.ts';
import { continued, type Harm, harmful, inCluster, NO_ADVICE, safe } from '../../../base/text/repair-harm.ts';
import { defineCauses, wordsOf } from '../diagnosis.ts';
import type { ExplainedCause, Finding } from '../question.ts';
import type { SpecField } from '../revisions/spec-changes.ts';
import { inNamespace } from '../words.ts';
import { unsuspendAdvice } from './shared.ts';
import { disruptionText } from './terminating.ts';
import { type QuotedEvent, warningText } from './unexplained.ts';
import { fieldsText } from './update-held.ts';
import { briefOf } from './examined.ts';

interface JobFailure {
  readonly job: Job;
  /** What its last pod did, if that is known. */
  readonly last: ExplainedCause | undefined;
  readonly reasonCode: string;
  readonly message: string;
  readonly hasPods: boolean;
}

export const jobCauses = defineCauses({
  suspended: ({ metadata }: { metadata: ObjectMeta }) => ({
    state: 'does not run',
    because: 'it is suspended',
    next: unsuspendAdvice('Job', metadata),
  }),
  noParallelism: () => ({
    state: 'does not run',
    because: 'its parallelism is 0',
    next: safe('Set spec.parallelism to 1 or more'),
  }),
  deletedPodFailed: ({ crash, podName }: { crash: Finding; podName: string }) => ({
    ...wordsOf(crash),
    because: `in its deleted pod ${podName}, ${wordsOf(crash).because}`,
  }),
  podRemoved: ({ pod }: { pod: Pod }) => ({
    because: `pod ${pod.metadata.name} ${disruptionText(pod) ?? 'was deleted before it finished'}, and that counts as a failure`,
    next:
      podCondition(pod, 'DisruptionTarget') === undefined
        ? safe('Raise backoffLimit')
        : safe('Raise backoffLimit, or ignore evictions with a podFailurePolicy for the condition DisruptionTarget'),
  }),
  podWarned: ({ podName, warning }: { podName: string; warning: QuotedEvent }) => ({
    because: `its deadline passed, and its deleted pod ${podName} had the warning ${warningText(warning)}`,
  }),
  failed({ job, last, reasonCode, message, hasPods }: JobFailure) {
    const { metadata, spec } = job;
    const isOnlyLate = reasonCode === 'DeadlineExceeded' && last === undefined;
    // The advice of a pod that only quotes its error is to read the log.
    const advice = isOnlyLate ? safe('Raise activeDeadlineSeconds, or make the work shorter') : wordsOf(last)?.next;
    const repair = advice?.text && advice.forFiles !== '' ? advice : inCluster('Correct the template');
    const command = `kubectl delete job ${metadata.name}${inNamespace(metadata)}`;
    const again =
      controllerOf(job)?.kind === 'CronJob'
        ? continued(repair, '. A change to the CronJob applies from its next run')
        : { ...continued(repair, `, then create the Job again: ${command}, and apply it`), command };
    const keeping =
      spec.template?.spec?.restartPolicy === 'OnFailure' && !isOnlyLate
        ? '. With restartPolicy: Never, failed pods stay'
        : '';
    const deletion = hasPods
      ? []
      : [`It has no pods left. A failed Job deletes its unfinished pods, and their logs with them${keeping}`];
    return {
      ...wordsOf(last),
      state: 'has failed',
      because: wordsOf(last)?.because ?? message,
      steps: [...(last === undefined ? [] : [message]), ...limitSteps(job, reasonCode), ...deletion],
      next: last?.isAssumed === true ? NO_ADVICE : { ...again, forFiles: repair.forFiles ?? repair.text },
    };
  },
  triesAgain: ({ last }: { last: ExplainedCause }) => ({ state: 'is trying again', because: wordsOf(last).because }),
  betweenPods: ({ failed }: { failed: number }) => ({
    state: 'has not finished',
    because: 'it has no active pod at the moment',
    steps:
      failed === 0
        ? []
        : [`It counts ${counted(failed, 'failed pod')}, and waits longer after each before it starts another`],
  }),
  podWaits({ found, isStuck }: { found: ExplainedCause; isStuck: boolean }) {
    const words = wordsOf(found);
    const newJob = isStuck ? ['The template of a Job cannot change, so a correction there needs a new Job'] : [];
    return { ...words, state: 'has not finished', steps: [...(words.steps ?? []), ...newJob] };
  },
  backsOff: ({ last }: { last: ExplainedCause }) => ({
    ...wordsOf(last),
    state: 'has not finished',
    brief: { ...briefOf({ state: '', ...wordsOf(last) }), state: 'has not finished' },
    steps: ['The Job waits longer after each failure, then starts another pod'],
  }),
});

/** What has counted against the limit that the Job has reached. */
function limitSteps({ spec, status }: Job, reasonCode: string): readonly string[] {
  const { backoffLimit = 6, activeDeadlineSeconds } = spec;
  if (reasonCode === 'DeadlineExceeded' && activeDeadlineSeconds !== undefined)
    return [
      `activeDeadlineSeconds is ${activeDeadlineSeconds}. It covers all attempts and their waiting, whatever backoffLimit allows`,
    ];
  if (reasonCode !== 'BackoffLimitExceeded') return [];
  if (spec.template?.spec?.restartPolicy === 'OnFailure')
    return [
      `With restartPolicy: OnFailure, each restart of a container counts against backoffLimit, which is ${backoffLimit}`,
    ];
  return [`It counts ${counted(status.failed ?? 0, 'failed pod')}, and backoffLimit is ${backoffLimit}`];
}

export const cronJobCauses = defineCauses({
  suspended: ({ metadata }: { metadata: ObjectMeta }) => ({
    state: 'starts no Job',
    because: 'it is suspended',
    next: unsuspendAdvice('CronJob', metadata),
  }),
  awaitsJob({ found, activeName }: { found: Finding | undefined; activeName: string | undefined }) {
    const why = found === undefined ? '' : `, which ${wordsOf(found).state}: ${wordsOf(found).because}`;
    return {
      ...wordsOf(found),
      state: 'starts no Job',
      because: `concurrencyPolicy is Forbid, and it is waiting for its Job ${activeName}${why}`,
      next: wordsOf(found)?.next ?? safe('Wait for the Job, or set concurrencyPolicy to Allow or Replace'),
    };
  },
  replaced: () => ({
    state: 'has finished no run',
    because: 'concurrencyPolicy is Replace, and its Job was deleted unfinished when the next run was due',
    next: safe('Schedule it less often, or set concurrencyPolicy to Forbid'),
  }),
  outdatedJob(evidence: {
    found: Finding;
    metadata: ObjectMeta;
    changes: readonly SpecField[];
    isBlocking: boolean;
    harm: Harm;
  }) {
    const { found, metadata, changes, isBlocking, harm } = evidence;
    const because = `Job ${metadata.name} has an earlier template, and ${wordsOf(found).state}: ${wordsOf(found).because}`;
    const steps = [`The current template differs in ${fieldsText(changes)}, and applies only to new Jobs`];
    if (!isBlocking) return { state: 'has not run its current template yet', because, steps };
    const command = `kubectl delete job ${metadata.name}${inNamespace(metadata)}`;
    return {
      state: 'starts no Job',
      because: `concurrencyPolicy is Forbid, and ${because}`,
      steps,
      next: {
        ...harmful(harm, 'Delete that Job with its pods and their logs, so that the next run can start', command),
        forFiles: '',
      },
    };
  },
});
