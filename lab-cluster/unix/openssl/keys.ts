// The keys of openssl: RSA, and ECDSA over P-256. It makes, reads, encodes and prints them.
import type { Task } from '../../base/sim/sim.ts';
import { hexOf } from '../../base/text/byte-text.ts';
import { bigOf } from '../../base/x509/big-bytes.ts';
import { type Bytes as Der, integer, octets, oidText, sequence, TAG } from '../../base/x509/der.ts';
import { pemBlocks, pemOf } from '../../base/x509/pem.ts';
import {
  createPrivateKey,
  ellipticKeyPem,
  partsOf,
  type PrivateKey,
  readPrivateKey,
} from '../../base/x509/private-key.ts';
import type { Bytes } from '../program.ts';
import { type Block, type Call, fail, notSimulated } from './command.ts';
import { hexLines } from './hex-text.ts';

export interface Key {
  readonly signer: PrivateKey;
  /** SubjectPublicKeyInfo. */
  readonly publicKey: Der;
  /** PKCS #1 or SEC 1. */
  readonly traditional: Der;
}

const RSA = '1.2.840.113549.1.1.1';
const P256 = '1.2.840.10045.3.1.7';
const OTHER_KEYS = 'other keys than RSA, and EC with the curve prime256v1';
const CURVE_LINES = ['ASN1 OID: prime256v1', 'NIST CURVE: P-256'];
const RSA_PARTS = ['privateExponent', 'prime1', 'prime2', 'exponent1', 'exponent2', 'coefficient'];
const MAX_BITS = 4096;

export function* generateRsa(call: Call, bits: number): Task<Key> {
  if (bits < 512) fail('Error setting RSA length');
  if (bits > MAX_BITS || bits % 16 !== 0)
    notSimulated(`RSA keys of ${bits} bits. Use a multiple of 16 up to ${MAX_BITS}`);
  // About as long as the search for primes takes here, so that a loop of this command cannot hold up the cluster.
  yield* call.process.compute(300 * (bits / 2048) ** 4);
  return generated(createPrivateKey('RSA', hexOf(call.random(32)), bits));
}

export function* generateElliptic(call: Call, curve: Bytes | undefined): Task<Key> {
  checkCurve(curve);
  yield* call.process.compute(10);
  return generated(createPrivateKey('ECDSA', hexOf(call.random(32))));
}

export function checkCurve(curve: Bytes | undefined): void {
  if (!['prime256v1', 'P-256', 'secp256r1'].includes(curve ?? '')) notSimulated(OTHER_KEYS);
}

/** `algorithm` and the settings of `-pkeyopt`. */
export function* generateKey(call: Call, algorithm: Bytes, defaultBits = 2048): Task<Key> {
  const settings = new Map(
    call.values('pkeyopt').map((setting) => [setting.replace(/:.*/, ''), setting.replace(/^[^:]*:/, '')]),
  );
  const other = [...settings.keys()].find(
    (name) => !['rsa_keygen_bits', 'ec_paramgen_curve', 'ec_param_enc'].includes(name),
  );
  if (other !== undefined) notSimulated(`the setting ${other}`);
  if (algorithm.toLowerCase() === 'ec') return yield* generateElliptic(call, settings.get('ec_paramgen_curve'));
  const [, bits] = /^rsa(?::(\d+))?$/i.exec(algorithm) ?? notSimulated(OTHER_KEYS);
  return yield* generateRsa(call, call.number(settings.get('rsa_keygen_bits') ?? bits) ?? defaultBits);
}

export function loadKey(call: Call, path: Bytes | undefined, what = 'private key'): Task<Key> {
  return call.load(path, what, (blocks) => {
    const block = blocks.find(({ type }) => type === '' || type.endsWith('PRIVATE KEY'));
    if (block?.hasHeaders === true || block?.type.startsWith('ENCRYPTED') === true)
      notSimulated('keys with a pass phrase');
    return (
      block &&
      (keyOf(block) ??
        (block.type === '' ? undefined : notSimulated(`${OTHER_KEYS}, and this key is another or damaged`)))
    );
  });
}

