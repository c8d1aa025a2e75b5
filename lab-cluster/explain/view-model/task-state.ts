// Describes Jobs, CronJobs and autoscalers in a few words, as their status does. Pure.
import { printedMetrics } from '../../api/autoscaling/horizontal-pod-autoscaler/columns.ts';
import type { HorizontalPodAutoscaler } from '../../api/autoscaling/horizontal-pod-autoscaler/types.ts';
import type { CronJob } from '../../api/batch/cron-job/types.ts';
import { trueCondition } from '../../api/batch/job/finished.ts';
import type { Job } from '../../api/batch/job/types.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { Health } from './picture-types.ts';

export interface TaskState {
  /** For example `1/3, 2 failed`. */
  readonly text: string;
  /** The part of the text after the numbers: `2 failed`. Often empty. */
  readonly note: string;
  readonly health: Exclude<Health, 'ended'>;
  /** What is wrong, as Kubernetes says it. Otherwise empty. */
  readonly problem: string;
}

/** Undefined for other kinds. */
export function taskState(object: KubeObject): TaskState | undefined {
  switch (object.kind) {
    case 'Job':
      return jobState(object as Job);
    case 'CronJob':
      return cronJobState(object as CronJob);
    case 'HorizontalPodAutoscaler':
      return autoscalerState(object as HorizontalPodAutoscaler);
    default:
      return undefined;
  }
}

/** How many pods must succeed, and how many have. */
export function completionsOf({ spec, status }: Job): { readonly wanted: number; readonly done: number } {
  const { completions: wanted = 1 } = spec;
  return { wanted, done: Math.min(wanted, status.succeeded ?? 0) };
}

function jobState(job: Job): TaskState {
  const { wanted, done } = completionsOf(job);
  const failure = trueCondition(job, 'Failed') ?? trueCondition(job, 'FailureTarget');
  const { failed = 0 } = job.status;
  const isComplete = trueCondition(job, 'Complete') !== undefined;
  const progress = job.spec.suspend === true ? 'suspended' : failed > 0 ? `${failed} failed` : '';
  const note = isComplete ? '' : (failure?.reason ?? progress);
  const text = `${done}/${wanted}${note === '' ? '' : `, ${note}`}`;
  return {
    text,
    note,
    health: isComplete ? 'ready' : failure === undefined ? 'waiting' : 'broken',
    problem: failure?.message ?? '',
  };
}

function cronJobState({ spec, status }: CronJob): TaskState {
  const active = status.active?.length ?? 0;
  const note = spec.suspend === true ? 'suspended' : active > 0 ? `${active} active` : '';
  return { text: `${spec.schedule}${note === '' ? '' : `, ${note}`}`, note, health: 'ready', problem: '' };
}

function autoscalerState({ spec, status }: HorizontalPodAutoscaler): TaskState {
  const { currentReplicas = 0, conditions = [] } = status;
  const text = `${currentReplicas} (min ${spec.minReplicas ?? 1}, max ${spec.maxReplicas}), ${printedMetrics(spec, status)}`;
  const active = conditions.find(({ type }) => type === 'ScalingActive');
  return active?.reason === 'ScalingDisabled'
    ? { text: 'paused, because the workload has no pods', note: 'paused', health: 'ready', problem: '' }
    : { text, note: '', health: active?.status === 'True' ? 'ready' : 'waiting', problem: '' };
}
