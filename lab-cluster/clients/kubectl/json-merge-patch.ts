// Computes JSON merge patches, for kinds whose lists have no merge keys. Models apimachinery/pkg/util/jsonmergepatch.
import { ownField } from '../../api/shared/object/plain-object.ts';
import { isEqual, isMap, type JsonMap } from './values.ts';

/** Sets what differs from `live`, and removes what was applied and is no longer wanted. */
export function threeWayMergePatch(applied: JsonMap, wanted: JsonMap, live: JsonMap): JsonMap {
  return joined(
    partOf(mergePatchBetween(applied, wanted), 'removals'),
    partOf(mergePatchBetween(live, wanted), 'changes'),
  );
}

export function mergePatchBetween(before: JsonMap, after: JsonMap): JsonMap {
  const changes = Object.entries(after).flatMap(([key, value]): [string, unknown][] => {
    const old = ownField(before, key);
    if (isEqual(old, value)) return [];
    return [[key, isMap(old) && isMap(value) ? mergePatchBetween(old, value) : value]];
  });
  const removals = Object.keys(before).filter((key) => !Object.hasOwn(after, key));
  return Object.fromEntries([...changes, ...removals.map((key) => [key, null] as const)]);
}

/** A map that was written empty is a change, but one that becomes empty here is none. */
function partOf(patch: JsonMap, part: 'removals' | 'changes'): JsonMap {
  return Object.fromEntries(
    Object.entries(patch).flatMap(([key, value]): [string, unknown][] => {
      if (!isMap(value) || Object.keys(value).length === 0)
        return (value === null) === (part === 'removals') ? [[key, value]] : [];
      const inner = partOf(value, part);
      return Object.keys(inner).length === 0 ? [] : [[key, inner]];
    }),
  );
}

function joined(first: JsonMap, second: JsonMap): JsonMap {
  const entries = Object.entries(second).map(([key, value]) => {
    const other = ownField(first, key);
    return [key, isMap(other) && isMap(value) ? joined(other, value) : value] as const;
  });
  return { ...first, ...Object.fromEntries(entries) };
}
