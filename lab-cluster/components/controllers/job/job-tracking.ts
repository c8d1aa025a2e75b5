// Counts pods that have ended in the Job's status, exactly once each, even if the controller is killed at any moment:
// it lists them as uncounted, removes their finalizers, then counts them. At last it marks the Job as Complete or
// Failed.
// Models trackJobStatusAndRemoveFinalizers of pkg/controller/job/job_controller.go.
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import type { Task } from '../../../base/sim/sim.ts';
import type { JobEnd } from './job-decisions.ts';
import { judgeFailure } from './job-failure-policy.ts';
import { countIndexes, hasIndex, indexesText, withIndexes } from './job-indexes.ts';
import { ensureCondition, type JobPass, newCondition, setStatus, writeStatus } from './job-pass.ts';
import { isFailed, isIndexed, isTracked, validIndexOf } from './job-pods.ts';
import { releasePod } from './job-removal.ts';
import type { JobSurvey } from './job-survey.ts';
import { inParallel } from '../shared/parallel.ts';

/** Limits the length of the lists in the status, and the requests of one pass. */
const MAX_UNCOUNTED = 500;

export interface Tracking {
  readonly survey: JobSurvey;
  readonly end: JobEnd | undefined;
  /** Whether the status has changes that are not written yet. */
  readonly changed: boolean;
}

/** Returns the failed request that ended the pass, if any. */
export function* trackPods(pass: JobPass, { survey, end, changed }: Tracking): Task<Status | undefined> {
  const { memory, sim } = pass.tools;
  const unreleased = new Set(pass.pods.filter((pod) => isUncounted(pass, pod)).map((pod) => pod.metadata.uid));
  let dirty = countReleased(pass, unreleased) || changed;
  const { toRelease, listed, isFull } = listEnded(pass, survey, end);
  dirty ||= listed;
  if (end?.isNew === true) {
    const type = end.outcome === 'success' ? 'SuccessCriteriaMet' : 'FailureTarget';
    dirty = ensureCondition(pass, newCondition(sim, type, 'True', end)) || dirty;
  }
  if (dirty) {
    const problem = yield* writeStatus(pass);
    if (problem !== undefined) return problem;
    memory.backoffs.set(pass.key, survey.backoff);
  }
  const problem = yield* releaseAll(pass, toRelease, unreleased);
  dirty = countReleased(pass, unreleased);
  if (problem !== undefined) {
    if (dirty) yield* writeStatus(pass);
    return problem;
  }
  const finished = !isFull && end !== undefined && finish(pass, end);
  const unwritten = dirty || finished ? yield* writeStatus(pass) : undefined;
  if (unwritten === undefined && finished) reportEnd(pass, end);
  return unwritten;
}

function isUncounted({ released }: JobPass, pod: Pod): boolean {
  return isTracked(pod) && !released.has(pod.metadata.uid);
}

/** Counts the listed pods that have no finalizer any more. Returns whether the status changed. */
function countReleased(pass: JobPass, unreleased: ReadonlySet<string>): boolean {
  const { uncountedTerminatedPods, succeeded = 0, failed = 0 } = pass.job.status;
  const { succeeded: ended = [], failed: broken = [] } = uncountedTerminatedPods ?? {};
  const left = {
    succeeded: ended.filter((uid) => unreleased.has(uid)),
    failed: broken.filter((uid) => unreleased.has(uid)),
  };
  const newlySucceeded = ended.length - left.succeeded.length;
  const newlyFailed = broken.length - left.failed.length;
  if (newlySucceeded + newlyFailed === 0) return false;
  setStatus(pass, {
    succeeded: succeeded + newlySucceeded,
    failed: failed + newlyFailed,
    uncountedTerminatedPods: left,
  });
  return true;
}

interface Ended {
  readonly toRelease: readonly Pod[];
  /** Whether the status changed. */
  readonly listed: boolean;
  readonly isFull: boolean;
}

