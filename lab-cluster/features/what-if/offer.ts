// Orders the fields of a subject: the one that the judge or the failed requests blame comes first.
import { isBelow, valueAt } from '../../api/shared/schema/field-path.ts';
import { counted } from '../../base/text/phrases.ts';
import { phaseAt } from '../../explain/boxes/workload/pod-lives.ts';
import type { WorkloadRequest } from '../../explain/boxes/workload/workload-requests.ts';
import type { PodPoint } from '../../pictures/inside/pod-history-types.ts';
import type { WhatIfOffer } from '../../pictures/inside/what-if/change-types.ts';
import { type Field, type FieldKind, fieldName, shownValue } from './fields/field.ts';
import type { ProblemEdit } from '../../explain/judge/edits/edit-types.ts';
import { repairName } from './edit/edited-fields.ts';
import { storedKey } from './fields/typed-change.ts';
import { failedAtPod, type WhatIfSubject } from './subject.ts';
import { cloneValue } from '../../api/shared/object/equal-and-clone.ts';
import { applyEdit } from '../../manifests/application/apply-edit.ts';

type Kinds = readonly FieldKind[];

const OF_ROLLOUTS: Kinds = [
  'readinessProbe',
  'maxUnavailable',
  'preStop',
  'replicas',
  'maxSurge',
  'strategy',
  'partition',
];
const OF_AUTOSCALERS: Kinds = ['target', 'maxReplicas', 'requests.cpu', 'minReplicas'];
const OF_JOBS: Kinds = ['concurrencyPolicy', 'backoffLimit', 'parallelism', 'limits.memory', 'limits.cpu'];
const OF_PODS: Kinds = ['readinessProbe', 'livenessProbe', 'limits.memory', 'preStop', 'grace period'];
const BY_TOPIC: Partial<Record<PodPoint['topic'], Kinds>> = {
  race: ['preStop', 'grace period'],
  preStop: ['preStop', 'grace period'],
  stopping: ['preStop', 'grace period'],
  sigkill: ['grace period', 'preStop'],
  memory: ['limits.memory'],
  fault: ['livenessProbe', 'readinessProbe'],
  restarted: ['livenessProbe', 'startupProbe'],
};

/** `repair` is the judge's edit for the subject's problem. */
export function offerOf(subject: WhatIfSubject, repair: ProblemEdit | undefined): WhatIfOffer {
  const { pod, requests, fields } = subject;
  const order = [...suspects(subject), ...usualKinds(subject), ...OF_PODS, ...fields.map(({ kind }) => kind)];
  const rank = (field: Field): number => {
    if (repairedValue(repair, field) !== undefined) return -2;
    if (isBlamed(subject, field)) return -1;
    const isOfOtherContainer = field.container !== undefined && field.of !== undefined;
    return order.indexOf(field.kind) + (isOfOtherContainer ? order.length : 0);
  };
  const failed = pod === undefined ? requests.filter(({ hasFailed }) => hasFailed).length : failedAtPod(pod);
  return {
    ...(repair && !isOffered(repair, fields) && { repair: { object: subject.key, name: repairName(repair) } }),
    trouble: failed === 0 ? '' : `${counted(failed, 'request')} failed.`,
    fields: fields
      .toSorted((a, b) => rank(a) - rank(b))
      .map((field) => ({
        name: fieldName(field),
        place: { object: storedKey(field.object), path: field.path },
        present: shownValue(field),
        suggested: repairedValue(repair, field) ?? field.suggested ?? shownValue(field),
        hint: field.hint,
      })),
  };
}

function isBlamed({ why }: WhatIfSubject, { object, path, kind, container }: Field): boolean {
  if (why?.cause === undefined || why.verdict === 'waiting') return false;
  if (why.cause.name === 'out-of-memory') return kind === 'limits.memory' && container === why.cause.container;
  return why.place?.object.uid === object.metadata.uid && path.every((step, index) => step === why.place?.path[index]);
}

/** One field of the form holds the whole repair. */
function isOffered(repair: ProblemEdit, fields: readonly Field[]): boolean {
  return fields.some(
    (field) => repairedValue(repair, field) !== undefined && editsOf(repair, field).length === repair.edits.length,
  );
}

function editsOf({ object, edits }: ProblemEdit, field: Field): ProblemEdit['edits'] {
  return object.metadata.uid === field.object.metadata.uid ? edits.filter(({ path }) => isBelow(path, field.path)) : [];
}

/** The value that the repair gives the field. */
function repairedValue(repair: ProblemEdit | undefined, field: Field): string | undefined {
  const edits = repair === undefined ? [] : editsOf(repair, field);
  if (edits.length === 0) return undefined;
  const repaired = cloneValue(field.object);
  for (const edit of edits) applyEdit(repaired, edit);
  const text = shownValue(field, repaired);
  return text === shownValue(field) ? undefined : text;
}

function suspects(subject: WhatIfSubject): Kinds {
  const { pod, requests, why } = subject;
  if (why?.cause?.name === 'unschedulable') return ['requests.cpu', 'requests.memory', 'maxUnavailable', 'replicas'];
  if (why?.cause?.field[0] === 'livenessProbe') return ['startupProbe'];
  if (pod !== undefined) return BY_TOPIC[pod.point.topic] ?? [];
  const blamed = requests.filter(({ hasFailed }) => hasFailed).map((request) => suspectOf(subject, request));
  const countOf = (kind: FieldKind): number => blamed.filter((each) => each === kind).length;
  return [...new Set(blamed)].sort((a, b) => countOf(b) - countOf(a));
}

function suspectOf({ object, hasRollout }: WhatIfSubject, { pod, atUs }: WorkloadRequest): FieldKind {
  if (hasRollout && valueAt(object, ['spec', 'strategy', 'type']) === 'Recreate') return 'strategy';
  if (pod !== undefined) return ['stopping', 'gone'].includes(phaseAt(pod, atUs)) ? 'preStop' : 'readinessProbe';
  return hasRollout && object.kind === 'Deployment' ? 'maxUnavailable' : 'replicas';
}

function usualKinds({ pod, object, fields, hasRollout }: WhatIfSubject): Kinds {
  if (object.kind.endsWith('Job')) return OF_JOBS;
  if (pod !== undefined) return OF_PODS;
  if (hasRollout) return OF_ROLLOUTS;
  return fields.some(({ kind }) => kind === 'maxReplicas') ? OF_AUTOSCALERS : ['replicas', 'readinessProbe', 'preStop'];
}
