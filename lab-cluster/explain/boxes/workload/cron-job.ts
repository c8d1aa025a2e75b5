// Reads a CronJob: one column for each run, also for those that were skipped, and one for the next.
import type { CronJob } from '../../../api/batch/cron-job/types.ts';
import { finishedCondition } from '../../../api/batch/job/finished.ts';
import type { Job } from '../../../api/batch/job/types.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import { printedWallTime } from '../../../api/shared/time/wall-clock.ts';
import { counted } from '../../../base/text/phrases.ts';
import { periodText } from '../../../pictures/inside/amounts.ts';
import type { LaneBar, LaneMark } from '../../../pictures/inside/lane-types.ts';
import type { Column, ColumnBase, FieldChange, Member } from '../../../pictures/inside/workload/workload-types.ts';
import { STATES } from '../../../pictures/legend/states.ts';
import { SECOND_US } from '../pod/pod-facts.ts';
import { skipAction } from '../pod/point/situation.ts';
import { type CronRun, cronRuns, nextCronRuns } from './cron-runs.ts';
import { actionMoments, withMoments } from './incident.ts';
import type { Reading, Situation, Message } from './situation.ts';
import { changedFields } from './template-fields.ts';
import { suspensionAction } from './workload-actions.ts';
import { type Lifetime, versionAt } from './workload-source.ts';

const LATE_US = 3 * SECOND_US;
const MAX_JOB_LANES = 4;
const MIN_COLUMNS = 3;
const NEVER: Column = {
  name: 'next run',
  members: [],
  status: { words: 'never: no date matches the schedule', tone: 'warn' },
  details: [],
  urgency: Number.MAX_SAFE_INTEGER,
};
const NEW_TEMPLATE: Message = {
  sentence: ['The new template applies ', { strong: 'from the next run' }, '.'],
  note: 'Jobs that exist keep the old one.',
};
const POLICIES = {
  Allow: 'With Allow, runs can overlap.',
  Forbid: 'With Forbid, no run starts while another is active.',
  Replace: 'With Replace, a new run deletes one that is still active.',
};

export function readCronJob(situation: Situation<CronJob>): Reading {
  const { source, workload, why } = situation;
  const {
    schedule,
    suspend,
    concurrencyPolicy = 'Allow',
    successfulJobsHistoryLimit,
    failedJobsHistoryLimit = 1,
  } = workload.spec;
  const runs = cronRuns(source);
  const due = nextCronRuns(source, Math.max(1, MIN_COLUMNS - runs.length));
  const [next] = due;
  const fields = pendingFields(situation, runs);
  const columns = runs.map((run, index) => ({ ...columnOf(situation, run, runs), urgency: index }));
  const upcoming = due.map(({ date, dueUs }, index): Column => {
    const status = suspend
      ? ({ words: 'will not start: suspended', tone: 'warn' } as const)
      : { words: `due in ${periodText(dueUs - source.atUs)}` };
    return {
      name: index === 0 ? 'next run' : 'later run',
      members: [],
      status,
      details: [],
      urgency: runs.length,
      base: timeOf(situation, date),
    };
  });
  const state = `${workload.status.active?.length ?? 0} active${suspend ? ' · suspended' : ''}`;
  return {
    status: {
      words: [`${schedule} · ${concurrencyPolicy} · ${state}`, `${schedule} · ${state}`, state],
      tone: why?.verdict === 'broken' ? 'bad' : suspend ? 'warn' : undefined,
    },
    body: {
      form: 'columns',
      columns: [...columns, ...(next ? upcoming : [NEVER])],
      fields,
      caption:
        runs.length < 2
          ? 'One column for each run'
          : `It keeps at most ${successfulJobsHistoryLimit} complete and ${counted(failedJobsHistoryLimit, 'failed Job')}`,
    },
    lanes: lanesOf(withLatestRuns(situation)),
    message: fields.length > 0 && !suspend ? NEW_TEMPLATE : messageOf(situation, runs),
    cardActions: suspend
      ? [suspensionAction(situation, 'Resume')]
      : [skipAction(next?.dueUs), suspensionAction(situation, 'Suspend')],
  };
}

