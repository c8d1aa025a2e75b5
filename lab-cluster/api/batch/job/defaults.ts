// Defaults of Jobs and of the job templates of CronJobs. Models pkg/apis/batch/v1/defaults.go.
import { setTemplateDefaults } from '../../core/pod/template/defaults.ts';
import { type WithoutDefaults, type Writable, writable } from '../../shared/object/writable.ts';
import type { Job, JobSpec } from './types.ts';

const BACKOFF_LIMIT = 6;
const MAX_INT32 = 2_147_483_647;

export function setJobDefaults(job: WithoutDefaults<Job>): void {
  const spec = writable((job.spec ??= {}));
  job.status ??= {};
  if (spec.completions === undefined && spec.parallelism === undefined) spec.completions = 1;
  spec.parallelism ??= 1;
  spec.backoffLimit ??= spec.backoffLimitPerIndex === undefined ? BACKOFF_LIMIT : MAX_INT32;
  setJobTemplateDefaults(spec);
  // Both share one object, by which generateJobSelector knows that the labels are the default.
  const labels = spec.template?.metadata?.labels;
  if (labels !== undefined && Object.keys(job.metadata.labels ?? {}).length === 0)
    job.metadata = { ...job.metadata, labels };
  spec.completionMode ??= 'NonIndexed';
  spec.suspend ??= false;
  spec.manualSelector ??= false;
  spec.podReplacementPolicy ??= spec.podFailurePolicy === undefined ? 'TerminatingOrFailed' : 'Failed';
}

/** The defaults that a CronJob's job template gets too. The others are set when the CronJob creates a Job. */
export function setJobTemplateDefaults(spec: Writable<Partial<JobSpec>>): void {
  setTemplateDefaults(spec);
  for (const rule of spec.podFailurePolicy?.rules ?? [])
    for (const pattern of rule.onPodConditions ?? []) pattern.status ||= 'True';
}
