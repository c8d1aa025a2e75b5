// The hash of a store's history. Members that have applied the same commands have the same one.
// Simplified: etcd hashes the bytes of its database, so a real member with the same keys has another number.
import type { EtcdReply, HashResult } from './api.ts';
import type { MvccStore } from './mvcc.ts';

let table: Uint32Array | undefined;

/**
 * CRC-32 with Castagnoli's polynomial, of the lowest byte of each character. `before` is the checksum of the earlier
 * bytes.
 */
export function crc32c(bytes: string, before: number): number {
  table ??= Uint32Array.from({ length: 256 }, (_, byte) => {
    let value = byte;
    for (let bit = 0; bit < 8; bit++) value = (value & 1) === 0 ? value >>> 1 : (value >>> 1) ^ 0x82f63b78;
    return value;
  });
  let crc = ~before;
  for (let at = 0; at < bytes.length; at++) crc = (crc >>> 8) ^ (table[(crc ^ bytes.charCodeAt(at)) & 255] ?? 0);
  return ~crc >>> 0;
}

/** Hashes all stored versions up to a revision. 0 is the newest. */
export function hashStore(store: MvccStore, asked: number): EtcdReply<HashResult> {
  const { revision, compactRevision } = store;
  const hashRevision = asked > 0 ? asked : revision;
  const readable = store.range('', undefined, { revision: hashRevision });
  if (!readable.ok) return readable;
  let hash = 0;
  for (const { key, value, modRevision, lease } of store.versions()) {
    if (modRevision > hashRevision) continue;
    hash = crc32c(
      typeof value === 'string' ? value : JSON.stringify(value ?? null),
      crc32c(`${key} ${modRevision} ${lease} `, hash),
    );
  }
  return { ok: true, value: { revision, compactRevision, hashRevision, hash } };
}
