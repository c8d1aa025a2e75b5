// How sort compares two keys.
import type { Bytes } from '../../../program.ts';
import { leadingNumber } from '../../../text/numbers.ts';

type Compare = (a: Bytes, b: Bytes) => number;

const months = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'];
const units = ['', 'K', 'M', 'G', 'T', 'P', 'E', 'Z', 'Y'];

export function compareWith(flags: ReadonlySet<string>): Compare {
  const compare = comparator(flags);
  return flags.has('r') ? (a, b) => -compare(a, b) : compare;
}

function comparator(flags: ReadonlySet<string>): Compare {
  if (flags.has('g')) return byNumber((text) => leadingNumber(text) ?? -Infinity);
  if (flags.has('M')) return byNumber((text) => months.indexOf(text.trimStart().slice(0, 3).toLowerCase()));
  if (flags.has('V')) return compareVersions;
  if (flags.has('h')) return byNumber(humanNumber);
  if (flags.has('n')) return byNumber((text) => leadingNumber(text) ?? 0);
  return (a, b) => (a < b ? -1 : a > b ? 1 : 0);
}

function byNumber(read: (text: Bytes) => number): Compare {
  const known = new Map<Bytes, number>();
  const cached = (text: Bytes): number => {
    let value = known.get(text);
    if (value === undefined) known.set(text, (value = read(text)));
    return value;
  };
  return (a, b) => {
    const [left, right] = [cached(a), cached(b)];
    return left < right ? -1 : left > right ? 1 : 0;
  };
}

/** `2K` is more than 999, and less than `1M`. */
function humanNumber(text: Bytes): number {
  const [, digits = '0', unit = ''] = /^\s*(-?\d*\.?\d*)([KMGTPEZY]?)/i.exec(text) ?? [];
  return (Number(digits) || 0) * 1000 ** Math.max(0, units.indexOf(unit.toUpperCase()));
}

/** Numbers in names count as numbers. With leading zeros, they count as fractions, as strverscmp has it. */
function compareVersions(a: Bytes, b: Bytes): number {
  let at = 0;
  while (at < a.length && a[at] === b[at]) at += 1;
  if (at === a.length && at === b.length) return 0;
  const digitsBefore = /\d*$/.exec(a.slice(0, at))?.[0] ?? '';
  const [left, right] = [a, b].map((text) => /^\d*/.exec(text.slice(at))?.[0] ?? '');
  const isNumber = digitsBefore !== '' || (left !== '' && right !== '');
  const isFraction = (digitsBefore + (left ?? '')).startsWith('0') || (digitsBefore + (right ?? '')).startsWith('0');
  if (isNumber && !isFraction && left !== undefined && right !== undefined && left.length !== right.length)
    return left.length - right.length;
  if (isFraction && digitsBefore === '0'.repeat(digitsBefore.length) && digitsBefore !== '') {
    // A number that goes on after only zeros is smaller than one that ends there.
    if (left === '' && right !== '') return 1;
    if (right === '' && left !== '') return -1;
  }
  return (a.charCodeAt(at) || 0) - (b.charCodeAt(at) || 0);
}
