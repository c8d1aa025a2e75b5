// Creates and reads private keys as PEM, and signs with them: RSA, and ECDSA over P-256, both with SHA-256.
import { bigOf, bytesOf, inverse } from './big-bytes.ts';
import {
  bitString,
  type Bytes,
  type Element,
  elementsOf,
  integer,
  octets,
  oid,
  oidText,
  sequence,
  TAG,
  tagged,
  write,
} from './der.ts';
import { isPrivateKey, type Point, pointBytes, privateKeyFrom, publicKeyOf, sign } from './p256.ts';
import { pemBlocks, pemOf } from './pem.ts';
import { rsaKeyFrom, rsaSign } from './rsa.ts';

export interface PrivateKey {
  /** The AlgorithmIdentifier of its signatures. */
  readonly algorithm: Bytes;
  /** SubjectPublicKeyInfo. */
  publicKeyInfo(): Bytes;
  sign(message: Bytes): Bytes;
}

const RSA = '1.2.840.113549.1.1.1';
const ELLIPTIC = '1.2.840.10045.2.1';
const P256 = '1.2.840.10045.3.1.7';
const NULL_TAG = 5;
const RSA_EXPONENT = 65_537n;
/** Smaller keys cannot hold a digest, and larger ones would keep the simulation busy. */
const MODULUS_BYTES = { least: 64, most: 1_025 } as const;

/** The key depends only on `seed`. An RSA key takes a few tenths of a second. */
export function createPrivateKey(algorithm: 'RSA' | 'ECDSA', seed: string, bits = 2048): string {
  if (algorithm === 'ECDSA') return ellipticKeyPem(privateKeyFrom(seed));
  const { modulus, p, q, dp, dq, qInverse } = rsaKeyFrom(seed, bits);
  const numbers = [0n, modulus, RSA_EXPONENT, inverse(RSA_EXPONENT, (p - 1n) * (q - 1n)), p, q, dp, dq, qInverse];
  return pemOf('RSA PRIVATE KEY', sequence(...numbers.map((number) => integer(bytesOf(number, bits / 8)))));
}

export function ellipticKeyPem(key: bigint): string {
  const point = tagged(1, bitString(pointBytes(publicKeyOf(key))));
  return pemOf('EC PRIVATE KEY', sequence(integer([1]), octets(bytesOf(key, 32)), tagged(0, oid(P256)), point));
}

/** Converts the result of `ellipticKeyPem`. */
export function ellipticKeyAsPkcs8(pem: string): string {
  return pemOf(
    'PRIVATE KEY',
    sequence(integer([0]), sequence(oid(ELLIPTIC), oid(P256)), octets(pemBlocks(pem)[0]?.bytes ?? [])),
  );
}

/** Reads PKCS #1, PKCS #8 and SEC 1. Undefined for a damaged key, and for other algorithms and curves. */
export function readPrivateKey(pem: string): PrivateKey | undefined {
  const block = pemBlocks(pem).find(({ type }) => type.endsWith('PRIVATE KEY'));
  const parts = block === undefined ? [] : partsOf(block.bytes);
  const [, second, third] = parts;
  if (second?.tag !== TAG.sequence) return second?.tag === TAG.octets ? ellipticFrom(parts, undefined) : rsaFrom(parts);
  const [name, curve] = elementsOf(second.content) ?? [];
  const inner = partsOf(third?.content ?? []);
  return name !== undefined && oidText(name.content) === RSA ? rsaFrom(inner) : ellipticFrom(inner, curve);
}

export function ellipticKey(key: bigint): PrivateKey {
  return {
    algorithm: sequence(oid('1.2.840.10045.4.3.2')),
    publicKeyInfo: () => ellipticKeyInfo(publicKeyOf(key)),
    sign(message) {
      const { r, s } = sign(message, key);
      return sequence(integer(bytesOf(r, 32)), integer(bytesOf(s, 32)));
    },
  };
}

export function ellipticKeyInfo(point: Point): Bytes {
  return sequence(sequence(oid(ELLIPTIC), oid(P256)), bitString(pointBytes(point)));
}

/** The items of the sequence in `bytes`. */
export function partsOf(bytes: Bytes): readonly Element[] {
  return elementsOf(elementsOf(bytes)?.[0]?.content ?? []) ?? [];
}

function ellipticFrom(parts: readonly Element[], outerCurve: Element | undefined): PrivateKey | undefined {
  const curve = outerCurve ?? elementsOf(parts.find(({ tag }) => tag === 0xa0)?.content ?? [])?.[0];
  const bytes = parts[1]?.content ?? [];
  const isValid = curve !== undefined && oidText(curve.content) === P256 && isPrivateKey(bigOf(bytes));
  return isValid ? ellipticKey(bigOf(bytes)) : undefined;
}

function rsaFrom(parts: readonly Element[]): PrivateKey | undefined {
  const [, ofModulus, ofExponent] = parts;
  if (parts.length !== 9 || ofModulus === undefined || ofExponent === undefined) return undefined;
  if (
    ofModulus.content.length < MODULUS_BYTES.least ||
    parts.some(({ content }) => content.length > MODULUS_BYTES.most)
  )
    return undefined;
  const [, modulus = 0n, , , p = 0n, q = 0n, dp = 0n, dq = 0n, qInverse = 0n] = parts.map(({ content }) =>
    bigOf(content),
  );
  if (p * q !== modulus || modulus === 0n) return undefined;
  return {
    algorithm: sequence(oid('1.2.840.113549.1.1.11'), write(NULL_TAG)),
    publicKeyInfo: () =>
      sequence(sequence(oid(RSA), write(NULL_TAG)), bitString(sequence(ofModulus.whole, ofExponent.whole))),
    sign: (message) => rsaSign(message, { modulus, p, q, dp, dq, qInverse }),
  };
}
