// Keeps a CronJob's list of active Jobs up to date, and deletes its oldest finished Jobs.
// Models the first part of syncCronJob and cleanupFinishedJobs of pkg/controller/cronjob/cronjob_controllerv2.go.
import { cronJobs } from '../../../api/batch/cron-job/kind.ts';
import { finishedCondition, isJobFinished } from '../../../api/batch/job/finished.ts';
import { jobs } from '../../../api/batch/job/kind.ts';
import type { Job } from '../../../api/batch/job/types.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { type CronPass, deleteJob, isListed, reportCron, setCronStatus, unlist } from './cron-job-pass.ts';

/** Deletes finished Jobs until the history limits are met. */
export function* cleanHistory(pass: CronPass, children: readonly Job[]): Task<void> {
  for (const [type, field] of [
    ['Complete', 'successfulJobsHistoryLimit'],
    ['Failed', 'failedJobsHistoryLimit'],
  ] as const) {
    const limit = pass.cronJob.spec[field];
    if (limit === undefined) continue;
    const finished = children.filter((job) => finishedCondition(job)?.type === type).sort(byStart);
    for (const job of finished.slice(0, Math.max(0, finished.length - limit)))
      yield* deleteJob(pass, job, { field, value: limit });
  }
}

/** Jobs that never started are last. */
function byStart(left: Job, right: Job): number {
  const [one = '~', other = '~'] = [left.status.startTime, right.status.startTime];
  if (one !== other) return one < other ? -1 : 1;
  return left.metadata.name < right.metadata.name ? -1 : 1;
}

/** Notes which Jobs have finished or disappeared, and reports Jobs that the CronJob did not create. */
export function* updateActive(pass: CronPass, children: readonly Job[]): Task<Status | undefined> {
  for (const job of children) {
    const { name, uid } = job.metadata;
    const finished = finishedCondition(job);
    if (isListed(pass.cronJob, uid)) {
      if (finished === undefined) continue;
      unlist(pass, uid);
      reportCron(pass, 'Normal', 'SawCompletedJob', `Saw completed job: ${name}, condition: ${finished.type}`);
    } else if (finished === undefined) {
      const problem = yield* reportUnexpected(pass, job);
      if (problem !== undefined) return problem;
    } else {
      noteSuccess(pass, job);
    }
  }
  return yield* removeMissing(pass, children);
}

function* reportUnexpected(pass: CronPass, { metadata }: Job): Task<Status | undefined> {
  const { namespace, name } = pass.cronJob.metadata;
  const fresh = yield* pass.tools.client.get(pass.ctx, cronJobs, namespace, name);
  if (!fresh.ok) return fresh.status;
  if (isListed(fresh.value, metadata.uid)) {
    pass.cronJob = fresh.value;
    return undefined;
  }
  reportCron(
    pass,
    'Warning',
    'UnexpectedJob',
    `Saw a job that the controller did not create or forgot: ${metadata.name}`,
  );
  return undefined;
}

function noteSuccess(pass: CronPass, job: Job): void {
  const { completionTime } = job.status;
  const { lastSuccessfulTime } = pass.cronJob.status;
  if (!isJobFinished(job) || completionTime === undefined) return;
  if (lastSuccessfulTime === undefined || completionTime > lastSuccessfulTime)
    setCronStatus(pass, { lastSuccessfulTime: completionTime });
}

function* removeMissing(pass: CronPass, children: readonly Job[]): Task<Status | undefined> {
  const known = new Set(children.map(({ metadata }) => metadata.uid));
  for (const { namespace, name = '', uid } of pass.cronJob.status.active ?? []) {
    if (uid !== undefined && known.has(uid)) continue;
    // The informer may be late, so this asks the server.
    const found = yield* pass.tools.client.get(pass.ctx, jobs, namespace, name);
    if (found.ok) continue;
    if (found.status.reason !== 'NotFound') return found.status;
    reportCron(pass, 'Normal', 'MissingJob', `Active job went missing: ${name}`);
    unlist(pass, uid);
  }
  return undefined;
}
