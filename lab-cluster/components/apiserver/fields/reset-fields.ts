// The fields that a write cannot own, because the kind's strategy resets them: the status in writes of the object, and
// everything else in writes of the status. Models the GetResetFields of pkg/registry/*/*/strategy.go.
import type { Kind } from '../../../api/kind.ts';
import type { Release } from '../../../api/shared/releases/release.ts';
import type { Changes } from './compare.ts';
import { exclude, type FieldSet, LEAF } from './field-set.ts';

const STATUS: FieldSet = { 'f:status': LEAF };
/** Fields that are reset in other subresources, or only in a part of the status, by resource. */
const OF_SUBRESOURCE: Readonly<Record<string, FieldSet>> = {
  'certificatesigningrequests.certificates.k8s.io/approval': { 'f:spec': LEAF, 'f:status': { 'f:certificate': LEAF } },
  'certificatesigningrequests.certificates.k8s.io/status': { 'f:spec': LEAF, 'f:status': { 'f:conditions': LEAF } },
};
const SPEC: FieldSet = { 'f:spec': LEAF };
const METADATA_AND_SPEC: FieldSet = { 'f:metadata': LEAF, ...SPEC };

/** Metadata that writers of the status cannot set either, by resource. */
const STATUS_METADATA: Readonly<Record<string, readonly string[]>> = {
  'deployments.apps': ['labels'],
  pods: ['deletionTimestamp', 'ownerReferences'],
};

export function resetFieldsOf(kind: Kind, subresource: string | undefined, release: Release): FieldSet | undefined {
  if (subresource === undefined) return kind.subresources.includes('status') ? STATUS : undefined;
  const special = OF_SUBRESOURCE[`${kind.resource}/${subresource}`];
  if (special !== undefined) return special;
  if (subresource !== 'status') return undefined;
  const keepsMetadata = release.has('CustomStatusOwnsNoMetadata')
    ? kind.custom !== undefined
    : kind.group === 'apiextensions.k8s.io';
  if (keepsMetadata) return METADATA_AND_SPEC;
  const metadata = STATUS_METADATA[kind.resource] ?? [];
  if (metadata.length === 0) return SPEC;
  return { ...SPEC, 'f:metadata': Object.fromEntries(metadata.map((name) => [`f:${name}`, LEAF])) };
}

export function withoutReset(set: FieldSet | undefined, reset: FieldSet | undefined): FieldSet | undefined {
  return reset === undefined ? set : exclude(set, reset);
}

export function withoutResetFields({ taken, removed }: Changes, reset: FieldSet | undefined): Changes {
  return { taken: withoutReset(taken, reset), removed: withoutReset(removed, reset) };
}
