// The certificate authority of the HTTPS server, and the certificates that it signs: X.509 with P-256 keys.
import { createECDH, createHash, createPrivateKey, type KeyObject, randomBytes, sign } from 'node:crypto';
import { parseIpv4 } from '../../../base/text/ip.ts';
import { utf8Bytes } from '../../../base/text/utf8.ts';
import {
  bitString,
  type Bytes,
  implicit,
  integer,
  octets,
  oid,
  sequence,
  TAG,
  tagged,
  time,
  trueValue,
  write,
} from '../../../base/x509/der.ts';
import { pemOf } from '../../../base/x509/pem.ts';

/** A certificate and its key, both as PEM. */
export interface KeyPair {
  readonly certificate: string;
  readonly key: string;
}

export interface Subject {
  readonly commonName: string;
  readonly organizations?: readonly string[];
}

interface Profile {
  readonly subject: Subject;
  readonly use: 'authority' | 'server' | 'client';
  /** DNS names and IPv4 addresses of a server. */
  readonly altNames?: readonly string[];
}

const YEAR_MS = 365.25 * 86_400_000;
const LIFETIME_MS: Readonly<Record<Profile['use'], number>> = {
  authority: 10 * YEAR_MS,
  server: YEAR_MS,
  client: YEAR_MS,
};
/** Certificates are valid from an hour ago, because the clocks of computers differ a little. */
const BACKDATED_MS = 3_600_000;

const ECDSA_WITH_SHA256 = sequence(oid('1.2.840.10045.4.3.2'));
const PURPOSES = { server: '1.3.6.1.5.5.7.3.1', client: '1.3.6.1.5.5.7.3.2' } as const;

const P256_KEY = sequence(oid('1.2.840.10045.2.1'), oid('1.2.840.10045.3.1.7'));
const NUMBER_BYTES = 32;
/** The name that kubeadm uses. */
const AUTHORITY: Subject = { commonName: 'kubernetes' };

/** The keys of new authorities. OpenSSL needs longer to read or write a key as PEM than to make a whole certificate. */
const signers = new WeakMap<KeyPair, KeyObject>();

export function createAuthority(nowMs: number): KeyPair {
  const { secret, point, key } = createKey();
  const [x, y] = [point.toString('base64url', 1, 1 + NUMBER_BYTES), point.toString('base64url', 1 + NUMBER_BYTES)];
  const signer = createPrivateKey({
    format: 'jwk',
    key: { kty: 'EC', crv: 'P-256', x, y, d: secret.toString('base64url') },
  });
  const authority = { certificate: issue({ subject: AUTHORITY, use: 'authority' }, nowMs, point, signer), key };
  signers.set(authority, signer);
  return authority;
}

/** Creates a new key and a certificate for it, signed by the authority. */
export function createSigned(authority: KeyPair, profile: Profile, nowMs: number): KeyPair {
  const { point, key } = createKey();
  return { certificate: issue(profile, nowMs, point, signers.get(authority) ?? createPrivateKey(authority.key)), key };
}

/** `key` is PKCS #8, as PEM. */
function createKey(): { readonly secret: Buffer; readonly point: Buffer; readonly key: string } {
  const pair = createECDH('prime256v1');
  const point = pair.generateKeys();
  // Node leaves out leading zeros.
  const secret = Buffer.from(pair.getPrivateKey('hex').padStart(2 * NUMBER_BYTES, '0'), 'hex');
  const inner = sequence(integer([1]), octets([...secret]), tagged(1, bitString([...point])));
  return { secret, point, key: pemOf('PRIVATE KEY', sequence(integer([0]), P256_KEY, octets(inner))) };
}

function issue({ subject, use, altNames = [] }: Profile, nowMs: number, point: Buffer, signer: KeyObject): string {
  const authorityKey = keyId(pointOf(signer));
  const extensions = [
    // Key usage: digital signature. An authority may also sign certificates and revocation lists.
    extension('2.5.29.15', true, use === 'authority' ? bitString([0x86], 1) : bitString([0x80], 7)),
    use === 'authority'
      ? extension('2.5.29.19', true, sequence(trueValue()))
      : extension('2.5.29.19', true, sequence()),
    extension('2.5.29.14', false, octets(keyId(point))),
    extension('2.5.29.35', false, sequence(implicit(0, authorityKey))),
  ];
  if (use !== 'authority') extensions.push(extension('2.5.29.37', false, sequence(oid(PURPOSES[use]))));
  if (altNames.length > 0) extensions.push(extension('2.5.29.17', false, sequence(...altNames.map(altName))));
  const body = sequence(
    tagged(0, integer([2])),
    integer([...randomBytes(8)]),
    ECDSA_WITH_SHA256,
    nameOf(AUTHORITY),
    sequence(time(nowMs - BACKDATED_MS), time(nowMs + LIFETIME_MS[use])),
    nameOf(subject),
    sequence(P256_KEY, bitString([...point])),
    tagged(3, sequence(...extensions)),
  );
  const certificate = sequence(body, ECDSA_WITH_SHA256, bitString([...sign('sha256', Buffer.from(body), signer)]));
  return pemOf('CERTIFICATE', certificate);
}

function extension(id: string, critical: boolean, value: Bytes): Bytes {
  return critical ? sequence(oid(id), trueValue(), octets(value)) : sequence(oid(id), octets(value));
}

function altName(name: string): Bytes {
  const address = parseIpv4(name);
  return address === undefined ? implicit(2, utf8Bytes(name)) : implicit(7, address);
}

function nameOf({ commonName, organizations = [] }: Subject): Bytes {
  const part = (id: string, text: string): Bytes => write(TAG.set, sequence(oid(id), write(TAG.utf8, utf8Bytes(text))));
  return sequence(...organizations.map((text) => part('2.5.4.10', text)), part('2.5.4.3', commonName));
}

/** The identifier of a key, as RFC 5280 proposes: the hash of the bits of the public key. */
function keyId(point: Buffer): Bytes {
  return [...createHash('sha1').update(point).digest()];
}

function pointOf(key: KeyObject): Buffer {
  const { x = '', y = '' } = key.export({ format: 'jwk' });
  return Buffer.concat([Buffer.from([4]), Buffer.from(x, 'base64url'), Buffer.from(y, 'base64url')]);
}
