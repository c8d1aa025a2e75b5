// The formats that the API server checks in custom resources. It ignores all others.
// Models kube-openapi/pkg/validation/strfmt, and the list in
// apiextensions-apiserver/pkg/apiserver/validation/formats.go.
import { isBase64Line } from '../../../base/text/base64.ts';
import { parseCidr, parseIp } from '../../../base/text/ip.ts';
import { goRegex } from '../../../base/text/user-pattern.ts';
import { parseGoUrl } from '../../shared/go/parse-url.ts';
import { dns1123Label, dns1123Subdomain } from '../../shared/names/names.ts';
import { utf8Length } from '../../../base/text/utf8.ts';
import type { Release } from '../../shared/releases/release.ts';
import { durationNanos } from './duration-format.ts';

export type Format = (text: string) => boolean;

/** Dashes in the name do not count, so `date-time` is `datetime`. */
export function formatOf(name: string): Format | undefined {
  return FORMATS.get(name.replaceAll('-', ''));
}

export function isNumberFormat(type: string, name: string): boolean {
  return NUMBER_FORMATS.get(name) === type;
}

/** Whether the release applies the format to objects. `type` is empty if the schema has none. */
export function isKnownFormat(type: string, name: string, release: Release): boolean {
  if (type !== '' && type !== 'string' && release.has('CustomNumberFormats')) return isNumberFormat(type, name);
  return formatOf(name) !== undefined && (!name.startsWith('k8s') || release.has('CustomNameFormats'));
}

const NUMBER_FORMATS: ReadonlyMap<string, string> = new Map(
  Object.entries({ int32: 'integer', int64: 'integer', float: 'number', double: 'number' }),
);

