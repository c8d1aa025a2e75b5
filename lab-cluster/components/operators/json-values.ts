// Converts CEL values to JSON, merges JSON values, and compares a wanted object with a stored one.
import { isPlainObject } from '../../api/shared/object/plain-object.ts';
import { compareQuantities, isQuantity } from '../../api/shared/quantities/quantity.ts';
import { base64Of, encodeBase64 } from '../../base/text/base64.ts';
import {
  CelDuration,
  CelMap,
  CelOptional,
  CelTimestamp,
  CelUint,
  isList,
  keyName,
  type Value,
} from '../../api/cel/values.ts';
import { goDuration } from '../../base/text/duration.ts';

export type JsonMap = Readonly<Record<string, unknown>>;

/** Undefined for an optional without a value. Timestamps become texts in whole seconds, as in Kubernetes' objects. */
export function toJson(value: Value): unknown {
  if (typeof value === 'bigint') return Number(value);
  if (typeof value !== 'object' || value === null) return value;
  if (isList(value)) return value.map(toJson).filter((item) => item !== undefined);
  if (value instanceof CelMap) {
    const entries = value.keys().map((key) => [keyName(key), toJson(value.get(key) ?? null)] as const);
    return Object.fromEntries(entries.filter(([, inner]) => inner !== undefined));
  }
  if (value instanceof CelOptional) return value.value === undefined ? undefined : toJson(value.value);
  if (value instanceof CelTimestamp) return `${new Date(Number(value.nanos / 1_000_000n)).toISOString().slice(0, 19)}Z`;
  if (value instanceof CelDuration) return goDuration(Number(value.nanos / 1_000_000n));
  if (value instanceof CelUint) return Number(value.value);
  return value instanceof Uint8Array ? base64Of(value) : null;
}

/** A JSON merge patch: maps are merged, null removes a field, and other values replace the old ones. */
export function merged(base: unknown, change: unknown): unknown {
  if (!isPlainObject(change)) return change;
  const fields = new Map(Object.entries(isPlainObject(base) ? base : {}));
  for (const [key, value] of Object.entries(change)) {
    if (value === null) fields.delete(key);
    else fields.set(key, merged(fields.get(key), value));
  }
  return Object.fromEntries(fields);
}

/** JSON with sorted keys, so that equal values have equal texts. */
export function sortedJson(value: unknown): string {
  const sorted = (_: string, inner: unknown): unknown =>
    isPlainObject(inner)
      ? Object.fromEntries(Object.entries(inner).sort(([left], [right]) => (left < right ? -1 : 1)))
      : inner;
  return JSON.stringify(value, sorted) ?? 'null';
}

/**
 * Whether a stored object has every field of the wanted one. Defaults, the status and the server's spelling make no
 * difference.
 */
export function coversObject(stored: unknown, wanted: unknown): boolean {
  if (!isPlainObject(stored) || !isPlainObject(wanted)) return false;
  const { status: _, stringData, ...rest } = wanted;
  if (wanted['kind'] !== 'Secret' || !isPlainObject(stringData)) return covers(stored, { ...rest, stringData });
  const data = Object.fromEntries(Object.entries(stringData).map(([key, text]) => [key, encodeBase64(String(text))]));
  return covers(stored, merged(rest, { data }));
}

function covers(stored: unknown, wanted: unknown): boolean {
  if (wanted === undefined || wanted === null || stored === wanted) return true;
  if (isPlainObject(wanted))
    return Object.entries(wanted).every(([key, value]) =>
      covers(isPlainObject(stored) ? stored[key] : undefined, value),
    );
  if (Array.isArray(wanted)) {
    const items: readonly unknown[] = Array.isArray(stored) ? stored : [];
    // Admission and other clients may add items to a list of maps, such as containers.
    if (wanted.some(isPlainObject)) return wanted.every((item) => items.some((other) => covers(other, item)));
    return items.length === wanted.length && wanted.every((item, index) => covers(items[index], item));
  }
  // The server leaves out empty values.
  if (stored === undefined || stored === null) return wanted === '' || wanted === 0 || wanted === false;
  const isAmount = (value: unknown): value is string | number =>
    (typeof value === 'string' || typeof value === 'number') && isQuantity(value);
  return typeof stored === 'string' && isAmount(stored) && isAmount(wanted) && compareQuantities(stored, wanted) === 0;
}
