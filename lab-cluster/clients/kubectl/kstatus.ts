// Decides whether an object is ready, in the words that helm's errors quote. Pure.
// Models the kstatus of fluxcd/cli-utils, and Helm's readers for Jobs and Pods.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { parseDateMs } from '../../base/sim/parse-date.ts';
import { Fields } from './describe/fields.ts';

export interface Readiness {
  readonly status: 'Current' | 'InProgress' | 'Failed' | 'Terminating' | 'NotFound';
  readonly message: string;
}

/** `hook`: Jobs and Pods must end, and anything else must exist. `jobs`: like `ready`, but Jobs must end. */
export type WaitGoal = 'hook' | 'ready' | 'jobs';

/** A pod that the scheduler cannot place has failed after this time. */
export const SCHEDULING_MS = 15_000;

const CURRENT: Readiness = { status: 'Current', message: 'Resource is current' };
const inProgress = (message: string): Readiness => ({ status: 'InProgress', message });
const failed = (message: string): Readiness => ({ status: 'Failed', message });

export function readinessOf(live: KubeObject | undefined, goal: WaitGoal, dateMs: number): Readiness {
  if (live === undefined) return { status: 'NotFound', message: 'Resource not found' };
  const object = new Fields(live);
  const type = `${live.apiVersion.replace(/\/?[^/]*$/, '')}/${live.kind}`;
  if (type === 'batch/Job' && goal !== 'ready') return endOfJob(object) ?? inProgress('Job in progress');
  if (goal === 'hook') return type === '/Pod' ? endOfPod(object) : CURRENT;
  if (object.has('metadata.deletionTimestamp'))
    return { status: 'Terminating', message: 'Resource scheduled for deletion' };
  const [generation, observed] = [object.number('metadata.generation'), object.number('status.observedGeneration')];
  if (object.has('metadata.generation') && object.has('status.observedGeneration') && generation !== observed)
    return inProgress(`${live.kind} generation is ${generation}, but latest observed generation is ${observed}`);
  const [reconciling, stalled] = [condition(object, 'Reconciling', 'True'), condition(object, 'Stalled', 'True')];
  if (reconciling !== undefined) return inProgress(reconciling.text('message'));
  if (stalled !== undefined) return failed(stalled.text('message'));
  const rule = RULES.get(type);
  if (rule !== undefined) return rule(object, dateMs) ?? CURRENT;
  const unready = condition(object, 'Ready', 'False') ?? condition(object, 'Ready', 'Unknown');
  return unready === undefined ? CURRENT : inProgress(unready.text('message'));
}

/** A rule returns undefined for an object that is ready. */
const RULES = new Map<string, (object: Fields, dateMs: number) => Readiness | undefined>([
  ['/Pod', pod],
  ['/PersistentVolumeClaim', claim],
  ['apps/Deployment', deployment],
  ['apps/StatefulSet', statefulSet],
  ['apps/DaemonSet', daemonSet],
  ['apps/ReplicaSet', replicaSet],
  ['batch/Job', (job) => endOfJob(job) ?? (job.has('status.startTime') ? undefined : inProgress('Job not started'))],
  ['apiextensions.k8s.io/CustomResourceDefinition', definition],
]);

function condition(object: Fields, type: string, status: string): Fields | undefined {
  return object.list('status.conditions').find((one) => one.text('type') === type && one.text('status') === status);
}

/** `Ready: 1/3`, unless the field of the status has reached the number. */
function below(object: Fields, label: string, field: string, wanted: number): Readiness | undefined {
  const present = object.number(`status.${field}`);
  return present < wanted ? inProgress(`${label}: ${present}/${wanted}`) : undefined;
}

function surplus(object: Fields): Readiness | undefined {
  const more = object.number('status.replicas') - object.number('spec.replicas');
  return more > 0 ? inProgress(`Pending termination: ${more}`) : undefined;
}

function deployment(object: Fields): Readiness | undefined {
  if (condition(object, 'Progressing', 'False')?.text('reason') === 'ProgressDeadlineExceeded')
    return failed('Progress deadline exceeded');
  const wanted = object.number('spec.replicas');
  const hasNoDeadline = object.number('spec.progressDeadlineSeconds') === 2 ** 31 - 1;
  const isRolledOut =
    hasNoDeadline || condition(object, 'Progressing', 'True')?.text('reason') === 'NewReplicaSetAvailable';
  return (
    below(object, 'Replicas', 'replicas', wanted) ??
    below(object, 'Updated', 'updatedReplicas', wanted) ??
    surplus(object) ??
    below(object, 'Available', 'availableReplicas', object.number('status.updatedReplicas')) ??
    below(object, 'Ready', 'readyReplicas', wanted) ??
    (isRolledOut ? undefined : inProgress('ReplicaSet not Available')) ??
    (condition(object, 'Available', 'True') ? undefined : inProgress('Deployment not Available'))
  );
}

