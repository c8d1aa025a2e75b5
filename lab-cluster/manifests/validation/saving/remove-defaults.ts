// Removes the fields of a manifest that the API server would fill in again with the same values. It asks the server's
// own defaulting, so it needs no list of defaults.
import { type Fields, type Manifest, remove } from '../../../api/as-manifest.ts';
import type { Kind } from '../../../api/kind.ts';
import { cloneValue } from '../../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Release } from '../../../api/shared/releases/release.ts';
import { isEqual, isMap } from '../../../clients/kubectl/values.ts';
import { typed } from '../../../clients/kubectl/write/typed-object.ts';

/**
 * The first fields are needed or expected even where they equal a default. The others hold large contents without
 * defaults.
 */
const KEPT = /^(?:apiGroup|emptyDir|podSelector|policyTypes|selector|name|data|binaryData|openAPIV3Schema)$/;

/** Each field costs a copy of the object. Simplified: a larger object keeps the defaults among its later fields. */
const MAX_COPIED_CHARACTERS = 100_000_000;

export function removeDefaults(manifest: Manifest, kind: Kind, release: Release): void {
  const stored = (): unknown => {
    const copy = cloneValue(manifest);
    try {
      kind.setDefaults?.(copy as unknown as KubeObject, release);
    } catch (error) {
      // Defaulting expects the required fields.
      if (!(error instanceof TypeError)) throw error;
      return undefined;
    }
    return typed(copy);
  };
  const wanted = stored();
  if (wanted === undefined) return;
  let trials = MAX_COPIED_CHARACTERS / JSON.stringify(manifest).length;
  const isNeeded = (map: Fields, field: string): boolean => {
    const entries = Object.entries(map);
    remove(map, field);
    if (--trials > 0 && isEqual(stored(), wanted)) return false;
    // The fields must keep their order.
    remove(map, ...Object.keys(map));
    Object.assign(map, Object.fromEntries(entries));
    return true;
  };
  const visit = (value: unknown): void => {
    if (Array.isArray(value)) return value.forEach(visit);
    if (!isMap(value)) return;
    // These two are each other's default. The old `serviceAccount` is tried first, so that `serviceAccountName` stays.
    for (const field of Object.keys(value).toSorted(
      (a, b) => Number(b === 'serviceAccount') - Number(a === 'serviceAccount'),
    )) {
      const isHeader = value === manifest && ['apiVersion', 'kind'].includes(field);
      if (!isHeader && !KEPT.test(field) && isNeeded(value, field)) visit(value[field]);
    }
  };
  visit(manifest);
  // A Job's `completions` is a default only once `parallelism` is gone.
  visit(manifest);
}
