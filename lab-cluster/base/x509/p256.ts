// ECDSA over the curve P-256 with SHA-256: keys, deterministic signatures (RFC 6979), and their verification.
import { p256 } from '@noble/curves/nist.js';
import { sha256Of } from '../text/digest.ts';
import { bigOf, bytesOf, modulo } from './big-bytes.ts';
import { type Bytes, latin } from './der.ts';

const SIZE = 32;
/** The order of the curve. */
const N = 0xffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551n;
const USES_WITHOUT_TABLE = 6;
const TABLE_WINDOW = 5;

let uses = 0;

export interface Point {
  readonly x: bigint;
  readonly y: bigint;
}

export interface Signature {
  readonly r: bigint;
  readonly s: bigint;
}

/** Derives a private key from a text. */
export function privateKeyFrom(text: string): bigint {
  const bytes = latin(text);
  return modulo(bigOf([...sha256Of([...bytes, 0]), ...sha256Of([...bytes, 1])]), N - 1n) + 1n;
}

export function isPrivateKey(key: bigint): boolean {
  return key > 0n && key < N;
}

export function publicKeyOf(key: bigint): Point {
  return curve().Point.BASE.multiply(key).toAffine();
}

/** The uncompressed form, which certificates use. */
export function pointBytes({ x, y }: Point): Bytes {
  return [4, ...bytesOf(x, SIZE), ...bytesOf(y, SIZE)];
}

/** Undefined if the bytes are not a point of the curve. */
export function pointFrom(bytes: Bytes): Point | undefined {
  if (bytes.length !== 1 + 2 * SIZE || bytes[0] !== 4) return undefined;
  if (!curve().utils.isValidPublicKey(Uint8Array.from(bytes))) return undefined;
  return { x: bigOf(bytes.slice(1, 1 + SIZE)), y: bigOf(bytes.slice(1 + SIZE)) };
}

export function sign(message: Bytes, key: bigint): Signature {
  const secret = Uint8Array.from(bytesOf(key, SIZE));
  const { r, s } = curve().Signature.fromBytes(curve().sign(Uint8Array.from(message), secret, { lowS: false }));
  return { r, s };
}

export function verify(message: Bytes, { r, s }: Signature, key: Point): boolean {
  if (r <= 0n || r >= N || s <= 0n || s >= N) return false;
  const signature = new (curve().Signature)(r, s).toBytes();
  return curve().verify(signature, Uint8Array.from(message), Uint8Array.from(pointBytes(key)), { lowS: false });
}

/** Filling the library's table of multiples takes as long as a few signatures, and most clusters need no more. */
function curve(): typeof p256 {
  if (uses === 0) p256.Point.BASE.precompute(1);
  if (uses === USES_WITHOUT_TABLE) p256.Point.BASE.precompute(TABLE_WINDOW);
  uses += 1;
  return p256;
}
