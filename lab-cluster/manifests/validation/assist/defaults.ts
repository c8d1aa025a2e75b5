// Finds the value that the API server gives to an absent field, by running the server's own defaulting on the manifest.
// Pure.
import type { Typed } from '../../../api/field-lookup.ts';
import { cloneValue } from '../../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { BASE_RELEASE } from '../../../api/shared/releases/release.ts';
import { isMap, type JsonMap, valueAt } from '../../../clients/kubectl/values.ts';
import type { FieldPath } from '../field-ranges.ts';

/** The fields that the server adds to the map at `path`. `without`: a field that counts as absent. */
export function defaultsIn(
  kind: Typed,
  object: JsonMap,
  path: FieldPath,
  without?: string,
): ReadonlyMap<string, unknown> {
  const copy = cloneValue({ metadata: {}, ...object });
  const before = valueAt(copy, path);
  if (kind.setDefaults === undefined || !isMap(before)) return new Map();
  if (without !== undefined) Reflect.deleteProperty(before, without);
  const written = new Set(Object.keys(before));
  try {
    kind.setDefaults(copy as unknown as KubeObject, kind.release ?? BASE_RELEASE);
  } catch (error) {
    // Defaulting expects fields of the right types, and a half-typed manifest may have others.
    if (!(error instanceof TypeError)) throw error;
  }
  const after = valueAt(copy, path);
  return new Map(
    Object.entries(isMap(after) ? after : {}).filter(([key, value]) => !written.has(key) && isWorthShowing(value)),
  );
}

function isWorthShowing(value: unknown): boolean {
  return value !== undefined && value !== null && value !== '' && !(isMap(value) && Object.keys(value).length === 0);
}

export function defaultText(value: unknown): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}
