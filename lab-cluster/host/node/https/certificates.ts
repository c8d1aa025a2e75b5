// The certificate authority of the HTTPS server, and the certificates that it signs: X.509 with P-256 keys.
import { createHash, createPrivateKey, createPublicKey, generateKeyPairSync, type KeyObject, randomBytes, sign } from 'node:crypto';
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
const LIFETIME_MS: Readonly<Record<Profile['use'], number>> = { authority: 10 * YEAR_MS, server: YEAR_MS, client: YEAR_MS };
/** Certificates are valid from an hour ago, because the clocks of computers differ a little. */
const BACKDATED_MS = 3_600_000;

const ECDSA_WITH_SHA256 = sequence(oid('1.2.840.10045.4.3.2'));
const PURPOSES = { server: '1.3.6.1.5.5.7.3.1', client: '1.3.6.1.5.5.7.3.2' } as const;

/** Creates a certificate authority with the name that kubeadm uses. */
export function createAuthority(nowMs: number): KeyPair {
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const subject = { commonName: 'kubernetes' };
  const certificate = issue(
    { subject, use: 'authority' },
    { nowMs, publicKey: createPublicKey(privateKey), signer: privateKey, issuer: subject },
  );
  return { certificate, key: keyPem(privateKey) };
}

/** Creates a new key and a certificate for it, signed by the authority. */
export function createSigned(authority: KeyPair, profile: Profile, nowMs: number): KeyPair {
  const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const signer = createPrivateKey(authority.key);
  const certificate = issue(profile, { nowMs, publicKey, signer, issuer: { commonName: 'kubernetes' } });
  return { certificate, key: keyPem(privateKey) };
}

interface Signing {
  readonly nowMs: number;
  readonly publicKey: KeyObject;
  readonly signer: KeyObject;
  readonly issuer: Subject;
}

function issue({ subject, use, altNames = [] }: Profile, { nowMs, publicKey, signer, issuer }: Signing): string {
  const authorityKey = keyId(createPublicKey(signer));
  const extensions = [
    // Key usage: digital signature. An authority may also sign certificates and revocation lists.
    extension('2.5.29.15', true, use === 'authority' ? bitString([0x86], 1) : bitString([0x80], 7)),
    use === 'authority' ? extension('2.5.29.19', true, sequence(trueValue())) : extension('2.5.29.19', true, sequence()),
    extension('2.5.29.14', false, octets(keyId(publicKey))),
    extension('2.5.29.35', false, sequence(implicit(0, authorityKey))),
  ];
  if (use !== 'authority') extensions.push(extension('2.5.29.37', false, sequence(oid(PURPOSES[use]))));
  if (altNames.length > 0) extensions.push(extension('2.5.29.17', false, sequence(...altNames.map(altName))));
  const body = sequence(
    tagged(0, integer([2])),
    integer([...randomBytes(8)]),
    ECDSA_WITH_SHA256,
    nameOf(issuer),
    sequence(time(nowMs - BACKDATED_MS), time(nowMs + LIFETIME_MS[use])),
    nameOf(subject),
    [...publicKey.export({ type: 'spki', format: 'der' })],
    tagged(3, sequence(...extensions)),
  );
  const certificate = sequence(body, ECDSA_WITH_SHA256, bitString([...sign('sha256', Buffer.from(body), signer)]));
  const lines = Buffer.from(certificate).toString('base64').replace(/.{64}/g, '$&\n');
  return `-----BEGIN CERTIFICATE-----\n${lines.trimEnd()}\n-----END CERTIFICATE-----\n`;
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
function keyId(publicKey: KeyObject): Bytes {
  const { x = '', y = '' } = publicKey.export({ format: 'jwk' });
  const point = Buffer.concat([Buffer.from([4]), Buffer.from(x, 'base64url'), Buffer.from(y, 'base64url')]);
  return [...createHash('sha1').update(point).digest()];
}

function keyPem(key: KeyObject): string {
  return key.export({ type: 'pkcs8', format: 'pem' }) as string;
}
