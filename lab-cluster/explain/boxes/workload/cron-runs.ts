// Lists the recent runs of a CronJob: each time of its schedule with the Job that it got, and the Jobs that were
// started by hand.
import { nextRun } from '../../../api/batch/cron-job/next-run.ts';
import { parseSchedule } from '../../../api/batch/cron-job/schedule.ts';
import type { CronJob } from '../../../api/batch/cron-job/types.ts';
import type { Job } from '../../../api/batch/job/types.ts';
import { dateOf } from '../../../base/sim/calendar.ts';
import { SCHEDULED_AT } from '../../../components/controllers/cron-job/cron-job-due.ts';
import { parseDateMs } from '../../../base/sim/parse-date.ts';
import { SECOND_US } from '../pod/pod-facts.ts';
import { ownedLifetimes } from './pod-lives.ts';
import { type Lifetime, specVersions, versionAt, type WorkloadSource } from './workload-source.ts';

export interface CronRun {
  /** In seconds since 1970. */
  readonly date: number;
  readonly dueUs: number;
  readonly job: Lifetime<Job> | undefined;
  readonly isManual: boolean;
  /** What kept it from starting on time. */
  readonly obstacle: 'suspended' | 'forbidden' | undefined;
}

const MAX_RUNS = 8;
const MAX_DATES = 2000;

/** Oldest first, up to the moment. An older Job stays in the list while it exists. */
export function cronRuns(source: WorkloadSource<CronJob>): readonly CronRun[] {
  const { life, atUs } = source;
  const runAt = (date: number, job?: Lifetime<Job>): CronRun => {
    const dueUs = instantOfDate(source, date);
    const { spec, status } = versionAt(life, dueUs) ?? source.workload;
    const isBusy = spec.concurrencyPolicy === 'Forbid' && (status.active ?? []).length > 0;
    return {
      date,
      dueUs,
      job,
      isManual: false,
      obstacle: spec.suspend ? 'suspended' : isBusy ? 'forbidden' : undefined,
    };
  };
  const started = ownedLifetimes<Job>(source, 'jobs')
    .filter(({ createdUs }) => createdUs <= atUs)
    .filter(({ goneUs }, index, all) => goneUs > atUs || index >= all.length - MAX_RUNS)
    .map((job): CronRun => {
      const scheduled = parseDateMs(job.last.metadata.annotations?.[SCHEDULED_AT] ?? '');
      if (Number.isFinite(scheduled)) return runAt(scheduled / 1000, job);
      return {
        date: Math.floor(dateAt(source, job.createdUs)),
        dueUs: job.createdUs,
        job,
        isManual: true,
        obstacle: undefined,
      };
    });
  const unstarted = recentDates(source).filter((date) => !started.some((run) => !run.isManual && run.date === date));
  return [...started, ...unstarted.map((date) => runAt(date))]
    .sort((a, b) => a.date - b.date)
    .filter(({ job }, index, all) => index >= all.length - MAX_RUNS || (job !== undefined && job.goneUs > atUs));
}

/** Fewer than `count` if the schedule has no further date. */
export function nextCronRuns(
  source: WorkloadSource<CronJob>,
  count: number,
): readonly Pick<CronRun, 'date' | 'dueUs'>[] {
  const dates: number[] = [];
  while (dates.length < count) {
    const date = dateAfter(source.workload, dates.at(-1) ?? dateAt(source, source.atUs));
    if (date === undefined) break;
    dates.push(date);
  }
  return dates.map((date) => ({ date, dueUs: instantOfDate(source, date) }));
}

/** Each by the schedule that was in force. Where the archive is thin, a missing Job proves nothing. */
function recentDates(source: WorkloadSource<CronJob>): readonly number[] {
  const now = dateAt(source, source.atUs);
  const specs = specVersions(source.life).filter(({ timeUs }) => timeUs <= source.atUs);
  return specs.flatMap(({ value, timeUs }, index) => {
    const next = dateAfter(value, now) ?? now;
    const interval = (dateAfter(value, next) ?? Infinity) - next;
    const end = dateAt(source, specs[index + 1]?.timeUs ?? source.atUs);
    const start = Math.max(dateAt(source, Math.max(timeUs, source.completeFromUs)), end - MAX_RUNS * interval);
    const dates: number[] = [];
    for (
      let date = dateAfter(value, start);
      date !== undefined && date <= end && dates.length < MAX_DATES;
      date = dateAfter(value, date)
    )
      dates.push(date);
    return dates.slice(-MAX_RUNS);
  });
}

function dateAfter({ spec, status, metadata }: CronJob, date: number): number | undefined {
  const schedule = parseSchedule(spec.schedule, spec.timeZone);
  if ('problem' in schedule) return undefined;
  if (!('everySeconds' in schedule)) return nextRun(schedule, date);
  // `@every` counts from the last run.
  const origin = dateOf(status.lastScheduleTime ?? metadata.creationTimestamp) / SECOND_US;
  return origin + (Math.floor((date - origin) / schedule.everySeconds) + 1) * schedule.everySeconds;
}

function dateAt({ calendar }: WorkloadSource, timeUs: number): number {
  return calendar.dateUs(timeUs) / SECOND_US;
}

function instantOfDate({ calendar }: WorkloadSource, date: number): number {
  return calendar.instantOf(`${new Date(date * 1000).toISOString().slice(0, 19)}Z`);
}
