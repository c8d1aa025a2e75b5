// Reads, changes and deletes the part of a value that a path names.
import { compareJson, isArray, isObject, JqError, type Json, typeOf } from './json.ts';
import { printJson } from './print-json.ts';

const MAX_INDEX = 10_000_000;

/** `.[key]` and `.[from:to]`, whose key is an object with `start` and `end`. */
export function getKey(value: Json, key: Json): Json {
  if (isObject(value) && typeof key === 'string') return value.get(key) ?? null;
  if (isArray(value) && typeof key === 'number') return value[Math.floor(key) + (key < 0 ? value.length : 0)] ?? null;
  if (isObject(key) && (isArray(value) || typeof value === 'string')) {
    const { from, to } = sliceBounds(value, key);
    return typeof value === 'string' ? Array.from(value).slice(from, to).join('') : value.slice(from, to);
  }
  if (isArray(value) && isArray(key)) return indexesOf(value, key);
  if (value === null && (typeof key === 'string' || typeof key === 'number' || isObject(key) || key === null))
    return null;
  throw cannotIndex(value, key);
}

function setKey(value: Json, key: Json, next: Json): Json {
  if (typeof key === 'string' && (isObject(value) || value === null)) return new Map(value ?? []).set(key, next);
  if (typeof key === 'number' && (isArray(value) || value === null)) {
    const items = [...(value ?? [])];
    const index = Math.floor(key) + (key < 0 ? items.length : 0);
    if (index < 0) throw new JqError('Out of bounds negative array index');
    if (index > MAX_INDEX) throw new JqError('Array index too large');
    while (items.length < index) items.push(null);
    items[index] = next;
    return items;
  }
  if (isObject(key) && (isArray(value) || value === null)) {
    if (!isArray(next)) throw new JqError('A slice of an array can only be assigned another array');
    const items = value ?? [];
    const { from, to } = sliceBounds(items, key);
    return [...items.slice(0, from), ...next, ...items.slice(Math.max(from, to))];
  }
  throw cannotIndex(value, key);
}

export function getPath(value: Json, path: readonly Json[]): Json {
  return path.reduce<Json>((inner, key) => (inner === null ? null : getKey(inner, key)), value);
}

export function updatePath(value: Json, path: readonly Json[], update: (inner: Json) => Json): Json {
  const [key, ...rest] = path;
  return key === undefined ? update(value) : setKey(value, key, updatePath(getKey(value, key), rest, update));
}

/** Deletes all these parts, the last ones first, so that the indexes stay right. */
export function deletePaths(value: Json, paths: readonly (readonly Json[])[]): Json {
  return [...paths].sort((a, b) => compareJson(b, a)).reduce<Json>(deletePath, value);
}

function deletePath(value: Json, path: readonly Json[]): Json {
  const [key, ...rest] = path;
  if (key === undefined || value === null) return null;
  if (rest.length > 0) {
    const inner = getKey(value, key);
    return inner === null ? value : setKey(value, key, deletePath(inner, rest));
  }
  if (isObject(value) && typeof key === 'string') return new Map([...value].filter(([name]) => name !== key));
  if (isArray(value) && typeof key === 'number') {
    const index = key < 0 ? key + value.length : key;
    return value.filter((_, at) => at !== index);
  }
  if (isArray(value) && isObject(key)) return setKey(value, key, []);
  throw new JqError(`Cannot delete field at ${typeof key === 'string' ? 'object' : 'array'} index of ${typeOf(value)}`);
}

function sliceBounds(
  value: readonly Json[] | string,
  key: ReadonlyMap<string, Json>,
): { readonly from: number; readonly to: number } {
  const length = typeof value === 'string' ? Array.from(value).length : value.length;
  const bound = (name: string, absent: number, round: (number: number) => number): number => {
    const given = key.get(name) ?? null;
    if (given !== null && typeof given !== 'number')
      throw new JqError('Start and end indices of an array slice must be numbers');
    return Math.min(length, Math.max(0, given === null ? absent : round(given) + (given < 0 ? length : 0)));
  };
  return { from: bound('start', 0, Math.floor), to: bound('end', length, Math.ceil) };
}

/** Where an array stands in another. */
export function indexesOf(value: readonly Json[], part: readonly Json[]): readonly number[] {
  if (part.length === 0) return [];
  return value.flatMap((_, at) =>
    part.every((item, offset) => at + offset < value.length && compareJson(value[at + offset] ?? null, item) === 0)
      ? [at]
      : [],
  );
}

function cannotIndex(value: Json, key: Json): JqError {
  return new JqError(
    `Cannot index ${typeOf(value)} with ${typeof key === 'string' ? `string ${printJson(key)}` : typeOf(key)}`,
  );
}
