// Reads X.509 certificates (RFC 5280) into their parts. It checks no signature.
import { fromByteArray } from '../text/byte-text.ts';
import { type Bytes, type Element, elementsOf, oidText, TAG } from './der.ts';
import { pemBlocks } from './pem.ts';
import { partsOf } from './private-key.ts';

/** A certificate or a certificate request, with its signature. */
export interface Signed {
  /** The bytes that the signature covers. */
  readonly body: Bytes;
  readonly algorithm: string;
  readonly signature: Bytes;
}

/** Names and keys are DER-encoded. */
export interface Certificate extends Signed {
  readonly der: Bytes;
  readonly version: number;
  readonly serial: Bytes;
  readonly issuer: Bytes;
  readonly subject: Bytes;
  readonly notBeforeMs: number;
  readonly notAfterMs: number;
  readonly publicKey: Bytes;
  readonly extensions: readonly Extension[];
}

export interface Extension {
  readonly id: string;
  readonly isCritical: boolean;
  readonly value: Bytes;
}

export const EXTENSION = {
  subjectKeyId: '2.5.29.14',
  keyUsage: '2.5.29.15',
  alternativeNames: '2.5.29.17',
  basicConstraints: '2.5.29.19',
  authorityKeyId: '2.5.29.35',
  extendedKeyUsage: '2.5.29.37',
} as const;

/** The tags of the alternative names. */
export const NAME_TAG = { email: 0x81, dns: 0x82, uri: 0x86, ip: 0x87 } as const;

const BOOLEAN_TAG = 1;

/** The certificates of a PEM text, without the damaged ones. */
export function certificatesIn(pem: string): readonly Certificate[] {
  return pemBlocks(pem).flatMap(({ type, bytes }) => (type === 'CERTIFICATE' ? (parseCertificate(bytes) ?? []) : []));
}

export function parseCertificate(der: Bytes): Certificate | undefined {
  const signed = parseSigned(der);
  const parts = partsOf(signed?.body ?? []);
  const hasVersion = parts[0]?.tag === 0xa0;
  const [serial, , issuer, validity, subject, publicKey] = parts.slice(hasVersion ? 1 : 0);
  const [notBeforeMs = Number.NaN, notAfterMs = Number.NaN] = (elementsOf(validity?.content ?? []) ?? []).map(dateMsOf);
  if (!signed || !serial || !issuer || !subject || !publicKey || Number.isNaN(notBeforeMs + notAfterMs))
    return undefined;
  return {
    ...signed,
    der,
    version: hasVersion ? (parts[0]?.content[2] ?? 0) + 1 : 1,
    serial: serial.content,
    issuer: issuer.whole,
    subject: subject.whole,
    notBeforeMs,
    notAfterMs,
    publicKey: publicKey.whole,
    extensions: parseExtensions(parts.find(({ tag }) => tag === 0xa3)?.content ?? []),
  };
}

export function parseSigned(der: Bytes): Signed | undefined {
  const [body, method, signature] = partsOf(der);
  const [id] = partsOf(method?.whole ?? []);
  if (body === undefined || id === undefined || signature?.tag !== TAG.bits) return undefined;
  return { body: body.whole, algorithm: oidText(id.content), signature: signature.content.slice(1) };
}

export function parseExtensions(list: Bytes): readonly Extension[] {
  return partsOf(list).map(({ whole }) => {
    const parts = partsOf(whole);
    return { id: oidText(parts[0]?.content ?? []), isCritical: isTrue(parts[1]), value: parts.at(-1)?.content ?? [] };
  });
}

export function extensionOf(
  { extensions }: Pick<Certificate, 'extensions'>,
  name: keyof typeof EXTENSION,
): Bytes | undefined {
  return extensions.find(({ id }) => id === EXTENSION[name])?.value;
}

export function isAuthority(certificate: Certificate): boolean {
  return isTrue(partsOf(extensionOf(certificate, 'basicConstraints') ?? [])[0]);
}

/** The attributes of a subject or an issuer, in order. A value has one character for each byte of its UTF-8. */
export function attributesOf(name: Bytes): readonly { readonly id: string; readonly value: string }[] {
  return partsOf(name)
    .flatMap(({ whole }) => partsOf(whole))
    .map(({ whole }) => {
      const [id, value] = partsOf(whole);
      return { id: oidText(id?.content ?? []), value: fromByteArray(value?.content ?? []) };
    });
}

/** RFC 3339, in whole seconds. */
export function secondText(dateMs: number): string {
  return `${new Date(dateMs).toISOString().slice(0, 19)}Z`;
}

export function isSameBytes(one: Bytes, other: Bytes): boolean {
  return one.length === other.length && one.every((byte, index) => byte === other[index]);
}

function isTrue(element: Element | undefined): boolean {
  return element?.tag === BOOLEAN_TAG && element.content[0] !== 0;
}

function dateMsOf({ content }: Element): number {
  const text = fromByteArray(content.slice(0, 15));
  const full = text.length === 13 ? `${Number(text.slice(0, 2)) < 50 ? 20 : 19}${text}` : text;
  const [year = Number.NaN, month = 1, ...rest] = (/^(\d{4})(\d\d)(\d\d)(\d\d)(\d\d)(\d\d)Z$/.exec(full) ?? [])
    .slice(1)
    .map(Number);
  return Date.UTC(year, month - 1, ...rest);
}
