// Tells a problem that lasts from a state that passes by itself, is over, or harms nothing that runs.
import { isPodReady } from '../../api/core/pod/readiness.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { Service } from '../../api/core/service/types.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { valueAt } from '../../api/shared/schema/field-path.ts';
import type { ObservedName } from '../../base/causes/catalogue.ts';
import { parseDateMs } from '../../base/sim/parse-date.ts';
import { workloadCounts } from '../view-model/workload-counts.ts';
import { targetPortsOf } from './facts/network/service-port-closed.ts';
import { podsBehind } from './owned-pods.ts';
import { type Facts, type Finding, hasRecovered, type WhySource } from './question.ts';
import { isDown } from './settled/workload-state.ts';
import type { Standing } from './why-types.ts';

/** Up to this age, a healthy object can have the cause too. */
const PATIENCE_SECONDS: Readonly<Partial<Record<ObservedName, number>>> = {
  // The default progress deadline of a Deployment.
  starting: 600,
  'not-ready': 600,
  'controller-pending': 60,
  'init-container-waits': 300,
  'autoscaler-idle': 60,
  'probe-fails': 60,
  'no-controller': 60,
  'no-load-balancer': 30,
  'condition-unmet': 60,
  'node-not-ready': 60,
  'no-provisioner': 60,
  terminating: 45,
  unexplained: 60,
};

/** `hasFault`: an injected fault concerns the object. */
export function standingOf(finding: Finding, asked: KubeObject, source: WhySource, hasFault = false): Standing {
  const { type, cause, mistake, subject = asked } = finding;
  // The autoscaler reports its problem itself.
  if (subject.kind === 'HorizontalPodAutoscaler' && asked.kind !== subject.kind) return 'idle';
  if (hasRecovered(finding)) return 'past';
  if (mistake !== undefined || type === 'superseded') return 'lasting';
  if (type !== 'probe-exhausted' && isTransient(finding, subject, source)) return 'transient';
  if (cause === 'update-held' || cause === 'eviction-blocked') return 'idle';
  // A container that fails on a lost request has a problem until it runs again.
  const stillRuns = finding.symptom === undefined || finding.symptom.kind === 'silent';
  if (!hasFault && stillRuns && isPastLoss(finding, source)) return 'past';
  return isIdle(finding, subject, asked) ? 'idle' : 'lasting';
}

function isIdle({ type, cause }: Finding, subject: KubeObject, asked: KubeObject): boolean {
  if (
    type === 'harmless' ||
    cause === 'scaled-to-zero' ||
    cause === 'autoscaler-idle' ||
    cause === 'certificate-pending'
  )
    return true;
  if (cause === 'paused') return subject.kind !== 'Deployment' || hasAllPods(subject);
  // A pod that needs the claim has a problem of its own.
  return isPendingClaim(asked) && cause !== 'terminating';
}

/**
 * A cordoned node, a suspended CronJob and a workload with an idle autoscaler do what they were told. Other idle
 * objects do not work yet.
 */
export function isWaiting(standing: Standing, asked: KubeObject, { type, subject, cause }: Finding): boolean {
  const { kind } = asked;
  // After a lost request, only an answered one shows that it works.
  if (standing === 'past') return !hasRecovered({ type }) || isDown(asked);
  if (standing !== 'idle') return standing === 'transient';
  if (cause === 'eviction-blocked') return true;
  return (
    kind !== 'Node' && kind !== 'CronJob' && (subject?.kind !== 'HorizontalPodAutoscaler' || kind === subject.kind)
  );
}

function hasAllPods(deployment: KubeObject): boolean {
  const { ready, wanted } = workloadCounts(deployment);
  return ready >= wanted;
}

function isPendingClaim(object: KubeObject): boolean {
  return object.kind === 'PersistentVolumeClaim' && valueAt(object, ['status', 'phase']) !== 'Lost';
}

function isTransient({ cause = 'note', type }: Finding, subject: KubeObject, { dateMs }: WhySource): boolean {
  if (type === 'transient' || (type === 'warming-up' && cause === 'probe-fails')) return true;
  if (subject.kind === 'Pod' && (subject as Pod).status.containerStatuses?.some(({ restartCount }) => restartCount > 0))
    return false;
  const seconds = PATIENCE_SECONDS[cause];
  return seconds !== undefined && dateMs - waitingSinceMs(subject, cause) < seconds * 1000;
}

/**
 * A deletion starts a new wait. So do each step of a pod's start, and a change to a Service, which may ask for a load
 * balancer.
 */
function waitingSinceMs(subject: KubeObject, cause: ObservedName): number {
  const { creationTimestamp, deletionTimestamp, managedFields = [] } = subject.metadata;
  const isStarting = subject.kind === 'Pod' && (cause === 'starting' || cause === 'not-ready');
  const steps = isStarting
    ? ((subject as Pod).status.conditions ?? []).flatMap(({ lastTransitionTime }) => lastTransitionTime ?? [])
    : [];
  const inits =
    subject.kind === 'Pod' && cause === 'init-container-waits'
      ? ((subject as Pod).status.initContainerStatuses ?? [])
      : [];
  const starts = inits.flatMap(({ state, restartCount }) => (restartCount === 0 && state?.running?.startedAt) || []);
  const changes = subject.kind === 'Service' ? managedFields.flatMap(({ time }) => time ?? []) : [...steps, ...starts];
  return Math.max(...[deletionTimestamp ?? creationTimestamp, ...changes].map((time) => parseDateMs(time)));
}

/**
 * A client has called while its server was starting, or has called an outside host. Only a policy or a closed port
 * makes a loss last.
 */
function isPastLoss({ cause, subject, behind }: Facts, source: WhySource): boolean {
  if (cause !== 'request-lost' && cause !== 'request-refused')
    return behind !== undefined && isPastLoss(behind, source);
  if (cause === 'request-lost' || subject?.kind !== 'Service') return true;
  const pod = podsBehind(subject, source).find(isPodReady);
  const ports = pod && source.listening(pod);
  return (
    pod === undefined || targetPortsOf(subject as Service, pod).every((port) => ports?.open.includes(port) !== false)
  );
}
