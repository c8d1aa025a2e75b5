// Creates and deletes pods until the number of active ones fits the Job. Models manageJob of
// pkg/controller/job/job_controller.go.
import type { Job } from '../../../api/batch/job/types.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import type { Draft } from '../../../api/shared/object/object.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { backoffOfIndex, remainingMs } from './job-backoff.ts';
import { firstMissing, union, withIndexes } from './job-indexes.ts';
import { BATCH_MS, type JobPass } from './job-pass.ts';
import { indexesOf, isTerminating, replacesOnlyEnded } from './job-pods.ts';
import { deletePods, unneededPods } from './job-removal.ts';
import type { JobIndexes, JobSurvey } from './job-survey.ts';
import { podOfIndex, podOfJob } from './job-template.ts';
import { createSlowly } from '../shared/pod-writes.ts';
import { batchOf } from '../shared/workload-decisions.ts';

/** The largest number of pods that one pass creates or deletes. */
const MAX_PODS = 500;

/** Either creates or deletes pods. Returns the failed request that ended it, if any. */
export function* scaleJob(pass: JobPass, survey: JobSurvey): Task<Status | undefined> {
  const { job, counts } = pass;
  if (job.spec.suspend === true)
    return yield* deletePods(pass, unneededPods(pass, counts.active), 'unneeded', { rule: 'suspended' });
  const wanted = wantedPods(job, survey.succeeded, counts.active);
  const surplus = unneededPods(pass, Math.max(0, counts.active - wanted)).slice(0, MAX_PODS);
  if (surplus.length > 0) return yield* deletePods(pass, surplus, 'unneeded', { rule: 'surplus', needed: wanted });
  const missing = wanted - counts.active - (replacesOnlyEnded(job) ? counts.terminating : 0);
  return missing > 0 ? yield* createPods(pass, survey, Math.min(missing, MAX_PODS)) : undefined;
}

function wantedPods({ spec }: Job, succeeded: number, active: number): number {
  const { completions, parallelism = 1 } = spec;
  // Without completions, the first success ends the Job as soon as the other pods have ended.
  if (completions === undefined) return succeeded > 0 ? active : parallelism;
  return Math.max(0, Math.min(completions - succeeded, parallelism));
}

function* createPods(pass: JobPass, survey: JobSurvey, missing: number): Task<Status | undefined> {
  const { tools, ctx, key, job, counts } = pass;
  const { drafts, waitMs } = draftsOf(pass, survey, missing);
  if (waitMs > 0) {
    pass.acts.push({ type: 'back-off', seconds: Math.ceil(waitMs / 1000) });
    tools.queue.addAfter(key, Math.max(waitMs, BATCH_MS), ctx, 'background');
    // As upstream, the status then shows no active pods. If one is ready, the server rejects this status until the wait
    // is over.
    counts.active = 0;
    return undefined;
  }
  if (drafts.length === 0) return undefined;
  const { expectations } = tools.memory;
  expectations.expectCreations(key, drafts.length);
  const { created, missed, problem } = yield* createSlowly(tools, ctx, job, drafts);
  // The informer will not show the pods that were not created.
  for (let pod = 0; pod < missed; pod++) expectations.creationObserved(key);
  counts.active += drafts.length - missed;
  pass.acts.push({ type: 'create', pods: batchOf(drafts.length, created), missing });
  return problem;
}

interface Drafts {
  readonly drafts: readonly Draft<Pod>[];
  /** The time until the back-off allows new pods. Then there are no drafts. */
  readonly waitMs: number;
}

function draftsOf(pass: JobPass, { backoff, indexes }: JobSurvey, missing: number): Drafts {
  const { job, tools } = pass;
  const { clock } = tools.sim;
  const perIndex = job.spec.backoffLimitPerIndex !== undefined;
  const waitMs = perIndex ? 0 : remainingMs(backoff, clock);
  if (waitMs > 0) return { drafts: [], waitMs };
  if (indexes === undefined) {
    const draft = podOfJob(job);
    return { drafts: Array.from({ length: missing }, () => draft), waitMs: 0 };
  }
  const pending = pendingIndexes(pass, indexes, missing);
  const waits = pending.map((index) =>
    perIndex ? remainingMs(backoffOfIndex(indexes.toReplace.get(index), clock.calendar), clock) : 0,
  );
  const ready = pending.filter((_, position) => waits[position] === 0);
  if (ready.length === 0 && pending.length > 0) return { drafts: [], waitMs: Math.min(...waits) };
  return { drafts: ready.map((index) => podOfIndex(job, index, indexes.toReplace.get(index))), waitMs: 0 };
}

/** The first indexes that have neither ended nor a pod. */
function pendingIndexes(
  { job, pods, activePods }: JobPass,
  { succeeded, failed = [] }: JobIndexes,
  count: number,
): readonly number[] {
  const occupied = replacesOnlyEnded(job) ? [...activePods, ...pods.filter(isTerminating)] : activePods;
  const busy = withIndexes(union(succeeded, failed), indexesOf(occupied));
  return firstMissing(busy, count, job.spec.completions ?? 0);
}
