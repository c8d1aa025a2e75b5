// Lists the revisions of a workload, each with the patch that returns to it, for `kubectl rollout` and the editor's
// menu. Pure.
// Models kubectl/pkg/polymorphichelpers/history.go and rollback.go.
import type { PodTemplateSpec } from '../../api/core/pod/spec/pod-spec.ts';
import { controllerOf, type KubeObject } from '../../api/shared/object/object.ts';
import { type JsonMap, valueAt } from './values.ts';

export interface Revision {
  readonly number: number;
  /** The ReplicaSet or ControllerRevision. */
  readonly record: KubeObject;
  /** As the workload had it, without the label that the controller adds. */
  readonly template: PodTemplateSpec;
  readonly images: readonly string[];
  readonly patchType: 'json-patch' | 'strategic-merge-patch';
  readonly patch: unknown;
}

/** These annotations describe the Deployment or the ReplicaSet itself, not a revision. */
const OWN_ANNOTATION =
  /^(?:kubectl\.kubernetes\.io\/last-applied-configuration|deployment\.kubernetes\.io\/(?:revision|revision-history|desired-replicas|max-replicas))$/;

/** `records`: the ReplicaSets or ControllerRevisions of the workload's namespace. The newest revision comes first. */
export function revisionsOf(workload: KubeObject, records: readonly KubeObject[]): readonly Revision[] {
  return records
    .filter((record) => controllerOf(record)?.uid === workload.metadata.uid)
    .map((record) => ({
      record,
      ...(workload.kind === 'Deployment' ? ofReplicaSet(workload, record) : ofControllerRevision(record)),
    }))
    .map((revision) => ({
      ...revision,
      images: (revision.template.spec?.containers ?? []).map(({ image = '' }) => image),
    }))
    .sort((a, b) => b.number - a.number);
}

function ofReplicaSet(deployment: KubeObject, set: KubeObject): Omit<Revision, 'record' | 'images'> {
  const own = (valueAt(set, ['spec', 'template']) ?? {}) as PodTemplateSpec;
  const { 'pod-template-hash': _hash, ...labels } = own.metadata?.labels ?? {};
  const template = { ...own, metadata: { ...own.metadata, labels } };
  const annotations = Object.fromEntries([
    ...Object.entries(deployment.metadata.annotations ?? {}).filter(([key]) => OWN_ANNOTATION.test(key)),
    ...Object.entries(set.metadata.annotations ?? {}).filter(([key]) => !OWN_ANNOTATION.test(key)),
  ]);
  return {
    number: Number(set.metadata.annotations?.['deployment.kubernetes.io/revision'] ?? 0),
    template,
    patchType: 'json-patch',
    patch: [
      { op: 'replace', path: '/spec/template', value: template },
      { op: 'add', path: '/metadata/annotations', value: annotations },
    ],
  };
}

function ofControllerRevision(record: KubeObject): Omit<Revision, 'record' | 'images'> {
  const { $patch: _directive, ...template } = (valueAt(record, ['data', 'spec', 'template']) ?? {}) as JsonMap;
  return {
    number: Number(valueAt(record, ['revision'])),
    template: template as unknown as PodTemplateSpec,
    patchType: 'strategic-merge-patch',
    patch: valueAt(record, ['data']),
  };
}
