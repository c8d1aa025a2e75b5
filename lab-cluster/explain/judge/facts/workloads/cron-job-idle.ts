// Why does a CronJob not run? It is suspended, its last Job still runs, or that Job failed.
import type { CronJob } from '../../../../api/batch/cron-job/types.ts';
import { trueCondition } from '../../../../api/batch/job/finished.ts';
import type { Job } from '../../../../api/batch/job/types.ts';
import { isPodActive } from '../../../../api/core/pod/readiness.ts';
import { parseDateMs } from '../../../../base/sim/parse-date.ts';
import { hasTemporaryData } from '../../../view-model/deletion-harm.ts';
import { eventDateMs, newestEvent } from '../../object-events.ts';
import { allPodsOf, ownedBy } from '../../owned-pods.ts';
import { defineQuestion, type Finding, type WhySource } from '../../question.ts';
import { citing } from '../../request/reason.ts';
import { specChanges, touchesCause } from '../../revisions/spec-changes.ts';
import { standingOf } from '../../standing.ts';
import { cronJobCauses } from '../../wording/jobs.ts';
import { failingPart, inState } from '../../wording/shared.ts';
import { absentController } from '../absent-component.ts';
import { creationFailure } from './creation-failure.ts';

export const cronJobIdle = defineQuestion<CronJob>({
  kinds: ['CronJob'],
  cause: 'paused',
  answer(cronJob, source, ask) {
    const { metadata, spec, status } = cronJob;
    if (spec.suspend === true)
      return { ...cronJobCauses.suspended({ metadata }), ...citing(cronJob, ['spec', 'suspend']) };
    const manager = absentController(source, 'cronjob-controller');
    if (manager !== undefined) return { ...inState('noJob', manager), cause: 'component-down' };
    const jobs = ownedBy<Job>(source, 'jobs', cronJob);
    const isUnderWay = (found: Finding | undefined): boolean =>
      found !== undefined && standingOf(found, cronJob, source) === 'transient';
    const [active] = status.active ?? [];
    if (active !== undefined && spec.concurrencyPolicy === 'Forbid') {
      const blocking = jobs.find(({ metadata: { uid } }) => uid === active.uid);
      const found = blocking && ask(blocking);
      const outdated =
        blocking && found && !isUnderWay(found) ? outdatedJob(cronJob, blocking, found, source) : undefined;
      return (
        outdated ?? {
          ...found,
          ...cronJobCauses.awaitsJob({ found, activeName: active.name }),
          ...((found === undefined || isUnderWay(found)) && { type: 'harmless' }),
        }
      );
    }
    const newestFirst = jobs.toSorted((left, right) =>
      left.metadata.creationTimestamp < right.metadata.creationTimestamp ? 1 : -1,
    );
    const last = newestFirst.find((job) => !isUnderWay(ask(job)));
    const found = last && ask(last);
    if (last !== undefined && found !== undefined)
      return outdatedJob(cronJob, last, found, source) ?? failingPart('lastRunFailed', last, found);
    const lastStartMs =
      newestFirst[0] === undefined ? -Infinity : parseDateMs(newestFirst[0].metadata.creationTimestamp);
    const isRefused = eventDateMs(newestEvent(source, cronJob, ['FailedCreate'])) > lastStartMs;
    const refused = isRefused ? creationFailure(cronJob, source) : undefined;
    return refused ? inState('noJob', refused) : replacedRuns(cronJob, source);
  },
});

/** The user has changed the template where the Job fails. */
function outdatedJob({ spec }: CronJob, job: Job, found: Finding, source: WhySource): Finding | undefined {
  const all = specChanges(job.spec.template?.spec, spec.jobTemplate?.spec?.template?.spec);
  const changes = all.filter((change) => touchesCause(change, found));
  if (changes.length === 0 || found.mistake?.object.kind === 'CronJob') return undefined;
  const isBlocking = spec.concurrencyPolicy === 'Forbid' && trueCondition(job, 'Failed') === undefined;
  const harm = allPodsOf(source, job).filter(isPodActive).some(hasTemporaryData) ? 'deletes-data' : 'none';
  const words = cronJobCauses.outdatedJob({ found, metadata: job.metadata, changes, isBlocking, harm });
  return isBlocking ? { ...words, cause: 'pod-outdated' } : { ...words, cause: 'retry-pending', type: 'transient' };
}

/** With Replace, a Job that takes longer than the interval never finishes, and never fails either. */
function replacedRuns(cronJob: CronJob, source: WhySource): Finding | undefined {
  if (cronJob.spec.concurrencyPolicy !== 'Replace') return undefined;
  const [deleted, finished] = ['SuccessfulDelete', 'SawCompletedJob'].map((reason) =>
    newestEvent(source, cronJob, [reason]),
  );
  const hasFinished = finished !== undefined || cronJob.status.lastSuccessfulTime !== undefined;
  if (deleted === undefined || hasFinished) return undefined;
  return {
    ...cronJobCauses.replaced(),
    ...citing(cronJob, ['spec', 'concurrencyPolicy'], ['spec', 'schedule']),
    cause: 'deadline-exceeded',
  };
}
