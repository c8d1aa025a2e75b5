// The data of one reconcile pass over a CronJob, and its list of active Jobs.
import { cronJobs } from '../../../api/batch/cron-job/kind.ts';
import type { CronJob, CronJobStatus } from '../../../api/batch/cron-job/types.ts';
import { jobs } from '../../../api/batch/job/kind.ts';
import type { Job } from '../../../api/batch/job/types.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import type { EventType } from '../../client/event-correlator.ts';
import type { Context, Task, Timer } from '../../../base/sim/sim.ts';
import type { Tools } from '../define-controller.ts';
import type { CronAct, CronSetting, CronVerdict } from './cron-job-decisions.ts';

export interface CronMemory {
  /** By the CronJob's key. */
  readonly timers: Map<string, Timer>;
  readonly causes: Map<string, CronCause>;
}

/** The last change of a CronJob by a user, which is the cause of all runs that follow. */
export interface CronCause {
  readonly ctx: Context;
  /** The number of passes at a date of the schedule since then. */
  readonly passes: number;
}

export interface CronPass {
  readonly tools: Tools<CronMemory>;
  readonly ctx: Context;
  /** The CronJob, with the changes of its status that this pass makes. */
  cronJob: CronJob;
  changed: boolean;
  readonly acts: CronAct[];
  verdict: CronVerdict;
}

export function setCronStatus(pass: CronPass, changes: Partial<CronJobStatus>): void {
  pass.cronJob = { ...pass.cronJob, status: { ...pass.cronJob.status, ...changes } };
  pass.changed = true;
}

export function reportCron({ tools, ctx, cronJob }: CronPass, type: EventType, reason: string, message: string): void {
  tools.recorder.event(ctx, cronJob, type, reason, message);
}

export function isListed({ status }: CronJob, uid: string): boolean {
  return status.active?.some((job) => job.uid === uid) ?? false;
}

export function unlist(pass: CronPass, uid: string | undefined): void {
  setCronStatus(pass, { active: (pass.cronJob.status.active ?? []).filter((job) => job.uid !== uid) });
}

/** Deletes a Job with its pods, and removes it from the list. */
export function* deleteJob(pass: CronPass, { metadata }: Job, setting: CronSetting): Task<Status | undefined> {
  const { namespace, name, uid } = metadata;
  const deleted = yield* pass.tools.client.delete(pass.ctx, jobs, namespace, name, { propagationPolicy: 'Background' });
  if (!deleted.ok) {
    reportCron(pass, 'Warning', 'FailedDelete', `Deleted job: ${deleted.status.message ?? ''}`);
    return deleted.status;
  }
  unlist(pass, uid);
  reportCron(pass, 'Normal', 'SuccessfulDelete', `Deleted job ${name}`);
  pass.acts.push({ type: 'delete', job: { name, uid }, setting });
  return undefined;
}

export function* writeCronStatus({ tools, ctx, cronJob }: CronPass): Task<Status | undefined> {
  const { active = [], ...rest } = cronJob.status;
  const status = active.length === 0 ? rest : { ...rest, active };
  const written = yield* tools.client.updateStatus(ctx, cronJobs, { ...cronJob, status });
  return written.ok ? undefined : written.status;
}
