// Compares a pod's revision with the template of its workload, and finds what keeps an outdated pod in place.
import { isPodReady } from '../../../api/core/pod/readiness.ts';
import { allContainers } from '../../../api/core/pod/spec/used-features.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { controllerOf, type KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { type Revision, revisionsOf } from '../../../clients/kubectl/revisions.ts';
import type { Workload } from '../../view-model/loop-row.ts';
import { workloadCounts } from '../../view-model/workload-counts.ts';
import { cachedByObject } from '../list-index.ts';
import { ownedBy } from '../owned-pods.ts';
import type { WhySource } from '../question.ts';
import { specChanges, type SpecField } from './spec-changes.ts';

/**
 * `unready`: a StatefulSet waits for its pod. `no-rollout`: a ReplicaSet or ReplicationController never replaces one.
 */
export type UpdateHold = 'paused' | 'on-delete' | 'partition' | 'unready' | 'no-rollout';

export interface OutdatedPod {
  readonly pod: Pod;
  readonly workload: Workload;
  /** Empty if only labels or annotations differ, or the old template is gone. */
  readonly changes: readonly SpecField[];
  /** Undefined if the rollout replaces the pod. */
  readonly hold: UpdateHold | undefined;
}

const HASH = 'controller-revision-hash';

function hasRevisions({ apiVersion, kind }: KubeObject): boolean {
  return apiVersion === 'apps/v1' && ['Deployment', 'StatefulSet', 'DaemonSet'].includes(kind);
}

const revisionsOfRecords = cachedByObject((records: readonly KubeObject[], workload: KubeObject) =>
  revisionsOf(workload, records),
);

/** Newest first. */
export function revisionHistory(workload: KubeObject, source: WhySource): readonly Revision[] {
  const records = ownedBy(source, workload.kind === 'Deployment' ? 'replicasets' : 'controllerrevisions', workload);
  return revisionsOfRecords(records, workload);
}

export function isOfRevision(pod: Pod, { record: { kind, metadata } }: Revision): boolean {
  if (kind === 'ReplicaSet') return controllerOf(pod)?.uid === metadata.uid;
  return pod.metadata.labels?.[HASH] === (metadata.labels?.[HASH] ?? metadata.name);
}

/** Undefined if the pod runs the current template, or has no workload that could update it. */
export function outdatedPod(pod: Pod, source: WhySource): OutdatedPod | undefined {
  const workload = source.application().around.topOwner(pod) as Workload;
  const changes = hasRevisions(workload)
    ? changesSinceRevision(pod, workload, source)
    : changesSinceCreation(pod, workload);
  return changes && { pod, workload, changes, hold: holdOf(pod, workload) };
}

function changesSinceRevision(pod: Pod, workload: Workload, source: WhySource): readonly SpecField[] | undefined {
  const revisions = revisionHistory(workload, source);
  const own = revisions.find((each) => isOfRevision(pod, each));
  if (own === undefined) return undefined;
  // A paused Deployment makes no revision for its new template.
  const lacksRevision =
    workload.kind === 'Deployment' && workload.spec.paused === true && workloadCounts(workload).updated === 0;
  const isCurrent = own === revisions[0] && !lacksRevision;
  if (isCurrent && workload.status.observedGeneration === workload.metadata.generation) return undefined;
  const changes = specChanges(own.template.spec, workload.spec.template?.spec);
  return isCurrent && changes.length === 0 ? undefined : changes;
}

function holdOf(pod: Pod, workload: Workload): UpdateHold | undefined {
  const hold = strategyHold(workload);
  if (workload.kind !== 'StatefulSet' || hold === 'on-delete') return hold;
  const index =
    Number(pod.metadata.name.slice(workload.metadata.name.length + 1)) - (workload.spec.ordinals?.start ?? 0);
  if (index < partitionOf(workload)) return 'partition';
  return isPodReady(pod) ? undefined : 'unready';
}

/** What keeps a new template from some or all pods, however healthy they are. */
export function strategyHold(workload: KubeObject): UpdateHold | undefined {
  if (!hasRevisions(workload)) return 'no-rollout';
  if (valueAt(workload, ['spec', 'paused']) === true) return 'paused';
  if (valueAt(workload, ['spec', 'updateStrategy', 'type']) === 'OnDelete') return 'on-delete';
  return partitionOf(workload) > 0 ? 'partition' : undefined;
}

export function partitionOf(workload: KubeObject): number {
  return Number(valueAt(workload, ['spec', 'updateStrategy', 'rollingUpdate', 'partition']) ?? 0);
}

/** Built-in admission adds nothing to these fields. */
const COPIED_FIELDS = /^(?:image|command|args|env|envFrom|lifecycle|securityContext|nodeSelector|affinity|\w+Probe)$/;

/**
 * Compares a pod with the template of its ReplicaSet or ReplicationController. These keep no revisions, and count no
 * updated pods. Undefined if the pod has the template.
 * Simplified: a webhook's change to a pod can look like an edit, and a removed volume, port or request looks like an
 * addition by admission.
 */
export function changesSinceCreation(pod: Pod, { kind, metadata, spec }: Workload): readonly SpecField[] | undefined {
  const wanted = spec.template?.spec;
  if ((kind !== 'ReplicaSet' && kind !== 'ReplicationController') || wanted === undefined) return undefined;
  const isAdopted = pod.metadata.generateName === undefined;
  if ((metadata.generation ?? 1) === 1 && !isAdopted) return undefined;
  const changes = specChanges(pod.spec, wanted).filter(
    (change) => COPIED_FIELDS.test(change.field) || !hasAllOf(fieldOf(pod.spec, change), fieldOf(wanted, change)),
  );
  return changes.length === 0 ? undefined : changes;
}

function fieldOf(spec: Pod['spec'], { container, field }: SpecField): unknown {
  const holder = container === undefined ? spec : allContainers(spec).find(({ name }) => name === container);
  return field === '' ? holder : valueAt(holder, [field]);
}

/** Admission appends to lists, and adds to maps. */
function hasAllOf(actual: unknown, wanted: unknown): boolean {
  if (wanted === undefined || wanted === null) return true;
  if (Array.isArray(wanted)) return wanted.every((item, index) => hasAllOf(valueAt(actual, [index]), item));
  if (typeof wanted !== 'object') return actual === wanted;
  return Object.entries(wanted).every(([key, value]) => hasAllOf(valueAt(actual, [key]), value));
}
