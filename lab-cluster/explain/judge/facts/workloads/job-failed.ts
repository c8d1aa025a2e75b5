// Why has a Job failed, or not finished? Its pods fail, it took too long, or it is suspended.
import { trueCondition } from '../../../../api/batch/job/finished.ts';
import type { Job } from '../../../../api/batch/job/types.ts';
import type { KubeEvent } from '../../../../api/core/event/types.ts';
import { podCondition } from '../../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../../api/core/pod/types.ts';
import { type Condition, controllerOf } from '../../../../api/shared/object/object.ts';
import type { ObservedName } from '../../../../base/causes/catalogue.ts';
import { explain } from '../../causes/explain.ts';
import { shownEventMessage } from '../../hidden-secrets.ts';
import { nameIn } from '../../kubernetes-messages.ts';
import { ownMistakes } from '../../mistakes.ts';
import { newestEvent } from '../../object-events.ts';
import { formerPodsOf, ownedBy, unreadyPods } from '../../owned-pods.ts';
import { type Ask, defineQuestion, type ExplainedCause, type Finding, type WhySource } from '../../question.ts';
import { standingOf } from '../../standing.ts';
import { jobCauses } from '../../wording/jobs.ts';
import { inState, passedOn, predictedBy, withoutComponent } from '../../wording/shared.ts';
import { absentController } from '../absent-component.ts';
import { containerEnd } from '../pods/container-end.ts';
import { creationFailure } from './creation-failure.ts';
import { startAssumptionsOf } from '../../records/start-assumptions.ts';

/** For a Job that has no failed pod left. */
const CAUSES: Readonly<Record<string, ObservedName>> = {
  BackoffLimitExceeded: 'evidence-deleted',
  DeadlineExceeded: 'deadline-exceeded',
};

export const jobFailed = defineQuestion<Job>({
  kinds: ['Job'],
  cause: 'pod-failed',
  answer(job, source, ask) {
    const failed = trueCondition(job, 'Failed') ?? trueCondition(job, 'FailureTarget');
    if (failed !== undefined)
      return {
        cause: CAUSES[failed.reason ?? ''] ?? 'container-crashes',
        ...failure(job, failed, source, ask),
      };
    if (trueCondition(job, 'Complete') !== undefined) return undefined;
    if (job.spec.suspend === true) return { ...jobCauses.suspended({ metadata: job.metadata }), cause: 'paused' };
    if (job.spec.parallelism === 0) return { ...jobCauses.noParallelism(), cause: 'paused' };
    return unfinished(job, source, ask);
  },
});

/** The last pod that failed says more than the condition of the Job. */
function lastFailure(job: Job, source: WhySource, ask: Ask): ExplainedCause | undefined {
  const pods = ownedBy<Pod>(source, 'pods', job).filter(
    ({ status, metadata }) => status.phase === 'Failed' && metadata.deletionTimestamp === undefined,
  );
  const last = pods.toSorted((left, right) =>
    left.metadata.creationTimestamp < right.metadata.creationTimestamp ? 1 : -1,
  )[0];
  const found = last && ask(last);
  return last && found && passedOn(found, last);
}

function failure(
  job: Job,
  { reason = '', message = reason }: Pick<Condition, 'reason' | 'message'>,
  source: WhySource,
  ask: Ask,
): Finding {
  const short =
    reason === 'DeadlineExceeded'
      ? ownMistakes(job, source).find(({ path }) => path.at(-1) === 'activeDeadlineSeconds')
      : undefined;
  const last = short ? predictedBy(short) : (lastFailure(job, source, ask) ?? deletedPod(job, reason, source, ask));
  return {
    ...last,
    ...jobCauses.failed({ job, last, reasonCode: reason, message, hasPods: ownedBy(source, 'pods', job).length > 0 }),
  };
}

