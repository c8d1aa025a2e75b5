// Finds the fields in which two versions of an object differ, and their places in a manifest. Pure.
import { lastApplied } from '../../clients/kubectl/apply-object.ts';
import { isEqual, isMap, valueAt } from '../../clients/kubectl/values.ts';
import type { FieldPath } from '../../manifests/validation/field-ranges.ts';

/** The first of these that tells the items of a list apart identifies them. */
const ITEM_KEYS = ['name', 'mountPath', 'containerPort', 'port'];

/** Leaves out the status, and the records of the server and of kubectl. */
export function changedFields(before: unknown, after: unknown): readonly FieldPath[] {
  return differingPaths(contentOf(before), contentOf(after), []);
}

function contentOf(object: unknown): unknown {
  if (!isMap(object) || !isMap(object['metadata'])) return object;
  const {
    managedFields: _owners,
    resourceVersion: _version,
    generation: _generation,
    annotations,
    ...metadata
  } = object['metadata'];
  const { [lastApplied]: _applied, ...own } = isMap(annotations) ? annotations : {};
  return { ...object, status: undefined, metadata: { ...metadata, annotations: own } };
}

/** The indexes are those of `after`. A list that has lost an item, or has another order, counts itself. */
export function differingPaths(before: unknown, after: unknown, path: FieldPath): readonly FieldPath[] {
  if (isEqual(before, after)) return [];
  if (Array.isArray(after) && after.length > 0) {
    const old: readonly unknown[] = Array.isArray(before) ? before : [];
    const places = placesIn(old, after);
    const kept = places.filter((place) => place >= 0);
    const isRearranged = kept.length < old.length || kept.some((place, index) => place !== index);
    const inner = after.flatMap((item, index) => differingPaths(old[places[index] ?? -1], item, [...path, index]));
    return isRearranged ? [...inner, path] : inner;
  }
  if (!isMap(after)) return [path];
  const keys = [...new Set([...Object.keys(after), ...Object.keys(isMap(before) ? before : {})])];
  if (keys.length === 0 && !isMap(before)) return [path];
  return keys.flatMap((key) => differingPaths(valueAt(before, [key]), after[key], [...path, key]));
}

/**
 * The index in `others` for each of `items`, or -1. An item with a new key takes the place of the one that has gone
 * there.
 */
function placesIn(others: readonly unknown[], items: readonly unknown[]): readonly number[] {
  const keysOf = (list: readonly unknown[], key: string): readonly unknown[] =>
    list.map((item) => (isMap(item) ? item[key] : item));
  const isUnique = (keys: readonly unknown[]): boolean =>
    !keys.includes(undefined) && new Set(keys).size === keys.length;
  const key = ITEM_KEYS.find((each) => isUnique(keysOf(others, each)) && isUnique(keysOf(items, each)));
  const known = key === undefined ? [] : keysOf(others, key);
  const found = keysOf(items, key ?? '').map((each) => known.indexOf(each));
  return found.map((place, index) => (place < 0 && index < others.length && !found.includes(index) ? index : place));
}

/** `fields` are paths in `after`. Defaults that only follow from another change are left out. */
export function fieldsInManifest(
  fields: readonly FieldPath[],
  after: unknown,
  manifest: unknown,
): readonly FieldPath[] {
  const found = fields.map((field) => ({ field, path: pathInManifest(field, after, manifest) }));
  const written = found.filter(
    ({ field, path }) => path.length === field.length || valueAt(after, field) === undefined,
  );
  return [...new Map((written.length > 0 ? written : found).map(({ path }) => [JSON.stringify(path), path])).values()];
}

function pathInManifest(field: FieldPath, after: unknown, manifest: unknown): FieldPath {
  const plain = ['stringData', ...field.slice(1)];
  if (field[0] === 'data' && valueAt(manifest, plain) !== undefined) return plain;
  const path: (string | number)[] = [];
  for (const [depth, step] of field.entries()) {
    const [stored, written] = [valueAt(after, field.slice(0, depth)), valueAt(manifest, path)];
    const own =
      Array.isArray(stored) && Array.isArray(written) ? (placesIn(written, stored)[Number(step)] ?? -1) : step;
    if (valueAt(written, [own]) === undefined) break;
    path.push(own);
  }
  return path;
}

export function fieldsBelow(fields: readonly FieldPath[], ...parent: FieldPath): readonly FieldPath[] {
  return fields.filter((field) => parent.every((step, depth) => field[depth] === step));
}
