// Reads and makes certificate requests, and turns them into certificates.
import type { Task } from '../../base/sim/sim.ts';
import { extension, signedCertificate } from '../../base/x509/authority.ts';
import { bytesOf } from '../../base/x509/big-bytes.ts';
import {
  type Certificate,
  certificatesIn,
  EXTENSION,
  type Extension,
  extensionOf,
  isSameBytes,
  parseCertificate,
  parseExtensions,
  parseSigned,
  type Signed,
} from '../../base/x509/certificate.ts';
import {
  bitString,
  type Bytes as Der,
  elementsOf,
  implicit,
  integer,
  octets,
  oid,
  oidText,
  sequence,
  TAG,
  tagged,
  write,
} from '../../base/x509/der.ts';
import { partsOf } from '../../base/x509/private-key.ts';
import { isSignedBy } from '../../base/x509/signature.ts';
import type { Bytes } from '../program.ts';
import { type Block, type Call, fail, notSimulated } from './command.ts';
import { keyIdOf } from './extensions.ts';
import { type Key, loadKey } from './keys.ts';

export interface Request extends Signed, Pick<Certificate, 'der' | 'subject' | 'publicKey' | 'extensions'> {}

export interface Signer {
  readonly key: Key;
  /** Absent: the certificate signs itself. */
  readonly certificate?: Certificate;
}

const EXTENSION_REQUEST = '1.2.840.113549.1.9.14';
const DAY_MS = 86_400_000;
/** A date in a certificate has four digits for its year. */
const MAX_DAYS = 2_900_000;

export function* loadRequest(call: Call, failure: Bytes): Task<Request> {
  const path = call.value('in');
  const text = (yield* call.read(path)) ?? fail(`Can't open "${path}" for reading, No such file or directory`);
  const block = call.inputBlocks(text, 'PEM').find(({ type }) => type === '' || type.endsWith('CERTIFICATE REQUEST'));
  return (block && parseRequest(block.bytes)) ?? fail(failure);
}

export function certificatesOf(blocks: readonly Block[]): readonly Certificate[] {
  return blocks.flatMap(({ type, bytes }) =>
    ['', 'CERTIFICATE'].includes(type) ? (parseCertificate(bytes) ?? []) : [],
  );
}

export function loadCertificate(call: Call, path: Bytes | undefined, what = 'certificate'): Task<Certificate> {
  return call.load(path, what, (blocks) => certificatesOf(blocks)[0], `\nUnable to load ${what}`);
}

export function isSelfSigned(request: Request): boolean {
  return isSignedBy(request, request.publicKey) ?? notSimulated('other signatures than RSA and ECDSA with SHA-256');
}

export function createRequest({ signer, publicKey }: Key, subject: Der, extensions: readonly Extension[]): Request {
  const wanted = sequence(oid(EXTENSION_REQUEST), write(TAG.set, sequence(encoded(extensions).flat())));
  const body = sequence(integer([0]), subject, publicKey, tagged(0, extensions.length === 0 ? [] : wanted));
  return parseRequest(sequence(body, signer.algorithm, bitString(signer.sign(body)))) as Request;
}

/** Reads the files of `-CA` and `-CAkey`. */
export function* loadAuthority(call: Call, path: Bytes): Task<Signer> {
  const certificate = yield* loadCertificate(call, path, 'CA certificate');
  const key = yield* loadKey(call, call.value('CAkey') ?? path, 'CA private key');
  if (!isSameBytes(key.publicKey, certificate.publicKey)) fail('CA certificate and CA private key do not match');
  return { key, certificate };
}

export function signerKeyId({ key, certificate }: Signer): Der {
  return (
    (certificate && elementsOf(extensionOf(certificate, 'subjectKeyId') ?? [])?.[0]?.content) ?? keyIdOf(key.publicKey)
  );
}

/** With `-days` and `-set_serial`. A certificate with extensions also gets the identifiers of its keys. */
export function issue(
  call: Call,
  content: Pick<Request, 'subject' | 'publicKey' | 'extensions'>,
  signer: Signer,
): Certificate {
  const { subject, publicKey } = content;
  const days = call.number(call.value('days')) ?? 30;
  if (days < -1 || days > MAX_DAYS) call.misuse(`-days ${days} is out of range`);
  const identifiers = [
    { id: EXTENSION.subjectKeyId, isCritical: false, value: octets(keyIdOf(publicKey)) },
    ...(signer.certificate
      ? [{ id: EXTENSION.authorityKeyId, isCritical: false, value: sequence(implicit(0, signerKeyId(signer))) }]
      : []),
  ].filter(({ id }) => content.extensions.length > 0 && content.extensions.every((given) => given.id !== id));
  const pem = signedCertificate(signer.key.signer, {
    serial: serialOf(call),
    issuer: signer.certificate?.subject ?? subject,
    subject,
    publicKey,
    from: call.dateMs,
    to: call.dateMs + days * DAY_MS,
    extensions: encoded([...content.extensions, ...identifiers]),
  });
  return certificatesIn(pem)[0] ?? fail('Error making the certificate');
}

/** A later extension replaces an earlier one of the same kind. */
export function merged(...lists: readonly (readonly Extension[])[]): readonly Extension[] {
  return [...new Map(lists.flat().map((each) => [each.id, each])).values()];
}

function serialOf(call: Call): Der {
  const given = call.value('set_serial');
  if (given === undefined) return call.random(20).map((byte, at) => (at === 0 ? (byte & 0x7f) | 0x10 : byte));
  return /^(?:\d{1,47}|0x[\da-f]{1,40})$/i.test(given)
    ? bytesOf(BigInt(given), 20)
    : call.misuse(`Can't parse "${given}" as a number`);
}

function encoded(extensions: readonly Extension[]): readonly Der[] {
  return extensions.map(({ id, isCritical, value }) => extension(id, isCritical, value));
}

function parseRequest(der: Der): Request | undefined {
  const signed = parseSigned(der);
  const [, subject, publicKey, attributes] = partsOf(signed?.body ?? []);
  if (signed === undefined || subject?.tag !== TAG.sequence || publicKey?.tag !== TAG.sequence) return undefined;
  const pairs = partsOf(attributes?.whole ?? []).map(({ whole }) => partsOf(whole));
  const wanted = pairs.find(([id]) => oidText(id?.content ?? []) === EXTENSION_REQUEST)?.[1];
  return {
    ...signed,
    der,
    subject: subject.whole,
    publicKey: publicKey.whole,
    extensions: parseExtensions(wanted?.content ?? []),
  };
}