/** How the template differs from that of the latest Job, or from the first one. */
function pendingFields(situation: Situation<CronJob>, runs: readonly CronRun[]): readonly FieldChange[] {
  const {
    workload,
    source: { life },
  } = situation;
  const usedUs = Math.max(life.createdUs, ...runs.map(({ job }) => job?.createdUs ?? 0));
  const used = versionAt(life, usedUs) ?? workload;
  return changedFields(situation, workload.spec.jobTemplate.spec.template, used.spec.jobTemplate.spec.template);
}

function timeOf({ workload, source }: Situation<CronJob>, date: number): ColumnBase {
  const { timeZone = 'UTC' } = workload.spec;
  const time = printedWallTime(timeZone, date);
  const day = time.slice(0, 10);
  const isToday = printedWallTime(timeZone, Math.floor(source.calendar.dateUs(source.atUs) / SECOND_US)).startsWith(
    day,
  );
  return {
    icon: 'cronJob',
    name: time.slice(11, 16),
    detail: { words: isToday ? timeZone : [`${day} ${timeZone}`, day] },
  };
}

/** The controller makes up only for the latest run, and only within startingDeadlineSeconds. */
function canStillStart({ workload, source }: Situation<CronJob>, run: CronRun, runs: readonly CronRun[]): boolean {
  const { startingDeadlineSeconds = Infinity } = workload.spec;
  return (
    run === runs.findLast(({ isManual }) => !isManual) && source.atUs - run.dueUs <= startingDeadlineSeconds * SECOND_US
  );
}

function columnOf(situation: Situation<CronJob>, run: CronRun, runs: readonly CronRun[]): Omit<Column, 'urgency'> {
  const { atUs } = situation.source;
  const { job, obstacle, dueUs, isManual } = run;
  const base = timeOf(situation, run.date);
  if (job === undefined) {
    const reason = obstacle
      ? { suspended: 'suspended', forbidden: 'an earlier Job was active' }[obstacle]
      : 'no Job was created';
    return {
      name: 'no Job',
      members: [],
      details: [],
      base,
      status: { words: `${canStillStart(situation, run, runs) ? 'waits' : 'skipped'}: ${reason}`, tone: 'warn' },
    };
  }
  const member = memberOf(situation, job, runs);
  const lateUs = job.createdUs - dueUs;
  const isFinished = finishedUs(job) <= atUs;
  const details = [
    isManual && 'started by hand',
    lateUs > LATE_US && `${periodText(lateUs)} late`,
    isFinished && job.goneUs <= atUs && 'Job deleted',
    `${isFinished ? 'took' : job.goneUs <= atUs ? 'after' : 'for'} ${periodText(Math.min(atUs, finishedUs(job), job.goneUs) - job.createdUs)}`,
  ];
  return {
    name: isManual ? member.name : `Job …${member.name.slice(-4)}`,
    members: [member],
    status: member.status,
    details: details.filter((each) => each !== false),
    base,
  };
}

function finishedUs({ versions }: Lifetime<Job>): number {
  return versions.find(({ value }) => finishedCondition(value))?.timeUs ?? Infinity;
}

function memberOf(
  { source, isAssumed, workload }: Situation<CronJob>,
  life: Lifetime<Job>,
  runs: readonly CronRun[],
): Member {
  const job = versionAt(life, source.atUs) ?? life.last;
  const object = `jobs/${keyOf(job)}`;
  const isGone = life.goneUs <= source.atUs;
  const named = {
    title: `Job ${job.metadata.name}`,
    name: job.metadata.name,
    opens: isGone ? undefined : ({ kind: 'workload', name: object } as const),
  };
  const end = finishedCondition(job)?.type;
  if (end === 'Complete')
    return {
      ...named,
      state: 'done',
      status: { words: 'done', tone: isAssumed ? 'assumed' : STATES.done.tone },
    };
  if (end !== undefined) return { ...named, state: 'failing', status: { words: 'failed', tone: 'bad' } };
  if (isGone) {
    const hasSuccessor = runs.some(
      (run) => run.job !== undefined && Math.abs(run.job.createdUs - life.goneUs) < SECOND_US,
    );
    return {
      ...named,
      state: 'stopping',
      status: {
        words: hasSuccessor && workload.spec.concurrencyPolicy === 'Replace' ? 'replaced' : 'deleted',
        tone: STATES.stopping.tone,
      },
    };
  }
  // The older Jobs of a pile have the same template.
  const isJudged = runs.slice(-12).some((run) => run.job === life);
  const isBroken = source.why(isJudged ? object : source.object)?.verdict === 'broken';
  return isBroken
    ? { ...named, state: 'failing', status: { words: 'active, failing', tone: 'bad' } }
    : { ...named, state: 'ready', status: { words: 'active', tone: 'run' } };
}

