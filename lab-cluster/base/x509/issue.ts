// Creates certificate requests, and issues certificates with any key and authority that is given as PEM.
import { utf8Bytes } from '../text/utf8.ts';
import { extension, keyIdOf, serialOf, signedCertificate, usageExtensions } from './authority.ts';
import { certificatesIn, extensionOf, isAuthority, secondText } from './certificate.ts';
import { parseRequest } from './certificate-request.ts';
import {
  bitString,
  type Bytes,
  elementsOf,
  integer,
  octets,
  oid,
  sequence,
  TAG,
  tagged,
  trueValue,
  write,
} from './der.ts';
import { pemOf } from './pem.ts';
import { type PrivateKey, readPrivateKey } from './private-key.ts';

export interface Names {
  readonly commonName: string;
  /** By the field names in `SUBJECT_FIELDS`. */
  readonly subject: Readonly<Record<string, readonly string[]>>;
  readonly dnsNames: readonly string[];
  readonly ipAddresses: readonly Bytes[];
  readonly uris: readonly string[];
  readonly emailAddresses: readonly string[];
}

export interface IssueOptions extends Profile {
  readonly request: string;
  readonly issuerKey: string;
  /** Empty for a self-signed certificate. */
  readonly issuerCertificate: string;
}

interface Holder {
  readonly subject: Bytes;
  readonly publicKey: Bytes;
  readonly alternativeNames?: Bytes | undefined;
}

interface Profile {
  readonly isCA: boolean;
  readonly usages: readonly string[];
  readonly notBeforeMs: number;
  readonly notAfterMs: number;
}

/** One of the two is empty. */
export interface Issued {
  readonly pem: string;
  readonly error: string;
}

interface CertificateFacts {
  readonly subject: Bytes;
  readonly keyId: Bytes | undefined;
  /** RFC 3339. */
  readonly notBefore: string;
  readonly notAfter: string;
  readonly isCA: boolean;
}

const SUBJECT_FIELDS = {
  countries: 6,
  provinces: 8,
  localities: 7,
  streetAddresses: 9,
  postalCodes: 17,
  organizations: 10,
  organizationalUnits: 11,
};
const COMMON_NAME = 3;
const PRINTABLE_TAG = 0x13;
const BAD_KEY: Issued = { pem: '', error: 'the private key must be an RSA key, or an ECDSA key of the curve P-256' };

export function subjectOf(names: Pick<Names, 'commonName' | 'subject'>): Bytes {
  const attribute = (id: number, text: string): Bytes =>
    write(
      TAG.set,
      sequence(oid(`2.5.4.${id}`), write(/^[A-Za-z0-9 .-]*$/.test(text) ? PRINTABLE_TAG : TAG.utf8, utf8Bytes(text))),
    );
  return sequence(
    ...Object.entries(SUBJECT_FIELDS).flatMap(([field, id]) =>
      (names.subject[field] ?? []).map((text) => attribute(id, text)),
    ),
    names.commonName === '' ? [] : attribute(COMMON_NAME, names.commonName),
  );
}

export function createRequest(keyPem: string, names: Names): Issued {
  const key = readPrivateKey(keyPem);
  if (key === undefined) return BAD_KEY;
  const subject = subjectOf(names);
  const alternatives = [
    ...names.dnsNames.map((text) => write(0x82, utf8Bytes(text))),
    ...names.emailAddresses.map((text) => write(0x81, utf8Bytes(text))),
    ...names.ipAddresses.map((bytes) => write(0x87, bytes)),
    ...names.uris.map((text) => write(0x86, utf8Bytes(text))),
  ];
  const requested = sequence(
    oid('1.2.840.113549.1.9.14'),
    write(TAG.set, sequence(extension('2.5.29.17', false, sequence(...alternatives)))),
  );
  const body = sequence(
    integer([0]),
    subject,
    key.publicKeyInfo(),
    tagged(0, alternatives.length === 0 ? [] : requested),
  );
  return { pem: pemOf('CERTIFICATE REQUEST', sequence(body, key.algorithm, bitString(key.sign(body)))), error: '' };
}

export function issueCertificate(options: IssueOptions): Issued {
  const key = readPrivateKey(options.issuerKey);
  const parsed = parseRequest(options.request);
  const issuer = readCertificate(options.issuerCertificate);
  if (key === undefined) return BAD_KEY;
  if (!parsed.ok) return { pem: '', error: parsed.why };
  if (issuer === undefined && options.issuerCertificate !== '')
    return { pem: '', error: 'x509: malformed certificate' };
  const { signatureProblem } = parsed.value;
  if (signatureProblem !== undefined) return { pem: '', error: signatureProblem };
  return { pem: certify(parsed.value, key, issuer, options), error: '' };
}

/**
 * For a holder whose key the caller trusts. `key` is the issuer's. Without an issuer, the certificate is self-signed.
 */
export function certify(
  holder: Holder,
  key: PrivateKey,
  issuer: CertificateFacts | undefined,
  profile: Profile,
): string {
  const { subject, publicKey, alternativeNames } = holder;
  const { isCA, usages, notBeforeMs: from, notAfterMs: to } = profile;
  const extensions = [
    ...usageExtensions(isCA ? [...usages, 'cert sign'] : usages),
    extension('2.5.29.19', true, sequence(isCA ? trueValue() : [])),
    ...(isCA ? [extension('2.5.29.14', false, octets(keyIdOf(publicKey)))] : []),
    ...(issuer?.keyId === undefined ? [] : [extension('2.5.29.35', false, sequence(write(0x80, issuer.keyId)))]),
    // RFC 5280: without a subject, the alternative names are critical.
    ...(alternativeNames === undefined ? [] : [extension('2.5.29.17', subject.length === 2, alternativeNames)]),
  ];
  const serial = serialOf(holder, from);
  return signedCertificate(key, {
    serial,
    issuer: issuer?.subject ?? subject,
    subject,
    publicKey,
    from,
    to,
    extensions,
  });
}

/** Reads the first certificate. Undefined if there is none, or it is damaged. */
export function readCertificate(pem: string): CertificateFacts | undefined {
  const [certificate] = certificatesIn(pem);
  if (certificate === undefined) return undefined;
  const { subject, notBeforeMs, notAfterMs } = certificate;
  const keyId = elementsOf(extensionOf(certificate, 'subjectKeyId') ?? [])?.[0]?.content;
  return {
    subject,
    keyId,
    notBefore: secondText(notBeforeMs),
    notAfter: secondText(notAfterMs),
    isCA: isAuthority(certificate),
  };
}
