// Verifies the signatures of certificates and certificate requests.
import { sha256Of } from '../text/digest.ts';
import { bigOf, power } from './big-bytes.ts';
import type { Signed } from './certificate.ts';
import { type Bytes, oidText } from './der.ts';
import { pointFrom, verify } from './p256.ts';
import { partsOf } from './private-key.ts';
import { DIGEST_INFO } from './rsa.ts';

const ECDSA_SHA256 = '1.2.840.10045.4.3.2';
const RSA_SHA256 = '1.2.840.113549.1.1.11';
const P256 = '1.2.840.10045.3.1.7';

/**
 * Limits for RSA keys, because verifying with larger numbers could take hours. Go supports no larger exponents, and
 * such keys are not used.
 */
const MAX_EXPONENT_BYTES = 4;
const MAX_MODULUS_BYTES = 2049;

/** Simplified: verifies only RSA, and ECDSA over P-256, both with SHA-256. Undefined for other algorithms. */
export function isSignedBy({ body, algorithm, signature }: Signed, publicKey: Bytes): boolean | undefined {
  const [keyAlgorithm, keyBits] = partsOf(publicKey);
  const key = keyBits?.content.slice(1) ?? [];
  if (algorithm === RSA_SHA256) return isRsaSigned(body, signature, key);
  const curve = partsOf(keyAlgorithm?.whole ?? [])[1];
  if (algorithm !== ECDSA_SHA256 || curve === undefined || oidText(curve.content) !== P256) return undefined;
  return isEcdsaSigned(body, signature, key);
}

/** Go's error for a wrong signature. */
export function failureOf(algorithm: string): string {
  return algorithm === RSA_SHA256 ? 'crypto/rsa: verification error' : 'x509: ECDSA verification failure';
}

function isEcdsaSigned(signed: Bytes, signatureBytes: Bytes, key: Bytes): boolean {
  const [r, s] = partsOf(signatureBytes);
  const point = pointFrom(key);
  return (
    r !== undefined &&
    s !== undefined &&
    point !== undefined &&
    verify(signed, { r: bigOf(r.content), s: bigOf(s.content) }, point)
  );
}

function isRsaSigned(signed: Bytes, signatureBytes: Bytes, key: Bytes): boolean {
  const [modulus, exponent] = partsOf(key);
  if (modulus === undefined || exponent === undefined || modulus.content.length > MAX_MODULUS_BYTES) return false;
  if (exponent.content.length > MAX_EXPONENT_BYTES || bigOf(modulus.content) === 0n) return false;
  const expected = [...DIGEST_INFO, ...sha256Of(signed)];
  const length = modulus.content[0] === 0 ? modulus.content.length - 1 : modulus.content.length;
  if (signatureBytes.length !== length || length < expected.length + 11) return false;
  const padding = new Array<number>(length - expected.length - 3).fill(0xff);
  return (
    power(bigOf(signatureBytes), bigOf(exponent.content), bigOf(modulus.content)) ===
    bigOf([0, 1, ...padding, 0, ...expected])
  );
}
