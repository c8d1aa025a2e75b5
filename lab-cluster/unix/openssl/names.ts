// Distinguished names: reads them from `-subj`, encodes them, and prints them.
import type { Task } from '../../base/sim/sim.ts';
import { fromByteArray } from '../../base/text/byte-text.ts';
import { utf8Bytes } from '../../base/text/utf8.ts';
import { type Bytes as Der, latin, oid, oidText, sequence, TAG, write } from '../../base/x509/der.ts';
import { partsOf } from '../../base/x509/private-key.ts';
import type { Bytes } from '../program.ts';
import { type Call, fail, notSimulated } from './command.ts';

interface AttributeType {
  readonly short: string;
  readonly long: string;
  readonly id: string;
  readonly maxLength?: number;
  /** The ASN.1 type of its text, if that is not UTF-8. */
  readonly tag?: number;
}

const PRINTABLE = 0x13;
const IA5 = 0x16;

const TYPES: readonly AttributeType[] = [
  { short: 'CN', long: 'commonName', id: '2.5.4.3', maxLength: 64 },
  { short: 'O', long: 'organizationName', id: '2.5.4.10', maxLength: 64 },
  { short: 'OU', long: 'organizationalUnitName', id: '2.5.4.11', maxLength: 64 },
  { short: 'C', long: 'countryName', id: '2.5.4.6', maxLength: 2, tag: PRINTABLE },
  { short: 'ST', long: 'stateOrProvinceName', id: '2.5.4.8' },
  { short: 'L', long: 'localityName', id: '2.5.4.7' },
  { short: 'street', long: 'streetAddress', id: '2.5.4.9' },
  { short: 'postalCode', long: 'postalCode', id: '2.5.4.17' },
  { short: 'serialNumber', long: 'serialNumber', id: '2.5.4.5', tag: PRINTABLE },
  { short: 'SN', long: 'surname', id: '2.5.4.4' },
  { short: 'GN', long: 'givenName', id: '2.5.4.42' },
  { short: 'title', long: 'title', id: '2.5.4.12' },
  { short: 'emailAddress', long: 'emailAddress', id: '1.2.840.113549.1.9.1', tag: IA5 },
  { short: 'DC', long: 'domainComponent', id: '0.9.2342.19200300.100.1.25', tag: IA5 },
  { short: 'UID', long: 'userId', id: '0.9.2342.19200300.100.1.1' },
];

export function isAttributeName(name: Bytes): boolean {
  return TYPES.some(({ short, long }) => name === short || name === long);
}

/** Reads `/CN=ann/O=dev`. */
export function* parseSubject(call: Call, text: Bytes): Task<Der> {
  const format =
    'subject name is expected to be in the format /type0=value0/type1=value1/type2=... where characters may be escaped by \\.';
  if (!text.startsWith('/')) fail(`${call.name}: ${format} This name is not in that format: '${text}'`);
  const sets: Der[][] = [];
  for (const [, separator, name = '', sign, escaped = ''] of text.matchAll(
    /([/+])(?=[^])([^=]*)(=?)((?:\\[^]|[^/+\\])*)/gy,
  )) {
    if (sign === '') fail(`${call.name}: Missing '=' after RDN type string '${name}' in subject name string`);
    const value = escaped.replace(/\\([^])/g, '$1');
    const warn = (warning: Bytes): Task<void> => call.process.complain(`${call.name} warning: ${warning}\n`);
    if (!isAttributeName(name)) yield* warn(`Skipping unknown subject name attribute "${name}"`);
    else if (value === '') yield* warn(`No value provided for subject name attribute "${name}", skipped`);
    else {
      const attribute =
        attributeOf(call, name, value) ?? fail(`${call.name}: Error adding subject name attribute "/${name}=${value}"`);
      if (separator === '+' && sets.length > 0) sets.at(-1)?.push(attribute);
      else sets.push([attribute]);
    }
  }
  return nameOf(sets);
}

/** Undefined if the value is too long or too short. Without `-utf8`, openssl takes each byte for a character. */
export function attributeOf(call: Call, name: Bytes, value: Bytes): Der | undefined {
  const type = TYPES.find(({ short, long }) => name === short || name === long);
  if (type === undefined || value.length > (type.maxLength ?? 128) || (type.short === 'C' && value.length < 2))
    return undefined;
  return sequence(oid(type.id), write(type.tag ?? TAG.utf8, call.has('utf8') ? latin(value) : utf8Bytes(value)));
}

export function nameOf(sets: readonly (readonly Der[])[]): Der {
  const inOrder = (set: readonly Der[]): readonly Der[] =>
    set.toSorted((one, other) => (fromByteArray(one) < fromByteArray(other) ? -1 : 1));
  return sequence(...sets.map((set) => write(TAG.set, ...inOrder(set))));
}

/** `format`: the value of `-nameopt`. */
export function printName(name: Der, format = 'oneline'): Bytes {
  const isReversed = format.toUpperCase() === 'RFC2253';
  if (!isReversed && format !== 'oneline') notSimulated('other name formats than oneline and RFC2253');
  const sets = partsOf(name).map(({ whole }) =>
    partsOf(whole).map((attribute) => {
      const [id, content] = partsOf(attribute.whole).map((part) => part.content);
      const type = TYPES.find((each) => each.id === oidText(id ?? []))?.short ?? oidText(id ?? []);
      const value = fromByteArray(content ?? [])
        .replace(isReversed ? /["\\,+<>;]/g : /["\\]/g, '\\$&')
        .replace(/[^ -~]/g, (byte) => `\\${byte.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')}`);
      return isReversed ? `${type}=${value}` : `${type} = ${/[,+<>;]|^[ #]| $/.test(value) ? `"${value}"` : value}`;
    }),
  );
  return isReversed
    ? sets
        .map((set) => set.toReversed().join('+'))
        .toReversed()
        .join(',')
    : sets.map((set) => set.join(' + ')).join(', ');
}