/** Lists pods that have ended in the status: their uids, or for an indexed Job the indexes that succeeded. */
function listEnded(pass: JobPass, survey: JobSurvey, end: JobEnd | undefined): Ended {
  const { job } = pass;
  const { succeeded: ended = [], failed: broken = [] } = job.status.uncountedTerminatedPods ?? {};
  const succeeded = new Set(ended);
  const failed = new Set(broken);
  const newIndexes = new Set<number>();
  const toRelease: Pod[] = [];
  const tracked = pass.pods.filter((pod) => isUncounted(pass, pod) && canRelease(pass, survey, end, pod));
  const isFull = (): boolean => newIndexes.size + succeeded.size + failed.size >= MAX_UNCOUNTED;
  for (const pod of isIndexed(job)
    ? tracked.toSorted((one, other) => indexOrder(pass, one) - indexOrder(pass, other))
    : tracked) {
    toRelease.push(pod);
    const { uid } = pod.metadata;
    const index = validIndexOf(pod, job);
    if (pod.status.phase === 'Succeeded' && !failed.has(uid)) {
      if (!isIndexed(job)) succeeded.add(uid);
      else if (index !== undefined && !hasIndex(survey.indexes?.counted ?? [], index)) newIndexes.add(index);
    } else if (isFailed(pod, job) || end?.outcome === 'failure') {
      // When the Job fails, all pods that still run count as failed.
      if ((!isIndexed(job) || index !== undefined) && judgeFailure(job, pod).counts) failed.add(uid);
    }
    if (isFull()) break;
  }
  const grew = succeeded.size > ended.length || failed.size > broken.length;
  if (grew) setStatus(pass, { uncountedTerminatedPods: { succeeded: [...succeeded], failed: [...failed] } });
  return { toRelease, listed: listIndexes(pass, survey, newIndexes) || grew, isFull: isFull() };
}

function indexOrder({ job }: JobPass, pod: Pod): number {
  return validIndexOf(pod, job) ?? -1;
}

function canRelease({ job }: JobPass, { indexes }: JobSurvey, end: JobEnd | undefined, pod: Pod): boolean {
  if (job.metadata.deletionTimestamp !== undefined || end !== undefined || pod.status.phase === 'Succeeded')
    return true;
  const index = validIndexOf(pod, job);
  const waits = index !== undefined && indexes?.toReplace.get(index)?.metadata.uid === pod.metadata.uid;
  return isFailed(pod, job) && !waits;
}

function listIndexes(pass: JobPass, { indexes }: JobSurvey, added: ReadonlySet<number>): boolean {
  if (indexes === undefined) return false;
  const { completedIndexes = '', failedIndexes } = pass.job.status;
  const succeeded = withIndexes(indexes.succeeded, added);
  const text = indexesText(succeeded);
  const failedText = indexes.failed && indexesText(indexes.failed);
  setStatus(pass, {
    succeeded: countIndexes(succeeded),
    completedIndexes: text,
    ...(failedText === undefined ? {} : { failedIndexes: failedText }),
  });
  return text !== completedIndexes || failedText !== failedIndexes;
}

/** Removes the finalizers, and the uids of these pods from `unreleased`. */
function* releaseAll(pass: JobPass, pods: readonly Pod[], unreleased: Set<string>): Task<Status | undefined> {
  const { memory, sim } = pass.tools;
  if (pods.length === 0) return undefined;
  const released = memory.released.get(pass.key) ?? new Set();
  memory.released.set(pass.key, released);
  for (const pod of pods) released.add(pod.metadata.uid);
  const problems = yield* inParallel(
    sim,
    pods.map((pod) => releasePod(pass, pod)),
  );
  let failure: Status | undefined;
  pods.forEach(({ metadata: { uid } }, position) => {
    const problem = problems[position];
    if (problem !== undefined) released.delete(uid);
    if (problem === undefined || problem.reason === 'NotFound') unreleased.delete(uid);
    else failure ??= problem;
  });
  return failure;
}

/** Adds the last condition, unless pods are still uncounted or terminating. */
function finish(pass: JobPass, end: JobEnd): boolean {
  const { succeeded = [], failed = [] } = pass.job.status.uncountedTerminatedPods ?? {};
  if (succeeded.length + failed.length + pass.counts.terminating > 0) return false;
  const condition = newCondition(pass.tools.sim, end.outcome === 'success' ? 'Complete' : 'Failed', 'True', end);
  ensureCondition(pass, condition);
  if (end.outcome === 'success') setStatus(pass, { completionTime: pass.tools.sim.clock.timestamp });
  return true;
}

function reportEnd({ tools, ctx, job, acts }: JobPass, end: JobEnd): void {
  const { outcome, reason, message } = end;
  acts.push({ type: 'end', end });
  if (outcome === 'failure') {
    tools.recorder.event(ctx, job, 'Warning', reason, message);
    return;
  }
  if (job.spec.completions !== undefined && (job.status.succeeded ?? 0) > job.spec.completions) {
    const text = 'Too many succeeded pods running after completion count reached';
    tools.recorder.event(ctx, job, 'Warning', 'TooManySucceededPods', text);
  }
  tools.recorder.event(ctx, job, 'Normal', 'Completed', 'Job completed');
}
