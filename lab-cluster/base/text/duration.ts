// Reads durations such as `1h30m`, in Go's grammar and in the simpler ones of other programs, and prints them as Go
// does.
import { utf8ByteText } from './utf8.ts';

const GO_UNITS: ReadonlyMap<string, bigint> = new Map([
  ['ns', 1n],
  ['us', 1000n],
  ['\u00b5s', 1000n],
  ['\u03bcs', 1000n],
  ['ms', 1_000_000n],
  ['s', 1_000_000_000n],
  ['m', 60_000_000_000n],
  ['h', 3_600_000_000_000n],
]);
/** The size of the most negative duration. The most positive one is a nanosecond shorter. */
const MAX_NANOS = 2n ** 63n;

/** Models time.ParseDuration. Returns nanoseconds, or Go's error text. */
export function parseDuration(text: string): bigint | string {
  const invalid = (): string => `time: invalid duration ${quoted(text)}`;
  const unsigned = text.replace(/^[-+]/, '');
  if (unsigned === '0') return 0n;
  let nanos = 0n;
  for (const { number, unit } of partsOf(unsigned)) {
    const [whole = '', fraction = ''] = number.split('.');
    if (whole + fraction === '' || Number(whole) > MAX_NANOS) return invalid();
    if (unit === '') return `time: missing unit in duration ${quoted(text)}`;
    const size = GO_UNITS.get(unit);
    if (size === undefined) return `time: unknown unit ${quoted(unit)} in duration ${quoted(text)}`;
    nanos += BigInt(whole) * size + fractionOf(fraction, size);
    if (nanos > MAX_NANOS) return invalid();
  }
  if (text.startsWith('-')) return -nanos;
  return nanos === MAX_NANOS ? invalid() : nanos;
}

/** Like `parseDuration`, but returns milliseconds. */
export function parseDurationMs(text: string): number | string {
  const nanos = parseDuration(text);
  return typeof nanos === 'string' ? nanos : Number(nanos) / 1e6;
}

/** Models time.Duration.String, with millisecond precision: `10s`, `1m20s`, `2.345s`, `450ms`. */
export function goDuration(ms: number): string {
  const whole = Math.round(ms);
  if (whole === 0) return '0s';
  if (whole < 0) return `-${goDuration(-whole)}`;
  if (whole < 1000) return `${whole}ms`;
  const hours = Math.floor(whole / UNITS_MS.h);
  const minutes = Math.floor(whole / UNITS_MS.m) % 60;
  const seconds = `${(whole % UNITS_MS.m) / 1000}s`;
  if (hours > 0) return `${hours}h${minutes}m${seconds}`;
  return minutes > 0 ? `${minutes}m${seconds}` : seconds;
}

const UNITS_MS = { ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000, y: 31_536_000_000 } as const;

type Unit = keyof typeof UNITS_MS;

/** The grammar of a program that does not use Go's. */
export interface DurationDialect {
  /** The empty unit allows a number without a unit, which counts in `resultUnit`. */
  readonly units: readonly (Unit | '')[];
  readonly resultUnit: Unit;
  /** Restricts the numbers. Without it, all of `1`, `1.`, `1.5` and `.5` are valid, with any number of digits. */
  readonly number?: RegExp;
  /** `1h30m` has two parts. The default is one. */
  readonly maxParts?: number;
  readonly isSigned?: boolean;
}

/** Undefined if the text is no duration of the dialect. */
export function parseDurationIn(text: string, dialect: DurationDialect): number | undefined {
  const { units, resultUnit, number: allowed = /\d/, maxParts = 1, isSigned = false } = dialect;
  let sum = 0;
  let count = 0;
  for (const part of partsOf(isSigned ? text.replace(/^[-+]/, '') : text)) {
    const unit = units.find((each) => each === part.unit);
    if (unit === undefined || !allowed.test(part.number) || ++count > maxParts) return undefined;
    sum += Number(part.number) * (UNITS_MS[unit || resultUnit] / UNITS_MS[resultUnit]);
  }
  return text.startsWith('-') ? -sum : sum;
}

/** Splits a text into at least one number with its unit. Both may be empty or invalid. */
function* partsOf(text: string): Iterable<{ readonly number: string; readonly unit: string }> {
  const part = /(\d*\.?\d*)([^\d.]*)/y;
  do {
    const [, number = '', unit = ''] = part.exec(text) ?? [];
    yield { number, unit };
  } while (part.lastIndex < text.length);
}

/** Go uses as many digits as fit into 63 bits, and multiplies in floating point. */
function fractionOf(digits: string, unit: bigint): bigint {
  let value = 0n;
  let scale = 1;
  for (const digit of digits) {
    const next = value * 10n + BigInt(digit);
    if (next > MAX_NANOS) break;
    value = next;
    scale *= 10;
  }
  return BigInt(Math.trunc(Number(value) * (Number(unit) / scale)));
}

/** Go's package time has its own quoting, which escapes all bytes outside of ASCII. */
function quoted(text: string): string {
  const escape = (byte: string): string => `\\x${byte.charCodeAt(0).toString(16).padStart(2, '0')}`;
  return `"${utf8ByteText(text)
    .replace(/["\\]/g, '\\$&')
    .replace(/[^ -\x7f]/g, escape)}"`;
}