/** The lanes keep the scale of the present for as long as it includes the moment, because users drag on it. */
function withLatestRuns(situation: Situation<CronJob>): Situation<CronJob> {
  const { atUs, nowUs, life } = situation.source;
  const source = { ...situation.source, atUs: Math.min(nowUs, life.goneUs), workload: life.last };
  return atUs === nowUs || atUs < startOf(life, cronRuns(source))
    ? situation
    : { ...situation, source, workload: life.last };
}

function startOf({ createdUs }: Lifetime, [first]: readonly CronRun[]): number {
  return Math.max(createdUs, (first?.dueUs ?? 0) - 60 * SECOND_US);
}

function lanesOf(situation: Situation<CronJob>): Reading['lanes'] {
  const { source, isAssumed, workload } = situation;
  const runs = cronRuns(source);
  const nextUs = workload.spec.suspend ? undefined : nextCronRuns(source, 1)[0]?.dueUs;
  const { atUs, life } = source;
  const fromUs = startOf(life, runs);
  const toUs = Math.ceil(fromUs + Math.max(4 * SECOND_US, atUs - fromUs) * 1.06);
  const marks = runs
    .filter(({ isManual }) => !isManual)
    .map(
      (run): LaneMark =>
        run.job || canStillStart(situation, run, runs)
          ? { atUs: run.dueUs, kind: 'event', label: 'due' }
          : { atUs: run.dueUs, kind: 'miss', label: 'skipped' },
    );
  const skipped = marks.filter(({ kind }) => kind === 'miss').length;
  // Jobs that overlap get further lanes.
  const rows: LaneBar[][] = [[]];
  for (const job of runs.flatMap((run) => run.job ?? [])) {
    const end = finishedCondition(job.last)?.type;
    const endUs = Math.min(finishedUs(job), job.goneUs);
    const tone = end === undefined ? 'run' : end === 'Failed' ? 'bad' : isAssumed ? 'assumed' : 'good';
    const bar: LaneBar = {
      fromUs: job.createdUs,
      toUs: endUs === Infinity ? undefined : endUs,
      tone,
      words: end?.toLowerCase() ?? 'active',
    };
    const free =
      rows.find((row) => row.every((other) => (other.toUs ?? Infinity) <= bar.fromUs)) ?? rows[MAX_JOB_LANES - 1];
    if (free === undefined) rows.push([bar]);
    else free.push(bar);
  }
  return {
    ...withMoments(
      source,
      { fromUs, toUs },
      actionMoments(situation),
      nextUs === undefined ? undefined : { atUs: nextUs, words: 'next run', tone: 'decide' },
    ),
    lanes: [
      {
        id: 'schedule',
        name: 'Schedule',
        marks,
        notes: marks.length === 0 ? [{ fromUs, words: 'no run was due yet' }] : undefined,
        summary: skipped > 0 ? { words: `${skipped} skipped`, tone: 'warn' } : undefined,
        place: { object: source.object, path: ['spec', 'schedule'] },
      },
      ...rows.map((bars, index) => ({
        id: `jobs-${index}`,
        name: index === 0 ? 'Jobs' : 'overlap',
        isIndented: index > 0,
        bars,
      })),
    ],
  };
}

function messageOf({ workload: { spec, status } }: Situation<CronJob>, runs: readonly CronRun[]): Message {
  const note = POLICIES[spec.concurrencyPolicy ?? 'Allow'];
  const active = status.active?.length ?? 0;
  if (spec.suspend)
    return { sentence: ['The CronJob is ', { strong: 'suspended' }, '.'], note: 'Jobs that have started go on.' };
  if (runs.slice(-3).some(({ obstacle }) => obstacle === 'forbidden'))
    return {
      sentence: ['A Job ', { strong: 'took longer than the time between two runs' }, '.'],
      note: 'With Forbid, only the latest missed run can start afterwards.',
    };
  if (active > 1) return { sentence: [{ strong: `${active} Jobs` }, ' are active at once.'], note };
  return { sentence: ['Each run of the schedule is ', { strong: 'a new Job' }, '.'], note };
}