function statefulSet(object: Fields): Readiness | undefined {
  if (object.text('spec.updateStrategy.type') === 'OnDelete') return undefined;
  const wanted = object.number('spec.replicas');
  const missing =
    below(object, 'Replicas', 'replicas', wanted) ?? below(object, 'Ready', 'readyReplicas', wanted) ?? surplus(object);
  const partition = 'spec.updateStrategy.rollingUpdate.partition';
  if (missing !== undefined || object.has(partition))
    return missing ?? below(object, 'updated', 'updatedReplicas', wanted - object.number(partition));
  const isUpdated = object.text('status.currentRevision') === object.text('status.updateRevision');
  return (
    below(object, 'current', 'currentReplicas', wanted) ??
    (isUpdated ? undefined : inProgress('Waiting for updated revision to match current'))
  );
}

function daemonSet(object: Fields): Readiness | undefined {
  if (!object.has('status.observedGeneration')) return inProgress('DaemonSet status.observedGeneration not found');
  const wanted = object.number('status.desiredNumberScheduled');
  return (
    below(object, 'Current', 'currentNumberScheduled', wanted) ??
    below(object, 'Updated', 'updatedNumberScheduled', wanted) ??
    below(object, 'Available', 'numberAvailable', wanted) ??
    below(object, 'Ready', 'numberReady', wanted)
  );
}

function replicaSet(object: Fields): Readiness | undefined {
  if (condition(object, 'ReplicaFailure', 'True'))
    return inProgress('Replica Failure condition. Check Replicaset status');
  const wanted = object.number('spec.replicas');
  return (
    below(object, 'Labelled', 'fullyLabeledReplicas', wanted) ??
    below(object, 'Available', 'availableReplicas', wanted) ??
    below(object, 'Ready', 'readyReplicas', wanted) ??
    surplus(object)
  );
}

function claim(object: Fields): Readiness | undefined {
  const phase = object.text('status.phase');
  return phase === 'Bound' ? undefined : inProgress(`PVC is not Bound. phase: ${phase}`);
}

function pod(object: Fields, dateMs: number): Readiness | undefined {
  const phase = object.text('status.phase');
  if (phase === 'Succeeded' || phase === 'Failed' || (phase === 'Running' && condition(object, 'Ready', 'True')))
    return undefined;
  if (phase === 'Running') {
    const crashing = object
      .list('status.containerStatuses')
      .filter((one) => one.text('state.waiting.reason') === 'CrashLoopBackOff');
    if (crashing.length === 0) return inProgress('Pod is running but is not Ready');
    return failed(`Containers in CrashLoop state: ${crashing.map((one) => one.text('name')).join(',')}`);
  }
  if (condition(object, 'PodScheduled', 'False')?.text('reason') !== 'Unschedulable')
    return inProgress('Pod is in the Pending phase');
  const isLate = dateMs - parseDateMs(object.text('metadata.creationTimestamp')) > SCHEDULING_MS;
  return isLate ? failed('Pod could not be scheduled') : inProgress('Pod has not been scheduled');
}

function definition(object: Fields): Readiness | undefined {
  const conflict = condition(object, 'NamesAccepted', 'False');
  if (conflict !== undefined) return failed(conflict.text('message'));
  return condition(object, 'Established', 'True') ? undefined : inProgress('Install in progress');
}

function endOfJob(job: Fields): Readiness | undefined {
  if (condition(job, 'Complete', 'True')) return CURRENT;
  const completions = job.number(job.has('spec.completions') ? 'spec.completions' : 'spec.parallelism');
  return (
    condition(job, 'Failed', 'True') && failed(`Job Failed. failed: ${job.number('status.failed')}/${completions}`)
  );
}

function endOfPod(object: Fields): Readiness {
  const phase = object.text('status.phase');
  if (phase === 'Failed') return failed(`pod ${object.text('metadata.name')} failed`);
  return phase === 'Succeeded' ? CURRENT : inProgress('Pod in progress');
}
