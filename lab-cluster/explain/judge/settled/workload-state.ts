// Reads from the status of a workload how far it has come. Everything that waits for a workload, or reports its state,
// asks here.
import { isPodReady } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Condition, KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import { workloadCounts } from '../../view-model/workload-counts.ts';

export type WorkloadState =
  /** It lacks ready pods, or it is a Job that has not ended. */
  | 'starting'
  /** It has enough ready pods, but its controller is still adding, replacing or removing some. */
  | 'updating'
  /** It has enough ready pods, and a pause, a partition or OnDelete keeps old ones. */
  | 'held'
  | 'running'
  /** It wants no pod, because it is suspended or scaled to zero. */
  | 'off'
  /** It is a CronJob, which has no pods between its runs. */
  | 'scheduled'
  | 'completed'
  | 'failed';

export function workloadState(object: KubeObject): WorkloadState {
  if (object.kind === 'CronJob') return 'scheduled';
  if (object.kind === 'Job') return jobState(object);
  if (object.kind === 'Pod') return podState(object as Pod);
  return controllerState(object);
}

/** Whether it has the ready pods that it wants, and has not failed. */
export function isUp(workload: KubeObject): boolean {
  return !['starting', 'failed'].includes(workloadState(workload));
}

/** False for an object that is no workload. */
export function isDown(object: KubeObject): boolean {
  return workloadOf(object) !== undefined && !isUp(object);
}

/** Whether its controller has nothing left to do. That is also true of a Job that has failed. */
export function isSettled(workload: KubeObject): boolean {
  return !['starting', 'updating'].includes(workloadState(workload));
}

/** Whether it has settled without a failure. */
export function isDone(workload: KubeObject): boolean {
  return isSettled(workload) && isUp(workload);
}

/** Whether it has exactly the pods that it wants, all ready and of the current template. */
export function isRolledOut(workload: KubeObject): boolean {
  return ['running', 'off'].includes(workloadState(workload));
}

/** For reports, such as `2/3 ready` or `completed`. */
export function stateText(workload: KubeObject): string {
  const state = workloadState(workload);
  if (state === 'scheduled' || state === 'completed') return state;
  if (workload.kind === 'Pod') return `${state === 'running' ? 1 : 0}/1 ready`;
  if (workload.kind === 'Job' && state === 'failed') return state;
  if (workload.kind === 'Job') return state === 'off' ? 'suspended' : 'not completed';
  const { ready, wanted } = workloadCounts(workload);
  return `${ready}/${wanted} ready`;
}

function jobState(job: KubeObject): WorkloadState {
  const conditions = (valueAt(job, ['status', 'conditions']) ?? []) as readonly Condition[];
  const holds = (wanted: string): boolean =>
    conditions.some(({ type, status }) => type === wanted && status === 'True');
  if (holds('Complete')) return 'completed';
  if (holds('Failed')) return 'failed';
  return valueAt(job, ['spec', 'suspend']) === true ? 'off' : 'starting';
}

function podState(pod: Pod): WorkloadState {
  if (pod.status?.phase === 'Succeeded') return 'completed';
  if (pod.status?.phase === 'Failed') return 'failed';
  return isPodReady(pod) ? 'running' : 'starting';
}

function controllerState(workload: KubeObject): WorkloadState {
  const { wanted, ready, total, updated, toUpdate } = workloadCounts(workload);
  const status = (field: string): number => Number(valueAt(workload, ['status', field]) ?? 0);
  if (ready < wanted) return 'starting';
  if (status('observedGeneration') < (workload.metadata.generation ?? 0)) return 'updating';
  const hasMinimumAge = Boolean(valueAt(workload, ['spec', 'minReadySeconds']));
  if (hasMinimumAge && status('availableReplicas') + status('numberAvailable') < wanted) return 'updating';
  const hasSurplus = total > wanted || status('numberMisscheduled') > 0;
  if (!hasSurplus && updated >= wanted) return wanted === 0 ? 'off' : 'running';
  if (valueAt(workload, ['spec', 'paused']) === true) return 'held';
  return hasSurplus || updated < toUpdate ? 'updating' : 'held';
}
