// Checks whether a value has the types of its kind's schema. Skips parts that the object shares with its last version.
import type { Kind } from '../../../api/kind.ts';
import { cloneValue } from '../../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Release } from '../../../api/shared/releases/release.ts';
import type { ShapeReader } from '../../../api/shared/schema/schema.ts';
import { structOfKind } from '../../../api/shared/schema/schema-types.ts';
import { conformToKind, type ConformResult } from '../../../api/validate-object.ts';

/**
 * Converts a private value to an object of its kind. With `known`, the value may share parts with that stored object.
 * Then only top-level fields that differ are copied and checked.
 */
export function conformObject(
  kind: Kind,
  value: Readonly<Record<string, unknown>>,
  release: Release,
  known?: KubeObject,
  reader?: ShapeReader,
): ConformResult {
  if (known === undefined) return withParts(kind, conformToKind(kind, value, release, reader), release);
  const before = known as unknown as Readonly<Record<string, unknown>>;
  const changed: Record<string, unknown> = { apiVersion: value['apiVersion'], kind: value['kind'] };
  for (const key of Object.keys(value)) if (value[key] !== before[key]) changed[key] = cloneValue(value[key]);
  const shaped = conformToKind(kind, changed, release, reader);
  if (!shaped.ok) return shaped;
  const object: Record<string, unknown> = {};
  const fresh = shaped.value.object as unknown as Readonly<Record<string, unknown>>;
  for (const key of Object.keys(value)) {
    if (value[key] === before[key]) object[key] = value[key];
    else if (Object.hasOwn(fresh, key)) object[key] = fresh[key];
  }
  return withParts(
    kind,
    { ok: true, value: { object: object as unknown as KubeObject, unknown: shaped.value.unknown } },
    release,
  );
}

/** In Go a spec and a status always exist, even if they are empty. Later code relies on this. */
function withParts(kind: Kind, shaped: ConformResult, release: Release): ConformResult {
  if (!shaped.ok) return shaped;
  const draft = shaped.value.object as unknown as Record<string, unknown>;
  const fields = structOfKind(kind, release)?.fields;
  if (fields?.['spec'] !== undefined) draft['spec'] ??= {};
  if (fields?.['status'] !== undefined) draft['status'] ??= {};
  draft['metadata'] ??= {};
  return shaped;
}
