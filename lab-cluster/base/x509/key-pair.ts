// Checks whether a certificate and a private key belong together, with Go's error messages. Models crypto/tls
// X509KeyPair.
// Simplified: for an ECDSA key, only the algorithm is compared if the key file lacks the public key. Ed25519 keys are
// not compared. Of the certificate, only the parts up to the public key are read.
import { isSameBytes } from './certificate.ts';
import { type Bytes, type Element, elementsOf, oidText, TAG } from './der.ts';
import { type PemBlock, pemBlocks } from './pem.ts';

const RSA = '1.2.840.113549.1.1.1';
const ELLIPTIC = '1.2.840.10045.2.1';
const ED25519 = '1.3.101.112';
const KEY_NAMES: Readonly<Record<string, string>> = { [RSA]: 'RSA', [ELLIPTIC]: 'ECDSA', [ED25519]: 'Ed25519' };

/** The algorithm of a key, and the public key, if it is known. */
interface PublicKey {
  readonly algorithm: string;
  readonly publicPart: Bytes | undefined;
}

/** Returns the error message, or undefined if the two belong together. Both are PEM. */
export function keyPairProblem(certificate: string, key: string): string | undefined {
  const blocks = pemBlocks(certificate);
  const found = blocks.find(({ type }) => type === 'CERTIFICATE');
  if (found === undefined) return certificateMissing(blocks);
  const keys = pemBlocks(key);
  const index = keys.findIndex(({ type }) => type === 'PRIVATE KEY' || type.endsWith(' PRIVATE KEY'));
  if (index < 0) return keyMissing(keys);
  const ofCertificate = publicKeyOf(found.bytes);
  if (ofCertificate === undefined) return 'x509: malformed certificate';
  if (KEY_NAMES[ofCertificate.algorithm] === undefined) return 'tls: unknown public key algorithm';
  const ofKey = privateKeyOf((keys[index] as PemBlock).bytes);
  if (ofKey === undefined) return 'tls: failed to parse private key';
  if (ofKey.algorithm !== ofCertificate.algorithm) return 'tls: private key type does not match public key type';
  if (ofKey.publicPart === undefined || isSameBytes(ofKey.publicPart, ofCertificate.publicPart ?? [])) return undefined;
  return 'tls: private key does not match public key';
}

function certificateMissing(blocks: readonly PemBlock[]): string {
  const types = blocks.map(({ type }) => type);
  if (types.length === 0) return 'tls: failed to find any PEM data in certificate input';
  if (types.length === 1 && types[0]?.endsWith('PRIVATE KEY') === true) {
    return 'tls: failed to find certificate PEM data in certificate input, but did find a private key; PEM inputs may have been switched';
  }
  return `tls: failed to find "CERTIFICATE" PEM block in certificate input after skipping PEM blocks of the following types: [${types.join(' ')}]`;
}

function keyMissing(blocks: readonly PemBlock[]): string {
  const types = blocks.map(({ type }) => type);
  if (types.length === 0) return 'tls: failed to find any PEM data in key input';
  if (types.length === 1 && types[0] === 'CERTIFICATE')
    return 'tls: found a certificate rather than a key in the PEM for the private key';
  return `tls: failed to find PEM block with type ending in "PRIVATE KEY" in key input after skipping PEM blocks of the following types: [${types.join(' ')}]`;
}

function publicKeyOf(certificate: Bytes): PublicKey | undefined {
  const body = inside(inside(elementsOf(certificate)?.[0])?.[0]);
  if (body === undefined) return undefined;
  // The version is optional. Serial number, algorithm, issuer, validity, subject and public key follow.
  const skipped = body[0]?.tag === 0xa0 ? 1 : 0;
  const [algorithm, bits] = inside(body[skipped + 5]) ?? [];
  const name = inside(algorithm)?.[0];
  if (name?.tag !== TAG.oid || bits?.tag !== TAG.bits) return undefined;
  const key = bits.content.slice(1);
  const oid = oidText(name.content);
  return { algorithm: oid, publicPart: oid === RSA ? inside(elementsOf(key)?.[0])?.[0]?.content : key };
}

/** Reads PKCS #8, or the older formats of RSA and ECDSA keys. */
function privateKeyOf(key: Bytes): PublicKey | undefined {
  const [version, second, third] = inside(elementsOf(key)?.[0]) ?? [];
  if (version?.tag !== TAG.integer || second === undefined) return undefined;
  if (second.tag === TAG.integer) return { algorithm: RSA, publicPart: second.content };
  if (second.tag === TAG.octets) return { algorithm: ELLIPTIC, publicPart: publicHalf(key) };
  const name = inside(second)?.[0];
  if (name?.tag !== TAG.oid || third?.tag !== TAG.octets) return undefined;
  const algorithm = oidText(name.content);
  if (algorithm === RSA) return privateKeyOf(third.content);
  if (algorithm === ELLIPTIC) return { algorithm, publicPart: publicHalf(third.content) };
  return algorithm === ED25519 ? { algorithm, publicPart: undefined } : undefined;
}

/** The private key of a curve can contain the public key in a field with tag 1. */
function publicHalf(key: Bytes): Bytes | undefined {
  const field = inside(elementsOf(key)?.[0])?.find(({ tag }) => tag === 0xa1);
  return inside(field)?.[0]?.content.slice(1);
}

function inside(element: Element | undefined): readonly Element[] | undefined {
  return element === undefined ? undefined : elementsOf(element.content);
}
