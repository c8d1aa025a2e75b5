// Starts a run of a CronJob, if it is due and its policies allow that.
// Models the second part of syncCronJob of pkg/controller/cronjob/cronjob_controllerv2.go.
import { parseSchedule, type Schedule } from '../../../api/batch/cron-job/schedule.ts';
import type { CronJob } from '../../../api/batch/cron-job/types.ts';
import { jobs } from '../../../api/batch/job/kind.ts';
import type { Job } from '../../../api/batch/job/types.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import { controllerOf, type Draft } from '../../../api/shared/object/object.ts';
import { timeZoneProblem } from '../../../api/shared/time/time-zone.ts';
import { printedWallTime } from '../../../api/shared/time/wall-clock.ts';
import { referenceTo } from '../../client/event-recorder.ts';
import { dateOf } from '../../../base/sim/calendar.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { controllerReference } from '../shared/adoption.ts';
import { dueRun, SCHEDULED_AT } from './cron-job-due.ts';
import { type CronPass, deleteJob, isListed, reportCron, setCronStatus } from './cron-job-pass.ts';
import { isNamespaceTerminating } from '../shared/pod-writes.ts';
import { namedObject } from '../../client/pass-decisions.ts';
import type { CronVerdict } from './cron-job-decisions.ts';

/** Undefined if the CronJob will not run until it is changed. */
export function scheduleOf(pass: CronPass): Schedule | undefined {
  const { metadata, spec } = pass.cronJob;
  const decide = (verdict: CronVerdict): undefined => void (pass.verdict = verdict);
  if (metadata.deletionTimestamp !== undefined) return decide('deleting');
  const zoneProblem = spec.timeZone === undefined ? undefined : timeZoneProblem(spec.timeZone);
  if (zoneProblem !== undefined) {
    reportCron(
      pass,
      'Warning',
      'UnknownTimeZone',
      `invalid timeZone: ${JSON.stringify(spec.timeZone)}: ${zoneProblem}`,
    );
    return decide('invalid-zone');
  }
  if (spec.suspend === true) return decide('suspended');
  if (spec.schedule.includes('TZ')) {
    const page = 'https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/';
    const text = `CRON_TZ or TZ used in schedule ${JSON.stringify(spec.schedule)} is not officially supported, see ${page} for more details`;
    reportCron(pass, 'Warning', 'UnsupportedSchedule', text);
  }
  const schedule = parseSchedule(spec.schedule, spec.timeZone);
  if (!('problem' in schedule)) return schedule;
  reportCron(
    pass,
    'Warning',
    'UnparseableSchedule',
    `unparseable schedule: ${JSON.stringify(spec.schedule)} : ${schedule.problem}`,
  );
  return decide('invalid-schedule');
}

export type Started = { readonly next: 'at-schedule' | 'never' } | { readonly problem: Status };

const atSchedule: Started = { next: 'at-schedule' };

/** Starts the most recent run that was missed, if any. `now` is in seconds since 1970. */
export function* startDueRun(pass: CronPass, schedule: Schedule, now: number): Task<Started> {
  const { spec, status } = pass.cronJob;
  const due = dueRun(pass.cronJob, schedule, now, 'deadline');
  if ('problem' in due) {
    reportCron(pass, 'Warning', 'InvalidSchedule', `invalid schedule: ${spec.schedule} : ${due.problem}`);
    pass.verdict = 'no-dates';
    return { next: 'never' };
  }
  const { date, missed } = due;
  if (date === undefined) return atSchedule;
  if (missed === 'many') {
    const text = 'too many missed start times. Set or decrease .spec.startingDeadlineSeconds or check clock skew';
    reportCron(pass, 'Warning', 'TooManyMissedTimes', text);
  }
  if (spec.startingDeadlineSeconds !== undefined && date + spec.startingDeadlineSeconds < now) {
    const text = new Date(date * 1000).toUTCString().replace('GMT', '+0000');
    reportCron(pass, 'Warning', 'MissSchedule', `Missed scheduled time to start a job: ${text}`);
    pass.verdict = 'too-late';
    return atSchedule;
  }
  const name = nameOfRun(pass.cronJob, date);
  const isStarted = status.active?.some((job) => job.name === name) === true;
  if (isStarted || (status.lastScheduleTime !== undefined && dateOf(status.lastScheduleTime) === date * 1_000_000))
    return atSchedule;
  if (spec.concurrencyPolicy === 'Forbid' && (status.active ?? []).length > 0) {
    const text = 'Not starting job because prior execution is running and concurrency policy is Forbid';
    reportCron(pass, 'Normal', 'JobAlreadyActive', text);
    pass.verdict = 'forbidden';
    return atSchedule;
  }
  pass.verdict = 'due';
  const kept = spec.concurrencyPolicy === 'Replace' ? yield* deleteActive(pass) : undefined;
  return kept === undefined ? yield* createRun(pass, date) : { problem: kept };
}

