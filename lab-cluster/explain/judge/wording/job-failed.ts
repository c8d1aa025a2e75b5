// The sentences and repairs for the causes that job-failed.ts finds.
import type { Job } from '../../../api/batch/job/types.ts';
import { podCondition } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { type ObjectMeta, controllerOf } from '../../../api/shared/object/object.ts';
import { counted } from '../../../base/text/phrases.ts';
import { remedy, remedyTarget } from '../../../base/text/remedy.ts';
import { continued, inCluster, NO_ADVICE, safe } from '../../../base/text/repair-harm.ts';
import type { Mistake } from '../../../manifests/application/model-types.ts';
import { type Advised, defineCauses, type Diagnosed, wordsOf } from '../diagnosis.ts';
import type { Finding, ExplainedCause } from '../question.ts';
import { inNamespace } from '../words.ts';
import { disruptionText } from './terminating.ts';
import { type QuotedEvent, warningText } from './unexplained.ts';

export const jobCauses = defineCauses({
  suspended({ metadata }: { metadata: ObjectMeta }) {
    const command = `kubectl patch job ${metadata.name}${inNamespace(metadata)} -p '{"spec":{"suspend":false}}'`;
    return {
      state: 'does not run',
      because: 'it is suspended',
      next: {
        ...inCluster('', command),
        remedy: remedy('Resume the Job', { do: 'patch', target: remedyTarget('jobs', metadata), patch: { spec: { suspend: false } } }),
      },
    };
  },
  podFailed: ({ found, podName }: { found: Finding; podName: string }) => ({
    ...wordsOf(found),
    because: `pod ${podName} ${wordsOf(found).state}: ${wordsOf(found).because}`,
  }),
  deadlineTooShort: ({ short }: { short: Mistake }) => ({ because: short.because, next: short.repair }),
  noParallelism: () => ({ state: 'does not run', because: 'its parallelism is 0', next: safe('Set spec.parallelism to 1 or more') }),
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
  failed({
    job,
    last,
    reasonCode,
    message,
    hasPods,
  }: {
    job: Job;
    last: ExplainedCause | undefined;
    reasonCode: string;
    message: string;
    hasPods: boolean;
  }) {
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
      spec.template?.spec?.restartPolicy === 'OnFailure' && !isOnlyLate ? '. With restartPolicy: Never, failed pods stay' : '';
    const deletion = hasPods ? [] : [`It has no pods left. A failed Job deletes its unfinished pods, and their logs with them${keeping}`];
    return {
      ...wordsOf(last),
      state: 'has failed',
      because: wordsOf(last)?.because ?? message,
      steps: [...(last === undefined ? [] : [message]), ...limitSteps(job, reasonCode), ...deletion],
      next: last?.isAssumed === true ? NO_ADVICE : { ...again, forFiles: repair.forFiles ?? repair.text },
    };
  },
  triesAgain: ({ last }: { last: Finding }) => ({ state: 'is trying again', because: wordsOf(last).because }),
  betweenPods: ({ failed }: { failed: number }) => ({
    state: 'has not finished',
    because: 'it has no active pod at the moment',
    steps: failed === 0 ? [] : [`It counts ${counted(failed, 'failed pod')}, and waits longer after each before it starts another`],
  }),
  neverEnds: ({ endless }: { endless: Mistake }) => ({ state: 'has not finished', because: endless.because, next: endless.repair }),
  podWaits: ({ found, podName, isStuck }: { found: Finding; podName: string | undefined; isStuck: boolean }) => ({
    ...wordsOf(found),
    steps: [
      ...(wordsOf(found).steps ?? []),
      ...(isStuck ? ['The template of a Job cannot change, so a correction there needs a new Job'] : []),
    ],
    state: 'has not finished',
    because: `pod ${podName} ${wordsOf(found).state}: ${wordsOf(found).because}`,
  }),
  noController: ({ manager }: { manager: Diagnosed<Advised> }) => ({
    state: 'has not finished',
    because: `${wordsOf(manager).because}, so nothing creates its pods`,
    next: wordsOf(manager).next,
  }),
  backsOff: ({ last }: { last: Finding }) => ({
    ...wordsOf(last),
    state: 'has not finished',
    steps: ['The Job waits longer after each failure, then starts another pod'],
  }),
});

/** What has counted against the limit that the Job has reached. */
function limitSteps({ spec, status }: Job, reasonCode: string): readonly string[] {
  const { backoffLimit = 6, activeDeadlineSeconds } = spec;
  if (reasonCode === 'DeadlineExceeded' && activeDeadlineSeconds !== undefined)
    return [`activeDeadlineSeconds is ${activeDeadlineSeconds}. It covers all attempts and their waiting, whatever backoffLimit allows`];
  if (reasonCode !== 'BackoffLimitExceeded') return [];
  if (spec.template?.spec?.restartPolicy === 'OnFailure')
    return [`With restartPolicy: OnFailure, each restart of a container counts against backoffLimit, which is ${backoffLimit}`];
  return [`It counts ${counted(status.failed ?? 0, 'failed pod')}, and backoffLimit is ${backoffLimit}`];
}
