// The cluster's certificate authority, which signs CertificateSigningRequests. Its P-256 key depends only on the
// cluster's secret, or on its seed if it has none. So its certificate is known before the cluster starts. Models
// pkg/controller/certificates/authority.
import { sha256Of } from '../text/digest.ts';
import { bytesOf } from './big-bytes.ts';
import type { CertificateRequest } from './certificate-request.ts';
import {
  bitString,
  type Bytes,
  integer,
  latin,
  octets,
  oid,
  sequence,
  tagged,
  TAG,
  time,
  trueValue,
  write,
} from './der.ts';
import { pointBytes, privateKeyFrom, publicKeyOf } from './p256.ts';
import { pemOf } from './pem.ts';
import { ellipticKey, ellipticKeyInfo, type PrivateKey } from './private-key.ts';

export interface Authority {
  readonly key: bigint;
  /** PEM. */
  readonly certificate: string;
  readonly keyId: Bytes;
}

export interface SigningOptions {
  readonly request: CertificateRequest;
  readonly usages: readonly string[];
  readonly notBeforeMs: number;
  readonly notAfterMs: number;
}

/**
 * The name that kubeadm uses. The authority that signs the API server's certificate has the same name but another key.
 */
const NAME = 'kubernetes';
/** Start of the certificate's validity. It is early enough for every start date that a cluster's calendar can have. */
const BEGIN_MS = Date.UTC(2020, 0, 1);
const END_MS = Date.UTC(2049, 11, 31);
const CERT_AND_CRL_SIGN = 0x06;
const SIGNATURE_ENCIPHERMENT = 0xa0;

/** Several components of a cluster need its authority, and computing it takes 10 ms. */
let newest: { readonly seed: number | string; readonly authority: Authority } | undefined;

export function createAuthority(seed: number | string): Authority {
  if (newest?.seed !== seed) newest = { seed, authority: computeAuthority(seed) };
  return newest.authority;
}

function computeAuthority(seed: number | string): Authority {
  const key = privateKeyFrom(`kubernetes-lab-signer/${seed}`);
  const point = publicKeyOf(key);
  const keyId = keyIdOf(pointBytes(point));
  const extensions = [
    extension('2.5.29.15', true, bitString([SIGNATURE_ENCIPHERMENT | CERT_AND_CRL_SIGN], 1)),
    extension('2.5.29.19', true, sequence(trueValue())),
    extension('2.5.29.14', false, octets(keyId)),
  ];
  const subject = nameOf(NAME);
  const certificate = signedCertificate(ellipticKey(key), {
    serial: keyId.slice(0, 8),
    issuer: subject,
    subject,
    publicKey: ellipticKeyInfo(point),
    from: BEGIN_MS,
    to: END_MS,
    extensions,
  });
  return { key, certificate, keyId };
}

/**
 * Returns the signed certificate as PEM. The authority alone decides some extensions and ignores the request's, for
 * example whether the certificate may sign others.
 */
export function signRequest(authority: Authority, options: SigningOptions): string {
  const { request, usages, notBeforeMs, notAfterMs } = options;
  const extensions = [
    ...usageExtensions(usages),
    extension('2.5.29.19', true, sequence()),
    extension('2.5.29.35', false, sequence(write(0x80, authority.keyId))),
    ...(request.alternativeNames === undefined ? [] : [extension('2.5.29.17', false, request.alternativeNames)]),
  ];
  const { subject, publicKey } = request;
  const times = { from: notBeforeMs, to: Math.min(notAfterMs, END_MS) };
  const serial = serialOf(request, notBeforeMs);
  return signedCertificate(ellipticKey(authority.key), {
    serial,
    issuer: nameOf(NAME),
    subject,
    publicKey,
    ...times,
    extensions,
  });
}

/**
 * Upstream uses a random serial number. Here it is derived from the signed data and the time, so that runs are
 * reproducible.
 */
export function serialOf(
  { subject, publicKey }: Pick<CertificateRequest, 'subject' | 'publicKey'>,
  notBeforeMs: number,
): Bytes {
  const serial = [...sha256Of([...subject, ...publicKey, ...bytesOf(BigInt(notBeforeMs), 8)])].slice(0, 16);
  serial[0] = (serial[0] as number) & 0x7f;
  return serial;
}