/** A Job that fails deletes its unfinished pods, so only the records say what they did. */
function deletedPod(job: Job, reason: string, source: WhySource, ask: Ask): ExplainedCause | undefined {
  const pods = formerPodsOf(source, job)
    .map(({ pod }) => pod)
    .toReversed();
  for (const pod of pods) {
    const crash = lastCrash(pod, source, ask);
    if (crash === undefined) continue;
    // Without its container, the limits of the simulation that the program has met are unknown.
    const cause = crash.cause === 'container-crashes' ? (CAUSES[reason] ?? crash.cause) : (crash.cause ?? 'pod-failed');
    return { ...crash, ...jobCauses.deletedPodFailed({ crash, podName: pod.metadata.name }), cause, subject: job };
  }
  const [pod] = pods;
  if (reason !== 'DeadlineExceeded')
    return (
      pod && {
        ...jobCauses.podRemoved({ pod: pods.find((each) => podCondition(each, 'DisruptionTarget')) ?? pod }),
        cause: 'pod-failed',
      }
    );
  if (pod?.status.phase === 'Running') return undefined;
  const podName = pod?.metadata.name ?? nameIn(newestEvent(source, job, ['SuccessfulDelete'])?.message, 'deleted-pod');
  if (podName === undefined) return creationFailure(job, source);
  const warning = source
    .list<KubeEvent>('events', job.metadata.namespace)
    .find(({ type, involvedObject }) => type === 'Warning' && involvedObject.name === podName);
  return (
    warning &&
    jobCauses.podWarned({
      podName,
      warning: { reason: warning.reason, message: shownEventMessage(warning, job, source) },
    })
  );
}

function lastCrash(pod: Pod, source: WhySource, ask: Ask): Finding | undefined {
  for (const status of [...(pod.status.containerStatuses ?? []), ...(pod.status.initContainerStatuses ?? [])]) {
    const end = status.state?.terminated ?? status.lastState?.terminated;
    if (end === undefined || (end.exitCode === 0 && status.restartCount === 0)) continue;
    return explain(inState('failed', containerEnd(pod, status, end, source)), pod, source, ask);
  }
  return undefined;
}

function unfinished(job: Job, source: WhySource, ask: Ask): Finding | undefined {
  const [waiting] = unreadyPods(source, job).filter(({ status }) => status.phase !== 'Failed');
  const found = waiting && ask(waiting);
  if (waiting !== undefined && found !== undefined) return unreadyPod(job, waiting, found, source);
  const last = lastFailure(job, source, ask);
  if ((job.status.active ?? 0) > 0)
    return last && { ...jobCauses.triesAgain({ last }), cause: 'starting', type: 'transient' };
  const manager = absentController(source, 'job-controller');
  if (manager !== undefined) return inState('unfinished', withoutComponent(manager, 'runJob'));
  if (last !== undefined) return { ...last, ...jobCauses.backsOff({ last }) };
  const refused = creationFailure(job, source);
  if (refused !== undefined) return inState('unfinished', refused);
  // Another controller may run such a Job elsewhere.
  if (job.spec.managedBy !== undefined) return undefined;
  return { ...jobCauses.betweenPods({ failed: job.status.failed ?? 0 }), cause: 'starting', type: 'transient' };
}

function unreadyPod(job: Job, pod: Pod, found: Finding, source: WhySource): Finding {
  const codes = (pod.status.containerStatuses ?? []).flatMap(({ state }) => state?.terminated?.exitCode ?? []);
  // A failure may come from an assumption, but an endless container blocks the Job in any case.
  const hasEnded = codes.includes(0) || (codes.length > 0 && startAssumptionsOf(job, source).length > 0);
  const endless = hasEnded ? ownMistakes(job, source).find(({ name }) => name === 'container-never-ends') : undefined;
  if (endless !== undefined) return { ...inState('unfinished', predictedBy(endless)), cause: 'mistake' };
  const isStuck =
    found.isAssumed !== true && standingOf(found, job, source) === 'lasting' && controllerOf(job) === undefined;
  return { ...found, ...jobCauses.podWaits({ found: passedOn(found, pod), isStuck }) };
}
