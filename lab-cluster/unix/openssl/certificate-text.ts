// Prints certificates and certificate requests as `-text` does.
import { fromByteArray } from '../../base/text/byte-text.ts';
import { bigOf } from '../../base/x509/big-bytes.ts';
import { type Certificate, EXTENSION, type Extension, NAME_TAG, type Signed } from '../../base/x509/certificate.ts';
import { type Bytes as Der, type Element, elementsOf, oidText, TAG } from '../../base/x509/der.ts';
import { partsOf } from '../../base/x509/private-key.ts';
import type { Bytes } from '../program.ts';
import { certificateDate } from '../sockets/certificate.ts';
import { KEY_USAGES, PURPOSES } from './extensions.ts';
import { colonHex, hexLines, linesText } from './hex-text.ts';
import { algorithmOf, publicKeyLines, smallNumber } from './keys.ts';
import { printName } from './names.ts';
import type { Request } from './requests.ts';

const NAMES: Readonly<Record<string, string>> = {
  '1.2.840.113549.1.1.1': 'rsaEncryption',
  '1.2.840.113549.1.1.5': 'sha1WithRSAEncryption',
  '1.2.840.113549.1.1.11': 'sha256WithRSAEncryption',
  '1.2.840.113549.1.1.12': 'sha384WithRSAEncryption',
  '1.2.840.113549.1.1.13': 'sha512WithRSAEncryption',
  '1.2.840.10045.2.1': 'id-ecPublicKey',
  '1.2.840.10045.4.3.2': 'ecdsa-with-SHA256',
  '1.2.840.10045.4.3.3': 'ecdsa-with-SHA384',
  '1.3.101.112': 'ED25519',
  [EXTENSION.subjectKeyId]: 'X509v3 Subject Key Identifier',
  [EXTENSION.keyUsage]: 'X509v3 Key Usage',
  [EXTENSION.alternativeNames]: 'X509v3 Subject Alternative Name',
  [EXTENSION.basicConstraints]: 'X509v3 Basic Constraints',
  [EXTENSION.authorityKeyId]: 'X509v3 Authority Key Identifier',
  [EXTENSION.extendedKeyUsage]: 'X509v3 Extended Key Usage',
};

const LABELS: Readonly<Record<number, string>> = {
  [NAME_TAG.dns]: 'DNS',
  [NAME_TAG.email]: 'email',
  [NAME_TAG.uri]: 'URI',
};

export function certificateText(certificate: Certificate, nameFormat: Bytes | undefined): Bytes {
  const { version, serial, extensions } = certificate;
  const digits = serial[0] === 0 ? serial.slice(1) : serial;
  const data = [
    `Version: ${version} (0x${version - 1})`,
    ...(serial.length <= 8 ? [`Serial Number: ${smallNumber(serial)}`] : block('Serial Number:', [colonHex(digits)])),
    `Signature Algorithm: ${nameOf(certificate.algorithm)}`,
    `Issuer: ${printName(certificate.issuer, nameFormat)}`,
    ...block('Validity', [
      `Not Before: ${dateText(certificate.notBeforeMs)}`,
      `Not After : ${dateText(certificate.notAfterMs)}`,
    ]),
    ...subjectLines(certificate, nameFormat),
    ...(extensions.length === 0 ? [] : block('X509v3 extensions:', extensions.flatMap(extensionLines))),
  ];
  return signedText('Certificate:', data, certificate);
}

export function requestText(request: Request, nameFormat: Bytes | undefined): Bytes {
  const { extensions } = request;
  const attributes = [
    ...(extensions.length === 0 ? ['(none)'] : []),
    ...block('Requested Extensions:', extensions.flatMap(extensionLines)),
  ];
  return signedText(
    'Certificate Request:',
    ['Version: 1 (0x0)', ...subjectLines(request, nameFormat), ...block('Attributes:', attributes)],
    request,
  );
}

export function extensionLines({ id, isCritical, value }: Extension): readonly Bytes[] {
  return block(`${nameOf(id)}: ${isCritical ? 'critical' : ''}`, [valueText(id, value)]);
}

export function dateText(dateMs: number): Bytes {
  return certificateDate(dateMs / 1000);
}

function signedText(title: Bytes, data: readonly Bytes[], { algorithm, signature }: Signed): Bytes {
  const end = [`Signature Algorithm: ${nameOf(algorithm)}`, ...block('Signature Value:', hexLines(signature, 18))];
  return linesText(block(title, [...block('Data:', data), ...end]));
}

function subjectLines(
  { subject, publicKey }: Pick<Certificate, 'subject' | 'publicKey'>,
  nameFormat: Bytes | undefined,
): readonly Bytes[] {
  const key = block(`Public Key Algorithm: ${nameOf(algorithmOf(publicKey)[0] ?? '')}`, publicKeyLines(publicKey));
  return [`Subject: ${printName(subject, nameFormat)}`, ...block('Subject Public Key Info:', key)];
}

function valueText(id: string, value: Der): Bytes {
  const content = elementsOf(value)?.[0]?.content ?? [];
  const parts = partsOf(value);
  switch (id) {
    case EXTENSION.subjectKeyId:
      return colonHex(content).toUpperCase();
    case EXTENSION.authorityKeyId:
      return colonHex(parts[0]?.content ?? []).toUpperCase();
    case EXTENSION.keyUsage:
      return KEY_USAGES.flatMap(([, name], place) => (((content[1] ?? 0) & (0x80 >> place)) === 0 ? [] : [name])).join(
        ', ',
      );
    case EXTENSION.extendedKeyUsage:
      return parts
        .map((part) => PURPOSES.find(([, , known]) => known === oidText(part.content))?.[1] ?? oidText(part.content))
        .join(', ');
    case EXTENSION.alternativeNames:
      return parts.map(alternativeName).join(', ');
    case EXTENSION.basicConstraints: {
      const length = parts.find(({ tag }) => tag === TAG.integer);
      return `CA:${parts[0]?.tag === 1 && parts[0].content[0] !== 0 ? 'TRUE' : 'FALSE'}${length ? `, pathlen:${bigOf(length.content)}` : ''}`;
    }
    default:
      return '(kubelab does not print this extension)';
  }
}

function alternativeName({ tag, content }: Element): Bytes {
  if (tag !== NAME_TAG.ip)
    return LABELS[tag] === undefined ? 'othername:<unsupported>' : `${LABELS[tag]}:${fromByteArray(content)}`;
  const groups = Array.from({ length: 8 }, (_, at) =>
    bigOf(content.slice(at * 2, at * 2 + 2))
      .toString(16)
      .toUpperCase(),
  );
  return `IP Address:${content.length === 4 ? content.join('.') : groups.join(':')}`;
}

function nameOf(id: string): Bytes {
  return NAMES[id] ?? id;
}

function block(title: Bytes, lines: readonly Bytes[]): readonly Bytes[] {
  return [title, ...lines.map((line) => `    ${line}`)];
}
