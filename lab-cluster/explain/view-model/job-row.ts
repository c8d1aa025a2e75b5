// The rows of Jobs and CronJobs in the picture. The Jobs of a CronJob have no rows: its row describes the newest of
// them.
import type { CronJob } from '../../api/batch/cron-job/types.ts';
import type { Job } from '../../api/batch/job/types.ts';
import { controllerOf, type KubeObject } from '../../api/shared/object/object.ts';
import type { Unready } from './loop-row.ts';
import type { LoopRow } from './picture-types.ts';
import { completionsOf, taskState } from './task-state.ts';

/** Returns the same row for the same object, as long as its Job and the reasons of its pods do not change. */
const rows = new WeakMap<KubeObject, LoopRow>();

export function jobRows(
  jobs: Iterable<Job>,
  cronJobs: Iterable<CronJob>,
  unready: ReadonlyMap<string, Unready>,
): readonly LoopRow[] {
  const newest = new Map<string, Job>();
  const own: Job[] = [];
  for (const job of jobs) {
    const owner = controllerOf(job);
    const known = owner === undefined ? undefined : newest.get(owner.uid);
    if (owner === undefined) own.push(job);
    else if (known === undefined || known.metadata.creationTimestamp <= job.metadata.creationTimestamp)
      newest.set(owner.uid, job);
  }
  const ofCronJobs = [...cronJobs].map((cronJob) => rowOf(cronJob, newest.get(cronJob.metadata.uid), unready));
  return [...own.map((job) => rowOf(job, job, unready)), ...ofCronJobs];
}

function rowOf(object: Job | CronJob, job: Job | undefined, unready: ReadonlyMap<string, Unready>): LoopRow {
  const { namespace = '', name } = object.metadata;
  const key = `${object.kind.toLowerCase()}s/${namespace}/${name}`;
  const numbers = job === undefined ? { wanted: 0, done: 0 } : completionsOf(job);
  const state = job && taskState(job);
  // A pod that cannot start is the reason only while the Job runs.
  const broken = state?.health === 'waiting' ? (unready.get(key)?.brokenReason ?? '') : '';
  const isBroken = broken !== '' || state?.health === 'broken';
  const isDone = state === undefined || state.health === 'ready';
  const row: LoopRow = {
    ...{ key, kind: object.kind, namespace, name, desired: numbers.wanted, actual: numbers.done },
    health: isBroken ? 'broken' : (state?.health ?? 'ready'),
    healthReason: isBroken ? broken || (state?.note ?? '') : '',
    reason: isDone ? '' : state.problem || broken || state.note || 'running',
  };
  const known = rows.get(object);
  if (known !== undefined && Object.entries(row).every(([field, value]) => known[field as keyof LoopRow] === value))
    return known;
  rows.set(object, row);
  return row;
}
