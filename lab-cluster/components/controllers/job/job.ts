// The Job controller: runs pods until enough of them have succeeded, or too many have failed.
// Models syncJob of pkg/controller/job/job_controller.go.
import { releaseOf } from '../../../api/shared/releases/process-release.ts';
import { isJobFinished } from '../../../api/batch/job/finished.ts';
import { jobs } from '../../../api/batch/job/kind.ts';
import type { Job } from '../../../api/batch/job/types.ts';
import { pods } from '../../../api/core/pod/kind.ts';
import { isPodActive, isPodReady } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import { controllerIn, controllerOf } from '../../../api/shared/object/object.ts';
import { createExpectations } from '../../client/expectations.ts';
import { done, type Outcome, retry } from '../../client/reconcile-loop.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { claim } from '../shared/adoption.ts';
import { defineController, type Tools, watchWith } from '../define-controller.ts';
import { completionsReached, deadlineOf, endOfJob } from './job-end.ts';
import { jobHandlers, podHandlers, podOfKey } from './job-handlers.ts';
import { BATCH_MS, ensureCondition, type JobMemory, type JobPass, newCondition, setStatus } from './job-pass.ts';
import { isIndexed, isTerminating, isTracked, TRACKING_FINALIZER } from './job-pods.ts';
import { deletePods, releasePod } from './job-removal.ts';
import { scaleJob } from './job-scale.ts';
import { type JobSurvey, surveyJob } from './job-survey.ts';
import { trackPods } from './job-tracking.ts';
import { indexByController } from '../shared/owner-index.ts';
import { objectGone } from '../../client/routine-decisions.ts';
import { recorded } from '../shared/workload-decisions.ts';
import { type JobAct, type JobEnd, type JobFacts, jobIgnored, jobSynced, orphanChecked } from './job-decisions.ts';

const OWN_NAME = 'kubernetes.io/job-controller';
const MAX_RETRY_MS = 60_000;
/** After this many failures a Job waits in the background, so that the cluster can be idle. */
const FOREGROUND_FAILURES = 5;

export const jobController = defineController<JobMemory>({
  name: 'job-controller',
  watches: [watchWith(jobs, jobHandlers), watchWith(pods, podHandlers)],
  memory(tools) {
    indexByController(tools.informer(pods));
    return {
      expectations: createExpectations(tools.sim),
      released: new Map(),
      backoffs: new Map(),
      failures: new Map(),
    };
  },
  role: {
    plain: 'It runs the pods of Jobs until enough of them have succeeded, and replaces those that fail.',
    port: 'Sends a crew for each one-time errand, and another one if the first comes back empty-handed.',
    office: 'Hands out tasks that end, and hands them out again if they were not done.',
  },
  nameOf: (key) => (podOfKey(key) === undefined ? `jobs/${key}` : key),
  reconcile,
});

function* reconcile(tools: Tools<JobMemory>, ctx: Context, key: string): Task<Outcome> {
  const podKey = podOfKey(key);
  if (podKey !== undefined) return yield* releaseOrphan(tools, ctx, podKey);
  const job = tools.informer(jobs).get(key);
  if (job === undefined) return done(objectGone({ kind: 'Job', key }));
  if (isManagedElsewhere(job)) return done(jobIgnored({ key, managedBy: job.spec.managedBy }));
  if (isJobFinished(job)) return done(jobIgnored({ key }));
  const settled = tools.memory.expectations.satisfied(key);
  const acts: JobAct[] = [];
  const { objects, problem: unclaimed } = yield* claim<Job, Pod>(ctx, {
    client: tools.client,
    ownerKind: jobs,
    owner: job,
    selector: job.spec.selector ?? {},
    ownedKind: pods,
    owned: tools.informer(pods),
    finalizer: TRACKING_FINALIZER,
    acts,
  });
  const pass = createPass(tools, ctx, { key, job, objects, acts });
  const survey = surveyJob(pass);
  const problem = unclaimed ?? (yield* sync(pass, survey, settled));
  const facts = factsOf(pass, survey);
  if (problem !== undefined) return tryAgain(pass, problem, facts);
  tools.memory.failures.delete(key);
  return done(jobSynced(facts));
}

function factsOf({ job, activePods, acts }: JobPass, { succeeded, failed }: JobSurvey): JobFacts {
  const {
    completions,
    parallelism = 1,
    backoffLimit = 0,
    backoffLimitPerIndex,
    activeDeadlineSeconds,
    template,
  } = job.spec;
  return {
    active: activePods.length,
    succeeded,
    failed,
    completions,
    parallelism,
    backoffLimit,
    backoffLimitPerIndex,
    activeDeadlineSeconds,
    isIndexed: isIndexed(job),
    restartsInPlace: template.spec.restartPolicy === 'OnFailure',
    owner: controllerOf(job)?.uid,
    acts: recorded(acts),
  };
}

function isManagedElsewhere({ spec }: Job): boolean {
  return spec.managedBy !== undefined && spec.managedBy !== OWN_NAME;
}

interface Found {
  readonly key: string;
  readonly job: Job;
  readonly objects: readonly Pod[];
  readonly acts: JobAct[];
}

