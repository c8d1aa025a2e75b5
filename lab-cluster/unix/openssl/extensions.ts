// Makes X.509 extensions from lines of a configuration, such as `subjectAltName = DNS:shop.example`.
import { fromByteArray } from '../../base/text/byte-text.ts';
import { digestOf } from '../../base/text/digest.ts';
import { parseIp } from '../../base/text/ip.ts';
import { bytesOf } from '../../base/x509/big-bytes.ts';
import { EXTENSION, type Extension, NAME_TAG } from '../../base/x509/certificate.ts';
import {
  bitString,
  type Bytes as Der,
  implicit,
  integer,
  latin,
  octets,
  oid,
  sequence,
  trueValue,
  write,
} from '../../base/x509/der.ts';
import type { Bytes } from '../program.ts';
import { fail, notSimulated } from './command.ts';
import type { Configuration, Section } from './configuration.ts';
import { keyBitsOf } from './keys.ts';

export interface ExtensionSources {
  readonly configuration: Configuration;
  readonly publicKey: Der;
  /** The identifier of the signer's key. */
  readonly issuerKeyId: Der;
  /** The message if a line is wrong. */
  readonly failure: Bytes;
}

/** By the number of their bit: the name in a configuration, and the printed one. */
export const KEY_USAGES = [
  ['digitalSignature', 'Digital Signature'],
  ['nonRepudiation', 'Non Repudiation'],
  ['keyEncipherment', 'Key Encipherment'],
  ['dataEncipherment', 'Data Encipherment'],
  ['keyAgreement', 'Key Agreement'],
  ['keyCertSign', 'Certificate Sign'],
  ['cRLSign', 'CRL Sign'],
  ['encipherOnly', 'Encipher Only'],
] as const;

export const PURPOSES = [
  ['serverAuth', 'TLS Web Server Authentication', '1.3.6.1.5.5.7.3.1'],
  ['clientAuth', 'TLS Web Client Authentication', '1.3.6.1.5.5.7.3.2'],
  ['codeSigning', 'Code Signing', '1.3.6.1.5.5.7.3.3'],
  ['emailProtection', 'E-mail Protection', '1.3.6.1.5.5.7.3.4'],
  ['timeStamping', 'Time Stamping', '1.3.6.1.5.5.7.3.8'],
  ['OCSPSigning', 'OCSP Signing', '1.3.6.1.5.5.7.3.9'],
  ['anyExtendedKeyUsage', 'Any Extended Key Usage', '2.5.29.37.0'],
] as const;

export const EXTENSION_IDS: ReadonlyMap<Bytes, string> = new Map([
  ['subjectKeyIdentifier', EXTENSION.subjectKeyId],
  ['keyUsage', EXTENSION.keyUsage],
  ['subjectAltName', EXTENSION.alternativeNames],
  ['basicConstraints', EXTENSION.basicConstraints],
  ['authorityKeyIdentifier', EXTENSION.authorityKeyId],
  ['extendedKeyUsage', EXTENSION.extendedKeyUsage],
]);

const NAME_TAGS: ReadonlyMap<Bytes, number> = new Map(
  Object.entries({ DNS: NAME_TAG.dns, email: NAME_TAG.email, URI: NAME_TAG.uri }),
);

export function extensionsOf(section: Section, sources: ExtensionSources): readonly Extension[] {
  return [...section].flatMap(([name, text]) => {
    const id =
      EXTENSION_IDS.get(name) ??
      notSimulated(`the extension ${name}. It knows: ${[...EXTENSION_IDS.keys()].join(', ')}`);
    const items = text.split(',').map((item) => item.trim());
    const isCritical = items[0] === 'critical';
    if (text === 'none') return [];
    return [{ id, isCritical, value: valueOf(id, items.slice(isCritical ? 1 : 0), sources) ?? fail(sources.failure) }];
  });
}

export function keyIdOf(publicKey: Der): Der {
  return [...digestOf('sha1', fromByteArray(keyBitsOf(publicKey)))];
}

/** Undefined if an item is wrong. */
function valueOf(id: string, items: readonly Bytes[], sources: ExtensionSources): Der | undefined {
  if (id === EXTENSION.subjectKeyId) return items[0] === 'hash' ? octets(keyIdOf(sources.publicKey)) : undefined;
  // Simplified: it names only the key, also with `issuer:always`.
  if (id === EXTENSION.authorityKeyId) return sequence(implicit(0, sources.issuerKeyId));
  if (id === EXTENSION.keyUsage) return keyUsage(items);
  if (id === EXTENSION.basicConstraints) return basicConstraints(items);
  const parts =
    id === EXTENSION.extendedKeyUsage
      ? items.map(purpose)
      : items.flatMap((item) => alternativeNames(item, sources.configuration));
  return parts.length > 0 && parts.every((part) => part !== undefined) ? sequence(parts.flat()) : undefined;
}

function keyUsage(items: readonly Bytes[]): Der | undefined {
  const places = items.map((item) => KEY_USAGES.findIndex(([name]) => name === item));
  if (places.length === 0 || places.includes(-1)) return undefined;
  const byte = places.reduce((bits, place) => bits | (0x80 >> place), 0);
  return bitString([byte], 7 - places.reduce((last, place) => Math.max(last, place)));
}

function basicConstraints(items: readonly Bytes[]): Der | undefined {
  const [, flag, length] = /^CA:\s*(true|false)(?:,pathlen:\s*(\d{1,4}))?$/i.exec(items.join()) ?? [];
  if (flag === undefined) return undefined;
  return sequence(
    flag.toLowerCase() === 'true' ? trueValue() : [],
    length === undefined ? [] : integer(bytesOf(BigInt(length), 2)),
  );
}

function purpose(item: Bytes): Der | undefined {
  const id = PURPOSES.find(([name]) => name === item)?.[2] ?? /^\d(?:\.\d{1,9})+$/.exec(item)?.[0];
  return id === undefined ? undefined : oid(id);
}

/** `DNS:shop.example`, or `@` and a section with lines such as `DNS.1 = shop.example`. */
function alternativeNames(item: Bytes, configuration: Configuration): readonly (Der | undefined)[] {
  const entries = item.startsWith('@')
    ? configuration.get(item.slice(1))
    : [[item.replace(/:.*/, ''), item.replace(/^[^:]*:?\s*/, '')]];
  if (entries === undefined) return [undefined];
  return [...entries].map(([numbered = '', value = '']) => {
    const type = numbered.replace(/\..*/, '');
    const [tag, content] = type === 'IP' ? [NAME_TAG.ip, parseIp(value)?.bytes] : [NAME_TAGS.get(type), latin(value)];
    return tag === undefined || content === undefined || value === '' ? undefined : write(tag, content);
  });
}
