// Lists the earlier revisions of a workload, each with the patch that returns to it. Models kubectl's rollout undo. Pure.
import { controllerOf, type KubeObject } from '../../lab-cluster/index.ts';
import { valueAt } from '../../lab-cluster/kubectl/values.ts';
import type { PodTemplate, Workload } from './shapes.ts';

export interface Revision {
  readonly number: number;
  readonly images: readonly string[];
  readonly patchType: 'json-patch' | 'strategic-merge-patch';
  readonly patch: unknown;
}

/** These annotations describe the Deployment or the ReplicaSet itself, not a revision. */
const OWN_ANNOTATION =
  /^(?:kubectl\.kubernetes\.io\/last-applied-configuration|deployment\.kubernetes\.io\/(?:revision|revision-history|desired-replicas|max-replicas))$/;

/** `records`: the ReplicaSets or ControllerRevisions of the workload's namespace. The newest of the earlier revisions comes first. */
export function earlierRevisions(workload: Workload, records: readonly KubeObject[]): readonly Revision[] {
  return records
    .filter((record) => controllerOf(record)?.uid === workload.metadata.uid)
    .map((record) => (workload.kind === 'Deployment' ? ofReplicaSet(workload, record) : ofControllerRevision(record)))
    .sort((a, b) => b.number - a.number)
    .slice(1);
}

function ofReplicaSet(deployment: Workload, set: Workload): Revision {
  const template = set.spec?.template ?? {};
  const { 'pod-template-hash': _hash, ...labels } = template.metadata?.labels ?? {};
  const annotations = Object.fromEntries([
    ...Object.entries(deployment.metadata.annotations ?? {}).filter(([key]) => OWN_ANNOTATION.test(key)),
    ...Object.entries(set.metadata.annotations ?? {}).filter(([key]) => !OWN_ANNOTATION.test(key)),
  ]);
  return {
    number: Number(set.metadata.annotations?.['deployment.kubernetes.io/revision'] ?? 0),
    images: imagesOf(template),
    patchType: 'json-patch',
    patch: [
      { op: 'replace', path: '/spec/template', value: { ...template, metadata: { ...template.metadata, labels } } },
      { op: 'add', path: '/metadata/annotations', value: annotations },
    ],
  };
}

function ofControllerRevision(record: KubeObject): Revision {
  return {
    number: Number(valueAt(record, ['revision'])),
    images: imagesOf(valueAt(record, ['data', 'spec', 'template']) ?? {}),
    patchType: 'strategic-merge-patch',
    patch: valueAt(record, ['data']),
  };
}

function imagesOf(template: PodTemplate): readonly string[] {
  return (template.spec?.containers ?? []).map(({ image = '' }) => image);
}
