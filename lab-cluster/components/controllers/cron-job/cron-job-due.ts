// Decides which run of a CronJob is due, and when the next one follows. All dates are in seconds since 1970.
// Models mostRecentScheduleTime and nextScheduleTimeDuration of pkg/controller/cronjob/utils.go.
import { nextRun } from '../../../api/batch/cron-job/next-run.ts';
import type { Schedule } from '../../../api/batch/cron-job/schedule.ts';
import type { CronJob } from '../../../api/batch/cron-job/types.ts';
import { dateOf } from '../../../base/sim/calendar.ts';

/** The annotation of a Job with the date of its run. */
export const SCHEDULED_AT = 'batch.kubernetes.io/cronjob-scheduled-timestamp';
/** Upstream starts runs this much later, in case the clocks of two machines differ. */
const DELAY_SECONDS = 0.1;
const MANY = 100;

export interface DueRun {
  /** The most recent run that has not been started. Undefined if there is none. */
  readonly date?: number;
  readonly missed: 'none' | 'few' | 'many';
}

export type Due = DueRun | { readonly problem: string };

/** `from`: the runs after the last one that was started, or only those within startingDeadlineSeconds. */
export function dueRun(cronJob: CronJob, schedule: Schedule, now: number, from: 'last-run' | 'deadline'): Due {
  const first = nextRun(schedule, earliestOf(cronJob, now, from));
  if (first === undefined) return { problem: 'time difference between two schedules is less than 1 second' };
  if (now < first) return { missed: 'none' };
  const second = nextRun(schedule, first);
  if (second === undefined || now < second) return { date: first, missed: 'none' };
  // An estimate, because a CronJob may have missed millions of runs.
  const interval = second - first;
  const missed = Math.floor((now - first) / interval) + 1;
  let date: number | undefined;
  for (
    let run = nextRun(schedule, first + (missed - 2) * interval);
    run !== undefined && run <= now;
    run = nextRun(schedule, run)
  )
    date = run;
  return { ...(date === undefined ? {} : { date }), missed: missed > MANY ? 'many' : 'few' };
}

/** The date of the next pass. Undefined if the schedule has no further run. */
export function nextPass(cronJob: CronJob, schedule: Schedule, now: number): number | undefined {
  const due = dueRun(cronJob, schedule, now, 'last-run');
  const isNew = !('problem' in due) && due.date === undefined && due.missed === 'none';
  const from = isNew ? earliestOf(cronJob, now, 'last-run') : 'date' in due ? due.date : now;
  const next = nextRun(schedule, from ?? now);
  return next === undefined ? undefined : next + DELAY_SECONDS;
}

function earliestOf({ metadata, spec, status }: CronJob, now: number, from: 'last-run' | 'deadline'): number {
  const last = dateOf(status.lastScheduleTime ?? metadata.creationTimestamp) / 1_000_000;
  if (from === 'last-run' || spec.startingDeadlineSeconds === undefined) return last;
  return Math.max(last, now - spec.startingDeadlineSeconds);
}
