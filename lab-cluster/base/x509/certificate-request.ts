// Reads certificate requests (PKCS#10, RFC 2986): the names, the public key, and whether the signature was made with
// that key.
import { type Bytes, type Element, elementsOf, oidText, TAG } from './der.ts';
import { pemBlocks } from './pem.ts';
import { failureOf, isSignedBy } from './signature.ts';

export interface CertificateRequest {
  readonly commonName: string;
  readonly organizations: readonly string[];
  /** The subject, DER-encoded as in the request. */
  readonly subject: Bytes;
  readonly publicKey: Bytes;
  readonly dnsNames: readonly string[];
  readonly emailAddresses: readonly string[];
  /** The bytes of each address, 4 or 16. */
  readonly ipAddresses: readonly Bytes[];
  readonly uris: readonly string[];
  /** The extension with all alternative names, DER-encoded as in the request. */
  readonly alternativeNames: Bytes | undefined;
  /** Undefined if the signature was made with the request's key. */
  readonly signatureProblem: string | undefined;
}

export type ParsedRequest =
  { readonly ok: true; readonly value: CertificateRequest } | { readonly ok: false; readonly why: string };

const COMMON_NAME = '2.5.4.3';
const ORGANIZATION = '2.5.4.10';
const EXTENSION_REQUEST = '1.2.840.113549.1.9.14';
const ALTERNATIVE_NAMES = '2.5.29.17';
const TRUNCATED = 'asn1: syntax error: data truncated';

/** Models ParseCSR of pkg/apis/certificates. */
export function parseRequest(pem: string): ParsedRequest {
  const [block] = pemBlocks(pem);
  if (block?.type !== 'CERTIFICATE REQUEST') return { ok: false, why: 'PEM block type must be CERTIFICATE REQUEST' };
  const outer = elementsOf(block.bytes);
  if (outer === undefined) return { ok: false, why: TRUNCATED };
  if (outer.length !== 1) return { ok: false, why: 'asn1: syntax error: trailing data' };
  const request = readRequest(outer[0] as Element);
  return request === undefined
    ? { ok: false, why: "asn1: structure error: tags don't match" }
    : { ok: true, value: request };
}

function readRequest(outer: Element): CertificateRequest | undefined {
  const [info, algorithm, signature] = partsOf(outer, TAG.sequence) ?? [];
  const [, subject, publicKey, attributes] = partsOf(info, TAG.sequence) ?? [];
  if (info === undefined || algorithm === undefined || signature?.tag !== TAG.bits) return undefined;
  if (subject?.tag !== TAG.sequence || publicKey?.tag !== TAG.sequence) return undefined;
  const alternativeNames = attributes === undefined ? undefined : alternativesIn(attributes);
  const names = elementsOf(partsOfBytes(alternativeNames)) ?? [];
  const texts = (tag: number): readonly string[] =>
    names.filter((name) => name.tag === tag).map((name) => textOf(name.content));
  return {
    commonName: namesIn(subject, COMMON_NAME).at(-1) ?? '',
    organizations: namesIn(subject, ORGANIZATION),
    subject: subject.whole,
    publicKey: publicKey.whole,
    emailAddresses: texts(0x81),
    dnsNames: texts(0x82),
    uris: texts(0x86),
    ipAddresses: names.filter((name) => name.tag === 0x87).map((name) => name.content),
    alternativeNames,
    signatureProblem: signatureProblemOf(info.whole, algorithm, signature, publicKey),
  };
}

function partsOf(element: Element | undefined, tag: number): readonly Element[] | undefined {
  return element?.tag === tag ? elementsOf(element.content) : undefined;
}

/** The content of a DER-encoded sequence. */
function partsOfBytes(bytes: Bytes | undefined): Bytes {
  return bytes === undefined ? [] : (elementsOf(bytes)?.[0]?.content ?? []);
}

/** Finds names in a subject. A subject is a list of sets, and each set has attributes with an identifier and a text. */
function namesIn(subject: Element, wanted: string): readonly string[] {
  const names: string[] = [];
  for (const set of elementsOf(subject.content) ?? []) {
    for (const attribute of elementsOf(set.content) ?? []) {
      const [id, value] = elementsOf(attribute.content) ?? [];
      if (id !== undefined && value !== undefined && oidText(id.content) === wanted) names.push(textOf(value.content));
    }
  }
  return names;
}

/** Finds the requested alternative names. Other attributes are ignored. */
function alternativesIn(attributes: Element): Bytes | undefined {
  for (const attribute of elementsOf(attributes.content) ?? []) {
    const [id, values] = elementsOf(attribute.content) ?? [];
    if (id === undefined || values === undefined || oidText(id.content) !== EXTENSION_REQUEST) continue;
    for (const extension of elementsOf(partsOfBytes(values.content)) ?? []) {
      const parts = elementsOf(extension.content) ?? [];
      const [name] = parts;
      if (name !== undefined && oidText(name.content) === ALTERNATIVE_NAMES) return parts.at(-1)?.content;
    }
  }
  return undefined;
}

function textOf(bytes: Bytes): string {
  const escaped = bytes.map((byte) => `%${byte.toString(16).padStart(2, '0')}`).join('');
  try {
    return decodeURIComponent(escaped);
  } catch {
    return bytes.map((byte) => String.fromCharCode(byte)).join('');
  }
}

/** Simplified: signatures that `isSignedBy` cannot verify are accepted. */
function signatureProblemOf(body: Bytes, method: Element, signature: Element, publicKey: Element): string | undefined {
  const [id] = elementsOf(method.content) ?? [];
  if (id === undefined || (elementsOf(publicKey.content) ?? []).length < 2) return 'x509: malformed public key';
  const algorithm = oidText(id.content);
  if (isSignedBy({ body, algorithm, signature: signature.content.slice(1) }, publicKey.whole) !== false)
    return undefined;
  return failureOf(algorithm);
}
