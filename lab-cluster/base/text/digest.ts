// Synchronous MD5, SHA-1, SHA-256 and HMAC. The platform's own functions return promises, which simulated processes
// cannot await.
import { hmac } from '@noble/hashes/hmac.js';
import { md5, sha1 } from '@noble/hashes/legacy.js';
import { sha256 as sha2 } from '@noble/hashes/sha2.js';
import { toByteArray } from './byte-text.ts';
import { utf8ByteText } from './utf8.ts';

const FUNCTIONS = { md5, sha1, sha256: sha2 };

export type DigestName = keyof typeof FUNCTIONS;

/** Hashes a message that arrives in parts. Each part has one character for each byte. */
export interface Digest {
  add(part: string): void;
  /** May be called once. */
  finish(): Uint8Array;
}

export function isDigestName(name: unknown): name is DigestName {
  return typeof name === 'string' && Object.hasOwn(FUNCTIONS, name);
}

export function createDigest(name: DigestName): Digest {
  const state = FUNCTIONS[name].create();
  return { add: (part) => void state.update(toByteArray(part)), finish: () => state.digest() };
}

/** Hashes a text that has one character for each byte. */
export function digestOf(name: DigestName, message: string): Uint8Array {
  return FUNCTIONS[name](toByteArray(message));
}

/** SHA-256 of the UTF-8 of a text, 32 bytes. */
export function sha256(text: string): Uint8Array {
  return sha2(toByteArray(utf8ByteText(text)));
}

export function sha256Of(message: readonly number[]): Uint8Array {
  return sha2(Uint8Array.from(message));
}

export function hmacSha256Of(key: readonly number[], message: readonly number[]): Uint8Array {
  return hmac(sha2, Uint8Array.from(key), Uint8Array.from(message));
}
