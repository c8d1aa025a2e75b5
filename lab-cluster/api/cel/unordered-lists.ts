// Lists whose order does not matter: those with `x-kubernetes-list-type` `set` or `map`.
// Models apiserver/pkg/cel/common/valuesunstructured.go.
// Simplified: sets of lists or objects can be compared and joined, which is an error upstream.
import type { Release } from '../shared/releases/release.ts';
import {
  CelDuration,
  CelMap,
  CelTimestamp,
  CelUint,
  isEqual,
  isList,
  type ListRules,
  typeNameOf,
  type Value,
  withRules,
} from './values.ts';

/** `keys` are the fields that identify an element of a map list. Without them the list is a set. */
export function unorderedList(items: readonly Value[], release: Release, keys?: readonly string[]): readonly Value[] {
  const keyOf = (item: Value): string =>
    identityOf(keys !== undefined && item instanceof CelMap ? keys.map((key) => item.get(key) ?? null) : item);
  const byKey = (list: readonly Value[]): Map<string, Value> => new Map(list.map((item) => [keyOf(item), item]));
  const rules: ListRules = {
    equals(left, right) {
      const known = byKey(left);
      if (byKey(right).size < known.size && release.has('CelSetsCountDuplicates')) return false;
      return right.every((item) => {
        const match = known.get(keyOf(item));
        return match !== undefined && isEqual(match, item);
      });
    },
    // An element of the right list replaces the one with its key, and keeps that one's place.
    add: (left, right) => withRules([...byKey([...left, ...right]).values()], rules),
  };
  return withRules(items, rules);
}

/** A text that is the same for equal values. */
function identityOf(value: Value): string {
  if (typeof value === 'string') return JSON.stringify(value);
  if (value === null || typeof value !== 'object') return String(value);
  if (isList(value)) return `[${value.map(identityOf).join()}]`;
  if (value instanceof Uint8Array) return `b[${value.join()}]`;
  if (value instanceof CelUint) return String(value.value);
  if (value instanceof CelTimestamp || value instanceof CelDuration) return `${value.nanos}ns`;
  if (!(value instanceof CelMap)) return typeNameOf(value);
  const entries = value.keys().map((key) => identityOf([key, value.get(key) ?? null]));
  return `{${entries.sort().join()}}`;
}
