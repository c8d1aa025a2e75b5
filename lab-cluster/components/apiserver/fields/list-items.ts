// Computes the path element that identifies an item in its list.
import { cannotKey, type ElementProblem } from './list-problems.ts';
import type { ListType } from './merge-type.ts';
import { keyElement, valueElement } from './path-element.ts';

/** Caches the elements of short values, because names, types and ports occur often. */
const CACHE_LIMIT = 1024;
const CACHED_LENGTH = 256;
const elements = new WeakMap<ListType, Map<unknown, string>>();

export function elementOf(type: ListType, item: unknown): string | ElementProblem {
  const problem = cannotKey(type, item);
  if (problem !== undefined) return problem;
  if (type.keys.length === 0) return valueElement(item);
  const fields = item as Readonly<Record<string, unknown>>;
  const [first] = type.keys as [string];
  if (type.keys.length > 1) return keyElement(type.keys, valuesOf(type, fields));
  const value = fields[first] === undefined ? type.defaults[0] : fields[first];
  let known = elements.get(type);
  if (known === undefined) elements.set(type, (known = new Map<unknown, string>()));
  let element = known.get(value);
  if (element === undefined) {
    element = keyElement(type.keys, [value]);
    if (element.length > CACHED_LENGTH) return element;
    if (known.size >= CACHE_LIMIT) known.clear();
    known.set(value, element);
  }
  return element;
}

function valuesOf(type: ListType, fields: Readonly<Record<string, unknown>>): readonly unknown[] {
  // A key that is explicitly null has no default.
  return type.keys.map((name, index) => (fields[name] === undefined ? type.defaults[index] : fields[name]));
}
