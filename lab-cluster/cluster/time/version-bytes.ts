// Estimates the memory that an old version of a key takes, for the budget of the archive.
import type { KeyValue } from '../../components/etcd/api.ts';

/** The record of a version, its context, and its places in the archive's lists. */
const VERSION_BYTES = 190;
const OBJECT_BYTES = 32;
const FIELD_BYTES = 12;
const TEXT_BYTES = 24;
/** Equal texts up to this length are usually one text in memory. Longer ones may have been parsed twice. */
const SHARED_TEXT_LENGTH = 24;
const SAMPLE_BITS = 3;

/**
 * The bytes that `old` does not share with the `next` version. Only one version in eight is measured and counts
 * eightfold, so that writes stay cheap. The choice follows no pattern of writes, so sums over many versions are right.
 */
export function sampledBytes(old: KeyValue, next: KeyValue): number {
  const isSample = Math.imul(old.modRevision + old.key.length * 7919, 0x9e3779b1) >>> (32 - SAMPLE_BITS) === 0;
  return VERSION_BYTES + (isSample ? ownBytes(old.value, next.value) << SAMPLE_BITS : 0);
}

function ownBytes(value: unknown, other: unknown): number {
  if (typeof value === 'string')
    return value.length <= SHARED_TEXT_LENGTH && value === other ? 0 : TEXT_BYTES + value.length;
  if (typeof value !== 'object' || value === null || value === other) return 0;
  if (value instanceof Uint8Array) return OBJECT_BYTES + value.length;
  const others = (typeof other === 'object' && other !== null ? other : {}) as Readonly<Record<string, unknown>>;
  let bytes = OBJECT_BYTES;
  for (const name in value)
    bytes += FIELD_BYTES + ownBytes((value as Readonly<Record<string, unknown>>)[name], others[name]);
  return bytes;
}
