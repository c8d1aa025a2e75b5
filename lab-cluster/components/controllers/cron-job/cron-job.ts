// The CronJob controller: creates a Job at each date of a schedule.
// Models pkg/controller/cronjob/cronjob_controllerv2.go.
import { noteDeadline } from '../../../base/sim/deadlines.ts';
import { cronJobs } from '../../../api/batch/cron-job/kind.ts';
import { parseSchedule, type Schedule } from '../../../api/batch/cron-job/schedule.ts';
import type { CronJob } from '../../../api/batch/cron-job/types.ts';
import { jobs } from '../../../api/batch/job/kind.ts';
import { controllerIn, controllerOf, keyOf } from '../../../api/shared/object/object.ts';
import { releaseOf } from '../../../api/shared/releases/process-release.ts';
import type { InformerHandlers } from '../../client/informer-types.ts';
import { done, type Outcome, retry } from '../../client/reconcile-loop.ts';
import type { Clock, Context, Task } from '../../../base/sim/sim.ts';
import { cleanHistory, updateActive } from './cron-job-children.ts';
import { nextPass } from './cron-job-due.ts';
import { type CronMemory, type CronPass, writeCronStatus } from './cron-job-pass.ts';
import { scheduleOf, startDueRun, type Started } from './cron-job-start.ts';
import { defineController, type Tools, watchFor, watchWith } from '../define-controller.ts';
import { objectGone } from '../../client/routine-decisions.ts';
import { recorded } from '../shared/workload-decisions.ts';
import { cronJobSynced } from './cron-job-decisions.ts';

/**
 * Jobs by `namespace/name` of their controller. As upstream, a new CronJob with an old name sees the Jobs of the old
 * one.
 */
const byOwnerName = 'controller-name';
const MINUTE_US = 60_000_000;
/**
 * A user may watch the first runs. Later ones are background work, so that the cluster can be idle while their pods
 * run.
 */
const WATCHED_PASSES = 3;

export const cronJobController = defineController<CronMemory>({
  name: 'cronjob-controller',
  watches: [
    watchWith(cronJobs, cronJobHandlers),
    watchFor(jobs, (job, { informer }: Tools<CronMemory>) => {
      const owner = controllerIn(informer(cronJobs), cronJobs, job);
      return owner === undefined ? [] : [keyOf(owner)];
    }),
  ],
  memory({ informer }) {
    informer(jobs).addIndex(byOwnerName, (job) => [`${job.metadata.namespace}/${controllerOf(job)?.name ?? ''}`]);
    return { timers: new Map(), causes: new Map() };
  },
  role: {
    plain: 'It creates a Job at each date of a CronJob’s schedule, and deletes its oldest finished Jobs.',
    port: 'Rings a bell by the timetable, and sends a crew for the errand that is due.',
    office: 'The calendar that puts a recurring task on somebody’s desk.',
  },
  reconcile,
});

function cronJobHandlers(tools: Tools<CronMemory>): InformerHandlers<CronJob> {
  const { queue, memory, recorder } = tools;
  const remember = (cronJob: CronJob, ctx: Context): void => void memory.causes.set(keyOf(cronJob), { ctx, passes: 0 });
  return {
    add(cronJob, ctx) {
      remember(cronJob, ctx);
      queue.add(keyOf(cronJob), ctx);
    },
    update(cronJob, previous, ctx) {
      const { schedule, timeZone } = cronJob.spec;
      if (cronJob.metadata.generation !== previous.metadata.generation) remember(cronJob, ctx);
      if (schedule === previous.spec.schedule && timeZone === previous.spec.timeZone)
        return queue.add(keyOf(cronJob), ctx);
      // A new schedule starts no run that it would have had in the past.
      const parsed = parseSchedule(schedule, timeZone);
      if (!('problem' in parsed)) return passAtSchedule(tools, cronJob, parsed);
      recorder.event(
        ctx,
        cronJob,
        'Warning',
        'UnParseableCronJobSchedule',
        `unparseable schedule for cronjob: ${schedule}`,
      );
    },
    delete(cronJob) {
      const key = keyOf(cronJob);
      memory.timers.get(key)?.cancel();
      memory.timers.delete(key);
      memory.causes.delete(key);
    },
  };
}

