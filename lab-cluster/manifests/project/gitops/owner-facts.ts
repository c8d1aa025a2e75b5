// Small questions about a Flux or Argo CD object that the reader has followed.
import type { ObjectName } from '../../application/model-types.ts';
import type { FieldPath } from '../../validation/field-ranges.ts';
import type { Place } from '../../../clients/rendering/rendering.ts';
import type { Owner } from '../project-types.ts';

/** It comes first, and its root last. */
export function ancestorsOf(owner: Owner | undefined): readonly Owner[] {
  return owner === undefined ? [] : [owner, ...ancestorsOf(owner.parent)];
}

export function ownerName({ object }: Owner): ObjectName {
  return { kind: object.kind ?? '', namespace: object.text('metadata', 'namespace'), name: object.name };
}

/** Unique in one cluster. */
export function unitKey(owner: Owner): string {
  return Object.values(ownerName(owner)).join('/');
}

/** A patch or a values file may have written the field. */
export function fieldOf(owner: Owner, field: FieldPath): Place {
  const { writtenIn, object } = owner;
  return (
    ('rendered' in writtenIn ? writtenIn.rendered.sourceOfField(ownerName(owner), field) : undefined) ??
    object.placeOf(...field)
  );
}
