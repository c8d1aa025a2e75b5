// Computes the patch of `kubectl apply`. Changes are relative to the live object, deletions relative to the last
// applied manifest.
// Models staging/src/k8s.io/apimachinery/pkg/util/strategicpatch/patch.go (CreateThreeWayMergePatch).
import { isMergingSet, keepsSentKeysOnly, mergeKeyOf } from './merge-keys.ts';
import { isEqual, isMap, type JsonMap } from './values.ts';

type Patch = Record<string, unknown>;

/**
 * Returns the strategic merge patch that brings `live` to `wanted` and keeps fields that were never applied. Empty if
 * nothing differs.
 */
export function threeWayPatch(kind: string, applied: JsonMap, wanted: JsonMap, live: JsonMap): JsonMap {
  return diffMaps(kind, [], applied, wanted, live);
}

function diffMaps(kind: string, path: readonly string[], applied: JsonMap, wanted: JsonMap, live: JsonMap): Patch {
  const patch: Patch = {};
  for (const [key, value] of Object.entries(wanted)) {
    if (value === null) {
      // An explicit null removes the field. It has no effect if the field does not exist.
      if (live[key] !== undefined && live[key] !== null) patch[key] = null;
      continue;
    }
    diffField(kind, [...path, key], patch, key, applied[key], value, live[key]);
  }
  for (const key of Object.keys(applied)) {
    if (!Object.hasOwn(wanted, key) && live[key] !== undefined) patch[key] = null;
  }
  if (Object.keys(patch).length > 0 && keepsSentKeysOnly(path)) patch['$retainKeys'] = Object.keys(wanted).sort();
  return patch;
}

function diffField(
  kind: string,
  path: readonly string[],
  patch: Patch,
  key: string,
  applied: unknown,
  wanted: unknown,
  live: unknown,
): void {
  if (isMap(wanted) && isMap(live)) {
    const inner = diffMaps(kind, path, isMap(applied) ? applied : {}, wanted, live);
    if (Object.keys(inner).length > 0) patch[key] = inner;
    return;
  }
  if (Array.isArray(wanted) && Array.isArray(live)) {
    diffLists(kind, path, patch, key, Array.isArray(applied) ? applied : [], wanted, live);
    return;
  }
  if (!isEqual(wanted, live)) patch[key] = wanted;
}

function diffLists(
  kind: string,
  path: readonly string[],
  patch: Patch,
  key: string,
  applied: readonly unknown[],
  wanted: readonly unknown[],
  live: readonly unknown[],
): void {
  if (isMergingSet(path)) {
    diffSets(patch, key, applied, wanted, live);
    return;
  }
  const mergeKey = mergeKeyOf(kind, path);
  const mergeable =
    mergeKey !== undefined &&
    [...applied, ...wanted, ...live].every((item) => isMap(item) && item[mergeKey] !== undefined);
  if (!mergeable) {
    if (!isEqual(wanted, live)) patch[key] = wanted;
    return;
  }
  diffKeyedLists(kind, path, patch, key, mergeKey, applied as JsonMap[], wanted as JsonMap[], live as JsonMap[]);
}

function diffKeyedLists(
  kind: string,
  path: readonly string[],
  patch: Patch,
  key: string,
  mergeKey: string,
  applied: readonly JsonMap[],
  wanted: readonly JsonMap[],
  live: readonly JsonMap[],
): void {
  // As in the real tools, items with the same key are paired from the end, and the removal of one deletes all.
  const alike = (items: readonly JsonMap[], item: JsonMap) =>
    items.toReversed().filter((other) => other[mergeKey] === item[mergeKey]);
  const find = (items: readonly JsonMap[], item: JsonMap) => alike(items, item)[0];
  const changes: Patch[] = [];
  for (const [index, written] of wanted.entries()) {
    // Items with one key, such as port 53 for UDP and for TCP, are compared in pairs.
    const place = alike(wanted.slice(0, index), written).length;
    const item = alike(wanted, written)[place] ?? written;
    const present = alike(live, item)[place];
    if (present === undefined) {
      changes.push({ ...item });
      continue;
    }
    const inner = diffMaps(kind, path, alike(applied, item)[place] ?? {}, item, present);
    if (Object.keys(inner).length > 0) changes.push({ ...inner, [mergeKey]: item[mergeKey] });
  }
  for (const item of applied) {
    const isRemoved = alike(applied, item).indexOf(item) === alike(wanted, item).length;
    if (isRemoved && find(live, item)) changes.push({ $patch: 'delete', [mergeKey]: item[mergeKey] });
  }
  const order = wanted.map((item) => item[mergeKey]);
  const liveOrder = live.filter((item) => find(wanted, item)).map((item) => item[mergeKey]);
  const reordered = liveOrder.length === order.length && !isEqual(order, liveOrder);
  if (changes.length === 0 && !reordered) return;
  if (changes.length > 0) patch[key] = changes;
  patch[`$setElementOrder/${key}`] = order.map((value) => ({ [mergeKey]: value }));
}

function diffSets(
  patch: Patch,
  key: string,
  applied: readonly unknown[],
  wanted: readonly unknown[],
  live: readonly unknown[],
): void {
  const added = wanted.filter((item) => !live.includes(item));
  const removed = applied.filter((item) => !wanted.includes(item) && live.includes(item));
  if (added.length > 0) patch[key] = added;
  if (removed.length > 0) patch[`$deleteFromPrimitiveList/${key}`] = removed;
  if (added.length + removed.length > 0) patch[`$setElementOrder/${key}`] = wanted;
}