function* reconcile(tools: Tools<CronMemory>, ctx: Context, key: string): Task<Outcome> {
  const cronJob = tools.informer(cronJobs).get(key);
  if (cronJob === undefined) return done(objectGone({ kind: 'CronJob', key }));
  const named = tools.informer(jobs).byIndex(byOwnerName, key);
  const checksOwner = releaseOf(tools.sim).has('CronJobChecksOwner');
  const children = checksOwner ? named.filter((job) => controllerOf(job)?.uid === cronJob.metadata.uid) : named;
  const pass: CronPass = { tools, ctx, cronJob, changed: false, acts: [], verdict: 'not-due' };
  yield* cleanHistory(pass, children);
  const lost = yield* updateActive(pass, children);
  const schedule = lost === undefined ? scheduleOf(pass) : undefined;
  const started: Started =
    schedule === undefined ? { next: 'never' } : yield* startDueRun(pass, schedule, dateSeconds(tools.sim.clock));
  const unwritten = pass.changed ? yield* writeCronStatus(pass) : undefined;
  const report = cronJobSynced({
    key,
    schedule: cronJob.spec.schedule,
    timeZone: cronJob.spec.timeZone,
    keptSuccessful: cronJob.spec.successfulJobsHistoryLimit ?? 3,
    keptFailed: cronJob.spec.failedJobsHistoryLimit ?? 1,
    jobs: children.length,
    active: cronJob.status.active?.length ?? 0,
    verdict: pass.verdict,
    wroteStatus: pass.changed && unwritten === undefined,
    acts: recorded(pass.acts),
  });
  const problem = unwritten ?? lost ?? ('problem' in started ? started.problem : undefined);
  if (problem !== undefined) return retry(problem, report);
  if (schedule !== undefined && 'next' in started && started.next === 'at-schedule')
    passAtSchedule(tools, pass.cronJob, schedule);
  return done(report);
}

/** The date in the cluster, in seconds since 1970. */
function dateSeconds({ calendar, nowUs }: Clock): number {
  return calendar.dateUs(nowUs) / 1_000_000;
}

/** Adds the CronJob to the queue at the next date of its schedule. */
function passAtSchedule({ sim, queue, memory }: Tools<CronMemory>, cronJob: CronJob, schedule: Schedule): void {
  const key = keyOf(cronJob);
  const { clock } = sim;
  const date = nextPass(cronJob, schedule, dateSeconds(clock));
  const sinceUs = clock.nowUs;
  const wait = (): void => {
    memory.timers.get(key)?.cancel();
    memory.timers.delete(key);
    if (date === undefined) return;
    const leftUs = Math.ceil((date - dateSeconds(clock)) * 1_000_000);
    noteDeadline(sim, { kind: 'schedule', object: `cronjobs/${key}`, sinceUs, atUs: clock.nowUs + leftUs });
    if (leftUs <= 0) return queue.add(key, causeOfRun(memory, key, sim.startedBy));
    // The date may be set forward meanwhile, so a long wait has steps: half of the time that is left.
    const stepUs = leftUs <= MINUTE_US ? leftUs : Math.max(MINUTE_US, Math.ceil(leftUs / 2));
    memory.timers.set(key, clock.after(stepUs, true, wait));
  };
  wait();
}

function causeOfRun({ causes }: CronMemory, key: string, startedBy: Context): Context {
  const { ctx, passes } = causes.get(key) ?? { ctx: startedBy, passes: 0 };
  causes.set(key, { ctx, passes: passes + 1 });
  return { span: ctx.span, background: ctx.background || passes >= WATCHED_PASSES };
}
