// Generates the labels and the selector that tie a Job to its pods. They contain the Job's uid, so no other Job can
// have the same.
// Models generateSelectorIfNeeded of pkg/registry/batch/job/strategy.go.
import type { Editable } from '../../shared/object/writable.ts';
import { type Errors, validateLabels } from '../../shared/validation/common-rules.ts';
import type { Job, JobSpec } from './types.ts';

export const CONTROLLER_UID = 'batch.kubernetes.io/controller-uid';
export const JOB_NAME = 'batch.kubernetes.io/job-name';
export const LEGACY_CONTROLLER_UID = 'controller-uid';
export const LEGACY_JOB_NAME = 'job-name';

/** Adds only the labels that the author left out. Validation reports labels that contradict the generated ones. */
export function generateJobSelector(job: Editable<Job>): void {
  const { metadata } = job;
  const spec: Editable<JobSpec> = job.spec;
  const hasNoOwnLabels = metadata.labels === undefined || metadata.labels === spec.template.metadata?.labels;
  if (spec.manualSelector !== true) {
    const uid = metadata.uid ?? '';
    const made = {
      [LEGACY_JOB_NAME]: metadata.name,
      [JOB_NAME]: metadata.name,
      [LEGACY_CONTROLLER_UID]: uid,
      [CONTROLLER_UID]: uid,
    };
    const template = spec.template;
    spec.template = {
      ...template,
      metadata: { ...template.metadata, labels: { ...made, ...template.metadata?.labels } },
    };
    spec.selector = { ...spec.selector, matchLabels: { [CONTROLLER_UID]: uid, ...spec.selector?.matchLabels } };
  }
  // A Job without labels of its own gets all those of its template, also the generated ones.
  const labels = spec.template.metadata?.labels;
  if (hasNoOwnLabels && labels !== undefined && areValid(labels)) job.metadata = { ...metadata, labels: { ...labels } };
}

function areValid(labels: Readonly<Record<string, string>>): boolean {
  const errors: Errors = [];
  validateLabels(errors, '', labels);
  return errors.length === 0;
}
