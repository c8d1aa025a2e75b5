// ControllerRevisions of DaemonSets and StatefulSets. Their content is a patch that restores a pod template.
// Models getPatch of pkg/controller/daemon/update.go and pkg/controller/statefulset/stateful_set_utils.go.
import type { ControllerRevision } from '../../../api/apps/controller-revision/kind.ts';
import type { DaemonSet } from '../../../api/apps/daemon-set/types.ts';
import type { StatefulSet } from '../../../api/apps/stateful-set/types.ts';
import type { PodTemplateSpec } from '../../../api/core/pod/spec/pod-spec.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { Draft } from '../../../api/shared/object/object.ts';
import { sortedValue } from '../../../api/shared/object/sorted-value.ts';
import { controllerReference } from './adoption.ts';

export interface TemplatePatch {
  readonly spec: { readonly template: PodTemplateSpec & { readonly $patch: 'replace' } };
}

export function templatePatch(template: PodTemplateSpec): TemplatePatch {
  return { spec: { template: { ...template, $patch: 'replace' } } };
}

/**
 * The patch as Go writes it: with sorted keys, and with escapes for HTML characters. Names of revisions contain its
 * hash.
 */
export function patchText(patch: TemplatePatch): string {
  return sortedText(patch).replace(
    /[<>&\u2028\u2029]/g,
    (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

function sortedText(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(sortedText).join(',')}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  const fields = value as Readonly<Record<string, unknown>>;
  const keys = Object.keys(fields).filter((key) => fields[key] !== undefined);
  return `{${keys
    .sort()
    .map((key) => `${JSON.stringify(key)}:${sortedText(fields[key])}`)
    .join(',')}}`;
}

interface RevisionParts {
  readonly patch: TemplatePatch;
  readonly revision: number;
  readonly hash: string;
  /** The label that has the hash. */
  readonly hashLabel: string;
}

export function revisionDraft(
  set: DaemonSet | StatefulSet,
  { patch, revision, hash, hashLabel }: RevisionParts,
): Draft<ControllerRevision> {
  const { namespace, name, annotations } = set.metadata;
  return {
    apiVersion: 'apps/v1',
    kind: 'ControllerRevision',
    metadata: {
      name: `${name}-${hash}`,
      ...(namespace === undefined ? {} : { namespace }),
      labels: { ...set.spec.template.metadata?.labels, [hashLabel]: hash },
      ...(annotations === undefined ? {} : { annotations }),
      ownerReferences: [controllerReference(set)],
    },
    // Clients compare these bytes with a patch that Go has written.
    data: sortedValue(patch),
    revision,
  };
}

/** Ignores the order of keys, because only the stored patch is sorted. */
export function hasPatch(revision: ControllerRevision, patch: TemplatePatch): boolean {
  return deepEqual(revision.data, patch);
}

/** Sorts by revision, then by age. Models SortControllerRevisions. */
export function byRevision(left: ControllerRevision, right: ControllerRevision): number {
  if (left.revision !== right.revision) return left.revision - right.revision;
  const [one, other] = [left.metadata.creationTimestamp, right.metadata.creationTimestamp];
  if (one !== other) return one < other ? -1 : 1;
  return left.metadata.name < right.metadata.name ? -1 : 1;
}
