// The bytes of a value that the API server has encrypted.
// Simplified: only the prefix is real. The rest is scrambled with a digest of the key that it also contains, so it
// protects nothing. Thus a snapshot can be restored without the keys, and the picture still shows its objects.
import { fromByteArray, hexOf, toByteArray } from '../../base/text/byte-text.ts';
import { digestOf } from '../../base/text/digest.ts';
import type { Seal } from '../etcd/seals.ts';
import type { Bytes } from './messages.ts';

const PREFIX = /^k8s:enc:(?:aescbc|aesgcm|secretbox):v1:[^:]*:/;
const PART_BYTES = 8;

export function sealBytes({ prefix, keyId }: Seal, plain: Bytes): Bytes {
  const id = fromByteArray((keyId.match(/../g) ?? []).map((pair) => Number.parseInt(pair, 16)));
  const nonce = fromByteArray(digestOf('sha256', plain).subarray(0, PART_BYTES));
  return prefix + nonce + scrambled(nonce, id + plain);
}

/** Undefined for bytes that `sealBytes` has not made. */
export function unsealBytes(bytes: Bytes): { readonly seal: Seal; readonly plain: Bytes } | undefined {
  const [prefix] = PREFIX.exec(bytes) ?? [];
  if (prefix === undefined) return undefined;
  const content = scrambled(
    bytes.slice(prefix.length, prefix.length + PART_BYTES),
    bytes.slice(prefix.length + PART_BYTES),
  );
  const seal = { prefix, keyId: hexOf(toByteArray(content.slice(0, PART_BYTES))) };
  const plain = content.slice(PART_BYTES);
  return sealBytes(seal, plain) === bytes ? { seal, plain } : undefined;
}

/** It is its own inverse. */
function scrambled(nonce: Bytes, content: Bytes): Bytes {
  let block: Uint8Array = new Uint8Array();
  return fromByteArray(
    toByteArray(content).map((byte, at) => {
      if (at % 32 === 0) block = digestOf('sha256', `${nonce}${at}`);
      return byte ^ (block[at % 32] ?? 0);
    }),
  );
}
