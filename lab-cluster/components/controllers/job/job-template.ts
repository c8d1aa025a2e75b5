// Makes the pods of a Job from its template. The pods of an indexed Job know their index from an annotation, a label, a
// variable and their hostname. Models manageJob and the end of pkg/controller/job/indexed_job_utils.go.
import type { Job } from '../../../api/batch/job/types.ts';
import type { Container } from '../../../api/core/pod/spec/container.ts';
import type { PodTemplateSpec } from '../../../api/core/pod/spec/pod-spec.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Draft } from '../../../api/shared/object/object.ts';
import { judgeFailure } from './job-failure-policy.ts';
import { COMPLETION_INDEX, failureCount, IGNORED_FAILURES, INDEX_FAILURES, TRACKING_FINALIZER } from './job-pods.ts';
import { podFrom } from '../shared/pod-writes.ts';

const INDEX_VARIABLE = 'JOB_COMPLETION_INDEX';
/** A server adds five characters to a prefix of at most this length. */
const PREFIX_MAX = 58;

export function podOfJob(job: Job): Draft<Pod> {
  return podFrom(job, tracked(job.spec.template));
}

/** `replaced` is the failed pod whose number of failures the new pod takes over. */
export function podOfIndex(job: Job, index: number, replaced: Pod | undefined): Draft<Pod> {
  const { metadata, spec } = tracked(job.spec.template);
  const failures = job.spec.backoffLimitPerIndex === undefined ? {} : failureAnnotations(job, replaced);
  const template: PodTemplateSpec = {
    metadata: {
      ...metadata,
      annotations: { ...metadata?.annotations, [COMPLETION_INDEX]: `${index}`, ...failures },
      labels: { ...metadata?.labels, [COMPLETION_INDEX]: `${index}` },
    },
    spec: {
      ...spec,
      hostname: `${job.metadata.name}-${index}`,
      containers: spec.containers.map(withIndexVariable),
      ...(spec.initContainers === undefined ? {} : { initContainers: spec.initContainers.map(withIndexVariable) }),
    },
  };
  const suffix = `-${index}-`;
  return podFrom(job, template, `${job.metadata.name.slice(0, PREFIX_MAX - suffix.length)}${suffix}`);
}

function tracked(template: PodTemplateSpec): PodTemplateSpec {
  const { finalizers = [] } = template.metadata ?? {};
  if (finalizers.includes(TRACKING_FINALIZER)) return template;
  return { ...template, metadata: { ...template.metadata, finalizers: [...finalizers, TRACKING_FINALIZER] } };
}

function withIndexVariable(container: Container): Container {
  const { env = [] } = container;
  if (env.some(({ name }) => name === INDEX_VARIABLE)) return container;
  const fieldRef = { fieldPath: `metadata.labels['${COMPLETION_INDEX}']` };
  return { ...container, env: [...env, { name: INDEX_VARIABLE, valueFrom: { fieldRef } }] };
}

function failureAnnotations(job: Job, replaced: Pod | undefined): Readonly<Record<string, string>> {
  if (replaced === undefined) return { [INDEX_FAILURES]: '0' };
  const { counts } = judgeFailure(job, replaced);
  const ignored = failureCount(replaced, IGNORED_FAILURES) + (counts ? 0 : 1);
  return {
    [INDEX_FAILURES]: `${failureCount(replaced, INDEX_FAILURES) + (counts ? 1 : 0)}`,
    ...(ignored > 0 ? { [IGNORED_FAILURES]: `${ignored}` } : {}),
  };
}
