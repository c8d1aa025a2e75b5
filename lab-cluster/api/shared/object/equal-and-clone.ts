// Compares and copies plain JSON values. Comparison is fast for shared parts, and versions of an object share most of
// theirs.
import { ManagedFieldsList } from './managed-fields.ts';

/** A key with the value undefined counts as absent. The order of keys does not matter. */
export function deepEqual(left: unknown, right: unknown): boolean {
  if (left === right) return true;
  if (typeof left !== 'object' || typeof right !== 'object' || left === null || right === null) return false;
  if (Array.isArray(left)) {
    if (!Array.isArray(right) || left.length !== right.length) return false;
    for (let index = 0; index < left.length; index++) {
      if (!deepEqual(left[index], right[index])) return false;
    }
    return true;
  }
  if (Array.isArray(right)) return false;
  const one = left as Readonly<Record<string, unknown>>;
  const other = right as Readonly<Record<string, unknown>>;
  let present = 0;
  for (const key in one) {
    const value = one[key];
    if (value === undefined) continue;
    present++;
    const counterpart = other[key];
    if (value !== counterpart && !deepEqual(value, counterpart)) return false;
  }
  for (const key in other) {
    if (other[key] !== undefined) present--;
  }
  return present === 0;
}

/** A deep copy of a plain JSON value, which the caller can change. */
export function cloneValue<T>(value: T): T {
  return clone(value) as T;
}

function clone(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) {
    // The server's own lists of field owners never change, so they can be shared.
    if (value instanceof ManagedFieldsList) return value;
    const copy: unknown[] = new Array(value.length);
    for (let index = 0; index < value.length; index++) copy[index] = clone(value[index]);
    return copy;
  }
  // One spread keeps the order of the fields. It is faster and needs less memory than adding them one by one.
  const copy: Record<string, unknown> = { ...value };
  for (const key in copy) {
    const part = copy[key];
    if (typeof part === 'object' && part !== null) copy[key] = clone(part);
  }
  return copy;
}