function createPass(tools: Tools<JobMemory>, ctx: Context, { key, job, objects, acts }: Found): JobPass {
  // An adopted pod has got its finalizer just now, but not in this copy.
  const own = objects.map((pod) => (controllerOf(pod) === undefined && !isTracked(pod) ? withTracking(pod) : pod));
  const activePods = own.filter(isPodActive);
  return {
    tools,
    ctx,
    key,
    job,
    pods: own,
    activePods,
    released: new Set(tools.memory.released.get(key)),
    counts: {
      active: activePods.length,
      ready: activePods.filter(isPodReady).length,
      terminating: own.filter(isTerminating).length,
    },
    acts,
  };
}

function withTracking(pod: Pod): Pod {
  return {
    ...pod,
    metadata: { ...pod.metadata, finalizers: [...(pod.metadata.finalizers ?? []), TRACKING_FINALIZER] },
  };
}

/** Brings the pods closer to what the Job wants, then writes the status. Returns a failed request, if any. */
function* sync(pass: JobPass, survey: JobSurvey, settled: boolean): Task<Status | undefined> {
  const { tools, counts, activePods } = pass;
  const { clock } = tools.sim;
  const before = pass.job.status;
  const isSuspended = pass.job.spec.suspend === true;
  if (before.startTime === undefined && !isSuspended) setStatus(pass, { startTime: clock.timestamp });
  let end: JobEnd | undefined = endOfJob(pass.job, pass.pods, survey, clock);
  let changed = false;
  let problem: Status | undefined;
  if (end !== undefined) {
    problem = yield* deletePods(pass, activePods, 'counted', { rule: 'ended', end });
    // Some pods still run, or the informer does not show all pods yet.
    if (counts.active > 0 || !settled) end = undefined;
  } else {
    passAtDeadline(pass);
    const scales = settled && pass.job.metadata.deletionTimestamp === undefined;
    if (scales) problem = yield* scaleJob(pass, survey);
    if (isComplete(pass, survey)) end = completionsReached;
    else if (scales) changed = writeSuspension(pass);
  }
  changed ||=
    counts.active !== (before.active ?? 0) ||
    counts.ready !== before.ready ||
    counts.terminating !== before.terminating;
  setStatus(pass, { ...counts });
  return (yield* trackPods(pass, { survey, end, changed })) ?? problem;
}

function passAtDeadline({ tools, ctx, key, job }: JobPass): void {
  const { clock } = tools.sim;
  const deadlineUs = deadlineOf(job, clock);
  if (deadlineUs !== undefined) tools.queue.addAfter(key, (deadlineUs - clock.nowUs) / 1000, ctx, 'background');
}

function isComplete({ job, counts }: JobPass, { succeeded }: JobSurvey): boolean {
  return succeeded >= (job.spec.completions ?? 1) && counts.active === 0;
}

/** Reports that the Job was suspended or resumed. Returns whether that is new. */
function writeSuspension(pass: JobPass): boolean {
  const { tools, ctx } = pass;
  const isSuspended = pass.job.spec.suspend === true;
  const text = isSuspended
    ? { reason: 'JobSuspended', message: 'Job suspended' }
    : { reason: 'JobResumed', message: 'Job resumed' };
  if (!ensureCondition(pass, newCondition(tools.sim, 'Suspended', isSuspended ? 'True' : 'False', text))) return false;
  tools.recorder.event(ctx, pass.job, 'Normal', isSuspended ? 'Suspended' : 'Resumed', text.message);
  pass.acts.push({ type: isSuspended ? 'suspend' : 'resume' });
  // The deadline counts from the last start.
  if (!isSuspended) setStatus(pass, { startTime: tools.sim.clock.timestamp });
  else if (releaseOf(tools.sim).has('MutableSchedulingDirectivesForSuspendedJobs')) {
    const { startTime: _, ...status } = pass.job.status;
    pass.job = { ...pass.job, status };
  }
  return true;
}

/** Upstream's Job controller waits longer than others: 1 s, 2 s, 4 s … up to a minute. */
function tryAgain({ tools, ctx, key }: JobPass, problem: Status, facts: JobFacts): Outcome {
  const { failures } = tools.memory;
  const count = failures.get(key) ?? 0;
  failures.set(key, count + 1);
  const delayMs = Math.min(MAX_RETRY_MS, BATCH_MS * 2 ** count);
  tools.queue.addAfter(key, delayMs, ctx, count < FOREGROUND_FAILURES ? 'foreground' : 'background');
  return done(jobSynced({ ...facts, retry: { seconds: delayMs / 1000, message: problem.message ?? problem.reason } }));
}

/** Removes the finalizer of a pod that no Job will count any more. */
function* releaseOrphan(tools: Tools<JobMemory>, ctx: Context, key: string): Task<Outcome> {
  const pod = tools.informer(pods).get(key);
  if (pod === undefined || !isTracked(pod)) return done(orphanChecked({ key, finalizer: 'absent' }));
  const owner = controllerOf(pod);
  const job = controllerIn(tools.informer(jobs), jobs, pod);
  const isOther = owner !== undefined && (owner.kind !== 'Job' || owner.apiVersion !== 'batch/v1');
  if (isOther || (job !== undefined && (isManagedElsewhere(job) || !isJobFinished(job))))
    return done(orphanChecked({ key, finalizer: 'needed' }));
  const problem = yield* releasePod({ tools, ctx }, pod);
  if (problem !== undefined && problem.reason !== 'NotFound')
    return retry(problem, orphanChecked({ key, finalizer: 'stuck' }));
  return done(orphanChecked({ key, finalizer: 'removed' }));
}