const FORMATS: ReadonlyMap<string, Format> = new Map<string, Format>([
  ['bsonobjectid', (text) => /^[0-9a-f]{24}$/i.test(text)],
  ['k8sshortname', (text) => dns1123Label(text).length === 0],
  ['k8slongname', (text) => dns1123Subdomain(text).length === 0],
  ['uri', isRequestUri],
  ['email', isEmail],
  ['hostname', isHostname],
  ['ipv4', (text) => text.includes('.') && parseIp(text) !== undefined],
  ['ipv6', (text) => text.includes(':') && parseIp(text) !== undefined && !/:0\d+\.|\.0\d/.test(text)],
  ['cidr', (text) => parseCidr(text) !== undefined],
  ['mac', isMac],
  ['uuid', (text) => UUID.test(text)],
  ['uuid3', (text) => UUID.exec(text)?.[1] === '3'],
  ['uuid4', (text) => isRandomUuid(text, '4')],
  ['uuid5', (text) => isRandomUuid(text, '5')],
  ['isbn', (text) => isIsbn10(text) || isIsbn13(text)],
  ['isbn10', isIsbn10],
  ['isbn13', isIsbn13],
  ['creditcard', isCreditCard],
  ['ssn', (text) => /^\d{3}[- ]\d{2}[- ]\d{4}$/.test(text)],
  ['hexcolor', (text) => /^#?(?:[0-9a-f]{3}){1,2}$/i.test(text)],
  ['rgbcolor', isRgbColor],
  ['byte', isBase64Line],
  ['password', () => true],
  ['date', isDate],
  ['duration', (text) => durationNanos(text) !== undefined],
  ['datetime', isDateTime],
]);

/** An absolute URL or an absolute path. In a request `#` starts no fragment: it is valid in a path only, like `^`. */
function isRequestUri(text: string): boolean {
  if (text === '*') return true;
  const url = parseGoUrl(text.replaceAll('#', '^').replace(/^\/+/, '/'));
  return typeof url !== 'string' && (url.scheme !== '' || text.startsWith('/'));
}

/** Simplified: Go's mail.ParseAddress also takes groups of one address, and comments in more places. */
function isEmail(text: string): boolean {
  const atom = String.raw`[^\x00-\x20\x7f()<>\[\]:;@\\,".]+`;
  const dotted = String.raw`${atom}(?:\.${atom})*`;
  const quoted = String.raw`"(?:[^"\\\x00-\x08\x0a-\x1f\x7f]|\\[^\x00-\x08\x0a-\x1f\x7f])+"`;
  const address = String.raw`[ \t]*(?:${dotted}|${quoted})@[ \t]*(?:${dotted}|\[[0-9a-fA-F.:]+\])`;
  const name = String.raw`(?:${atom}|\.|${quoted}|""|[ \t])*`;
  const regex = goRegex(String.raw`^(?:${address}|${name}<${address}>)[ \t]*(?:\([^()]*\)[ \t]*)*$`);
  return typeof regex !== 'string' && regex.test(text);
}

function isHostname(text: string): boolean {
  const labels = text.split('.');
  if (utf8Length(text) > 255 || labels.some((label) => utf8Length(label) > 63)) return false;
  // A name without a dot can have a dash only as its second character.
  if (labels.length === 1) return /^[\d\p{S}\p{L}]-?[\d\p{S}\p{L}]*$/u.test(text);
  const last = labels.pop() ?? '';
  return /^\p{L}{2,}$/u.test(last) && labels.every((label) => /^(?!-)[-\d\p{S}\p{L}]+(?<!-)$/u.test(label));
}

function isMac(text: string): boolean {
  const bytes = text.replace(/[-:.]/g, '').length / 2;
  const hasLength = bytes === 6 || bytes === 8 || bytes === 20;
  return hasLength && /^(?:[0-9a-f]{2}([-:])(?:[0-9a-f]{2}\1)+[0-9a-f]{2}|(?:[0-9a-f]{4}\.)+[0-9a-f]{4})$/i.test(text);
}

/** The groups are the version and the variant. */
const UUID = /^[0-9a-f]{8}-?[0-9a-f]{4}-?([0-9a-f])[0-9a-f]{3}-?([0-9a-f])[0-9a-f]{3}-?[0-9a-f]{12}$/i;

function isRandomUuid(text: string, version: string): boolean {
  const [, own, variant = ''] = UUID.exec(text) ?? [];
  return own === version && /[89ab]/i.test(variant);
}

function checksum(digits: string, weigh: (digit: number, at: number) => number): number {
  return Array.from(digits).reduce((sum, digit, at) => sum + weigh(digit === 'X' ? 10 : Number(digit), at), 0);
}

function isIsbn10(text: string): boolean {
  const digits = text.replace(/[-\t\n\f\r ]/g, '');
  return /^\d{9}[\dX]$/.test(digits) && checksum(digits, (digit, at) => digit * (at + 1)) % 11 === 0;
}

function isIsbn13(text: string): boolean {
  const digits = text.replace(/[-\t\n\f\r ]/g, '');
  return /^\d{13}$/.test(digits) && checksum(digits, (digit, at) => (at % 2 === 0 ? digit : digit * 3)) % 10 === 0;
}

const CARD =
  /^(?:4\d{12}(?:\d{3})?|5[1-5]\d{14}|6(?:011|5\d\d)\d{12}|3[47]\d{13}|3(?:0[0-5]|[68]\d)\d{11}|(?:2131|1800|35\d{3})\d{11})$/;

function isCreditCard(text: string): boolean {
  const digits = text.replace(/\D/g, '');
  const luhn = (digit: number, at: number): number =>
    (digits.length - at) % 2 === 1 ? digit : digit * 2 - (digit > 4 ? 9 : 0);
  return CARD.test(digits) && checksum(digits, luhn) % 10 === 0;
}

function isRgbColor(text: string): boolean {
  const parts = /^rgb\((.*)\)$/s.exec(text)?.[1]?.split(',') ?? [];
  return parts.length === 3 && parts.every((part) => /^(?:0|[1-9]\d{0,2})$/.test(part.trim()) && Number(part) <= 255);
}

function isDate(text: string): boolean {
  const [, year = 0, month = 0, day = 0] = /^(\d{4})-(\d\d)-(\d\d)$/.exec(text)?.map(Number) ?? [];
  const isLeap = year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0);
  const days = month === 2 ? (isLeap ? 29 : 28) : [4, 6, 9, 11].includes(month) ? 30 : 31;
  return month >= 1 && month <= 12 && day >= 1 && day <= days;
}

/** Upstream takes any sign before the fraction, and ignores what follows a second `T`. */
function isDateTime(text: string): boolean {
  return (
    /^.{10}t(?:[01]\d|2[0-3]):[0-5]\d:[0-5]\d(?:[^t\n]\d+)?(?:z|[+-]\d\d:\d\d)(?:t|$)/i.test(text) &&
    isDate(text.slice(0, 10))
  );
}