export function usageExtensions(usages: readonly string[]): readonly Bytes[] {
  const { bits, purposes } = usesOf(usages);
  return [
    ...(bits === undefined ? [] : [extension('2.5.29.15', true, bits)]),
    ...(purposes.length === 0 ? [] : [extension('2.5.29.37', false, sequence(...purposes.map(oid)))]),
  ];
}

interface CertificateParts {
  readonly serial: Bytes;
  readonly issuer: Bytes;
  readonly subject: Bytes;
  readonly publicKey: Bytes;
  readonly from: number;
  readonly to: number;
  readonly extensions: readonly Bytes[];
}

export function signedCertificate(
  key: PrivateKey,
  { serial, issuer, subject, publicKey, from, to, extensions }: CertificateParts,
): string {
  const body = sequence(
    // Without extensions, a certificate has version 1.
    extensions.length === 0 ? [] : tagged(0, integer([2])),
    integer(serial),
    key.algorithm,
    issuer,
    sequence(time(from), time(to)),
    subject,
    publicKey,
    extensions.length === 0 ? [] : tagged(3, sequence(...extensions)),
  );
  return pemOf('CERTIFICATE', sequence(body, key.algorithm, bitString(key.sign(body))));
}

export function extension(id: string, critical: boolean, value: Bytes): Bytes {
  return critical ? sequence(oid(id), trueValue(), octets(value)) : sequence(oid(id), octets(value));
}

function nameOf(commonName: string): Bytes {
  return sequence(write(TAG.set, sequence(oid('2.5.4.3'), write(TAG.utf8, latin(commonName)))));
}

/** RFC 7093: the first 160 bits of the hash of the public key. */
export function keyIdOf(point: Bytes): Bytes {
  return [...sha256Of(point)].slice(0, 20);
}

/**
 * The bit number in KeyUsage, or the identifier of the extended key usage. Models pkg/controller/certificates/authority
 * keyUsagesFromStrings.
 */
const USES: Readonly<Record<string, number | string>> = {
  signing: 0,
  'digital signature': 0,
  'content commitment': 1,
  'key encipherment': 2,
  'data encipherment': 3,
  'key agreement': 4,
  'cert sign': 5,
  'crl sign': 6,
  'encipher only': 7,
  'decipher only': 8,
  any: '2.5.29.37.0',
  'server auth': '1.3.6.1.5.5.7.3.1',
  'client auth': '1.3.6.1.5.5.7.3.2',
  'code signing': '1.3.6.1.5.5.7.3.3',
  'email protection': '1.3.6.1.5.5.7.3.4',
  's/mime': '1.3.6.1.5.5.7.3.4',
  'ipsec end system': '1.3.6.1.5.5.7.3.5',
  'ipsec tunnel': '1.3.6.1.5.5.7.3.6',
  'ipsec user': '1.3.6.1.5.5.7.3.7',
  timestamping: '1.3.6.1.5.5.7.3.8',
  'ocsp signing': '1.3.6.1.5.5.7.3.9',
  'microsoft sgc': '1.3.6.1.4.1.311.10.3.3',
  'netscape sgc': '2.16.840.1.113730.4.1',
};

function usesOf(usages: readonly string[]): { readonly bits: Bytes | undefined; readonly purposes: readonly string[] } {
  const places = new Set<number>();
  const purposes = new Set<string>();
  for (const usage of usages) {
    const use = USES[usage];
    if (typeof use === 'number') places.add(use);
    else if (use !== undefined) purposes.add(use);
  }
  if (places.size === 0) return { bits: undefined, purposes: [...purposes] };
  const last = Math.max(...places);
  const bytes = new Array<number>(Math.floor(last / 8) + 1).fill(0);
  for (const place of places)
    bytes[Math.floor(place / 8)] = (bytes[Math.floor(place / 8)] as number) | (0x80 >> (place % 8));
  return { bits: bitString(bytes, 7 - (last % 8)), purposes: [...purposes] };
}
