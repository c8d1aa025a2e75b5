// Reads what an X.509 certificate says: its owner, its issuer, its dates and the names of servers. It checks no
// signature.
import { latinOfBase64 } from '../../base/text/base64.ts';
import { fromByteArray } from '../../base/text/byte-text.ts';
import { elementsOf, latin } from '../../base/x509/der.ts';
import type { Bytes } from '../open-file.ts';

export interface Certificate {
  /** `O=Acme Co; CN=shop.example` */
  readonly subject: string;
  readonly issuer: string;
  /** `Dec 24 05:00:00 2026 GMT` */
  readonly start: string;
  readonly expire: string;
  /** The host names and addresses in subjectAltName. */
  readonly names: readonly string[];
  /** The issuers of the further certificates that the server sends with it. */
  readonly chainIssuers?: readonly string[];
  /** The whole chain in PEM, if the server has read it from a file. The API server verifies it. */
  readonly chain?: string;
  /** The certificates from which it was read, for clients that print them. */
  readonly pem?: string;
  /** All clients know its issuer, as those of public sites. */
  readonly isPublic?: boolean;
  /** Only a server that asks for a client's certificate has this. `standIns`: texts that count as its authority. */
  readonly mutual?: { readonly pem: string; readonly authority: string; readonly standIns: readonly string[] };
}

/** A handshake must fit into one record. */
const MAX_PEM_BYTES = 16_384;

/** The first certificate of a PEM text. Undefined if there is none. */
export function readCertificate(pem: Bytes): Certificate | undefined {
  const blocks = pem.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? [];
  const [first, ...further] = blocks.map(readBlock);
  const chainIssuers = further.flatMap((each) => each?.issuer ?? []);
  const whole = `${blocks.join('\n')}\n`;
  return (
    first && {
      ...first,
      ...(chainIssuers.length > 0 && { chainIssuers }),
      ...(whole.length <= MAX_PEM_BYTES && { pem: whole }),
    }
  );
}

function readBlock(pem: Bytes): Certificate | undefined {
  const [, base64] = /-----BEGIN CERTIFICATE-----([^-]+)-----END CERTIFICATE-----/.exec(pem) ?? [];
  const [whole] = base64 === undefined ? [] : partsOf(latinOfBase64(base64));
  const [body] = partsOf(whole?.content ?? '');
  // The version comes first, and has a default.
  const parts = partsOf(body?.content ?? '').filter(({ tag }) => tag !== 0xa0);
  const [, , issuer, validity, subject] = parts;
  const [start, expire] = partsOf(validity?.content ?? '');
  if (issuer === undefined || subject === undefined || start === undefined || expire === undefined) return undefined;
  const extensions = parts.find(({ tag }) => tag === 0xa3)?.content ?? '';
  return {
    subject: printName(subject.content),
    issuer: printName(issuer.content),
    start: printTime(start.content),
    expire: printTime(expire.content),
    names: serverNames(extensions),
  };
}

/** Whether the certificate is for the host. `*` stands for the first label. */
export function isCertificateFor({ names }: Certificate, host: string): boolean {
  const wildcard = host.replace(/^[^.]+/, '*');
  return names.some((name) => name.toLowerCase() === host || name.toLowerCase() === wildcard);
}

interface Part {
  readonly tag: number;
  readonly content: Bytes;
}

/** The parts of a DER value, one after another. A damaged value has none. */
function partsOf(bytes: Bytes): readonly Part[] {
  return (elementsOf(latin(bytes)) ?? []).map(({ tag, content }) => ({ tag, content: fromByteArray(content) }));
}

/** Names of attributes, by the end of their object identifier 2.5.4.x. */
const ATTRIBUTES: Readonly<Record<string, string>> = {
  '\x55\x04\x03': 'CN',
  '\x55\x04\x06': 'C',
  '\x55\x04\x07': 'L',
  '\x55\x04\x08': 'ST',
  '\x55\x04\x0a': 'O',
  '\x55\x04\x0b': 'OU',
};

function printName(bytes: Bytes): string {
  const attributes = partsOf(bytes).flatMap((set) => partsOf(set.content).map((pair) => partsOf(pair.content)));
  return attributes
    .map(([type, value]) => `${ATTRIBUTES[type?.content ?? ''] ?? 'UNDEF'}=${value?.content ?? ''}`)
    .join('; ');
}

const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];

/** A date as certificates are printed, from seconds since 1970. */
export function certificateDate(seconds: number): string {
  return printTime(new Date(seconds * 1000).toISOString().replace(/\.\d+/, '').replace(/[-:T]/g, ''));
}

/** `261224050000Z`, or with four digits for the year. */
function printTime(text: Bytes): string {
  const [, year = '', month = '', day = '', hour, minute, second] =
    /^(\d{2}|\d{4})(\d\d)(\d\d)(\d\d)(\d\d)(\d\d)Z$/.exec(text) ?? [];
  const century = year.length === 4 ? '' : Number(year) < 50 ? '20' : '19';
  return `${MONTHS[Number(month) - 1]} ${String(Number(day)).padStart(2)} ${hour}:${minute}:${second} ${century}${year} GMT`;
}

const ALT_NAMES = '\x55\x1d\x11';
const DNS_NAME = 0x82;
const IP_ADDRESS = 0x87;

function serverNames(extensions: Bytes): readonly string[] {
  const all = partsOf(partsOf(extensions)[0]?.content ?? '').map((extension) => partsOf(extension.content));
  const value = all.find(([type]) => type?.content === ALT_NAMES)?.at(-1)?.content ?? '';
  return partsOf(partsOf(value)[0]?.content ?? '').flatMap(({ tag, content }) => {
    if (tag === DNS_NAME) return [content];
    return tag === IP_ADDRESS && content.length === 4 ? [latin(content).join('.')] : [];
  });
}