/** Runs are at least a minute apart, so the minute makes the name unique, and no run starts twice. */
function nameOfRun({ metadata }: CronJob, date: number): string {
  return `${metadata.name}-${Math.floor(date / 60)}`;
}

function* deleteActive(pass: CronPass): Task<Status | undefined> {
  for (const { namespace, name = '' } of pass.cronJob.status.active ?? []) {
    const found = yield* pass.tools.client.get(pass.ctx, jobs, namespace, name);
    if (!found.ok) {
      reportCron(pass, 'Warning', 'FailedGet', `Get job: ${found.status.message ?? ''}`);
      return found.status;
    }
    const problem = yield* deleteJob(pass, found.value, { field: 'concurrencyPolicy', value: 'Replace' });
    if (problem !== undefined) return problem;
  }
  return undefined;
}

function* createRun(pass: CronPass, date: number): Task<Started> {
  const { tools, ctx, cronJob } = pass;
  const draft = jobOfRun(cronJob, date);
  const created = yield* tools.client.create(ctx, jobs, draft);
  let job: Job;
  if (created.ok) {
    job = created.value;
    reportCron(pass, 'Normal', 'SuccessfulCreate', `Created job ${job.metadata.name}`);
    pass.acts.push({ type: 'create', job: namedObject(job), date, running: cronJob.status.active?.length ?? 0 });
  } else if (created.status.reason === 'AlreadyExists') {
    // The controller was killed after it had created the Job.
    const found = yield* tools.client.get(ctx, jobs, cronJob.metadata.namespace, draft.metadata.name ?? '');
    if (!found.ok) return { problem: found.status };
    job = found.value;
    if (controllerOf(job)?.uid !== cronJob.metadata.uid || isListed(cronJob, job.metadata.uid))
      return { next: 'never' };
  } else {
    const { status } = created;
    if (!isNamespaceTerminating(status))
      reportCron(pass, 'Warning', 'FailedCreate', `Error creating job: ${status.message ?? ''}`);
    return { problem: status };
  }
  const lastScheduleTime = `${new Date(date * 1000).toISOString().slice(0, 19)}Z`;
  setCronStatus(pass, { active: [...(pass.cronJob.status.active ?? []), referenceTo(job)], lastScheduleTime });
  return atSchedule;
}

function jobOfRun(cronJob: CronJob, date: number): Draft<Job> {
  const { namespace } = cronJob.metadata;
  const { timeZone = 'UTC', jobTemplate } = cronJob.spec;
  const { labels, annotations } = jobTemplate.metadata ?? {};
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: {
      name: nameOfRun(cronJob, date),
      ...(namespace === undefined ? {} : { namespace }),
      ...(labels === undefined ? {} : { labels }),
      annotations: { ...annotations, [SCHEDULED_AT]: printedWallTime(timeZone, date) },
      ownerReferences: [controllerReference(cronJob)],
    },
    spec: jobTemplate.spec,
  };
}