export function loadPublicKey(call: Call, path: Bytes | undefined): Task<Der> {
  return call.load(
    path,
    'public key',
    (blocks) =>
      blocks.find(({ type, bytes }) => ['', 'PUBLIC KEY'].includes(type) && partsOf(bytes)[1]?.tag === TAG.bits)?.bytes,
  );
}

export function isRsa(publicKey: Der): boolean {
  return algorithmOf(publicKey)[0] === RSA;
}

export function pkcs8Of({ publicKey, traditional }: Key): Der {
  // The curve stands in the outer part.
  const inner = partsOf(traditional).filter(({ tag }) => tag !== 0xa0);
  return sequence(
    integer([0]),
    partsOf(publicKey)[0]?.whole ?? [],
    octets(sequence(...inner.map(({ whole }) => whole))),
  );
}

export function keyBitsOf(publicKey: Der): Der {
  return partsOf(publicKey)[1]?.content.slice(1) ?? [];
}

export function modulusLine(publicKey: Der): Bytes {
  const modulus = isRsa(publicKey) ? bigOf(partsOf(keyBitsOf(publicKey))[0]?.content ?? []) : undefined;
  return `Modulus=${modulus?.toString(16).toUpperCase() ?? 'No modulus for this public key type'}\n`;
}

export function publicKeyLines(publicKey: Der): readonly Bytes[] {
  const bits = keyBitsOf(publicKey);
  if (algorithmOf(publicKey)[1] === P256)
    return ['Public-Key: (256 bit)', 'pub:', ...numberLines(bits), ...CURVE_LINES];
  if (!isRsa(publicKey)) return ['(kubelab does not print this kind of key)'];
  const [modulus = [], exponent = []] = partsOf(bits).map(({ content }) => content);
  return [
    `Public-Key: (${bigOf(modulus).toString(2).length} bit)`,
    'Modulus:',
    ...numberLines(modulus),
    `Exponent: ${smallNumber(exponent)}`,
  ];
}

export function privateKeyLines({ publicKey, traditional }: Key): readonly Bytes[] {
  const [, first = [], exponent = [], ...rest] = partsOf(traditional).map(({ content }) => content);
  if (!isRsa(publicKey))
    return ['Private-Key: (256 bit)', 'priv:', ...numberLines(first), ...publicKeyLines(publicKey).slice(1)];
  return [
    `Private-Key: (${bigOf(first).toString(2).length} bit, 2 primes)`,
    ...['modulus:', ...numberLines(first), `publicExponent: ${smallNumber(exponent)}`],
    ...RSA_PARTS.flatMap((name, index) => [`${name}:`, ...numberLines(rest[index] ?? [])]),
  ];
}

/** `65537 (0x10001)` */
export function smallNumber(bytes: Der): Bytes {
  return `${bigOf(bytes)} (0x${bigOf(bytes).toString(16)})`;
}

/** The identifiers of the algorithm and of its curve. */
export function algorithmOf(publicKey: Der): readonly string[] {
  return partsOf(partsOf(publicKey)[0]?.whole ?? []).map(({ content }) => oidText(content));
}

function numberLines(bytes: Der): readonly Bytes[] {
  return hexLines(bytes, 15).map((line) => `    ${line}`);
}

function generated(pem: string): Key {
  return keyOf(pemBlocks(pem)[0] as Block) as Key;
}

function keyOf({ bytes }: Block): Key | undefined {
  const signer = readPrivateKey(pemOf('PRIVATE KEY', bytes));
  if (signer === undefined) return undefined;
  const [, second, third] = partsOf(bytes);
  const inner = second?.tag === TAG.sequence ? (third?.content ?? []) : bytes;
  const publicKey = signer.publicKeyInfo();
  const traditional = isRsa(publicKey)
    ? inner
    : (pemBlocks(ellipticKeyPem(bigOf(partsOf(inner)[1]?.content ?? [])))[0]?.bytes ?? []);
  return { signer, publicKey, traditional };
}
