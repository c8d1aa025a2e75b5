// Sorts the keys in a JSON value, as Go does when it prints maps.
import { isPlainObject } from './plain-object.ts';

/** Returns a copy. JavaScript keeps keys that are numbers in front. */
export function sortedValue(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sortedValue);
  if (!isPlainObject(value)) return value;
  const keys = Object.keys(value).sort();
  return Object.fromEntries(keys.map((key) => [key, sortedValue(value[key])]));
}
