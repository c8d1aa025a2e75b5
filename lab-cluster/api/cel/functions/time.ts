// Timestamps and durations in CEL. Models cel-go's common/types/{timestamp,duration}.go.
import { parseDuration } from '../../../base/text/duration.ts';
import { timeZoneProblem } from '../../shared/time/time-zone.ts';
import { utcOffset } from '../../shared/time/wall-clock.ts';
import { overload, type Overload } from '../overload.ts';
import { type CelDuration, CelError, type CelTimestamp, type Value } from '../values.ts';
import { durationOf, timestampOf } from './operators.ts';

const NANOS = 1_000_000_000n;

/** Reads a duration like `1h30m`, as Go does. Undefined for other texts. */
export function celDurationOf(text: string): Value | undefined {
  const nanos = parseDuration(text);
  return typeof nanos === 'string' ? undefined : durationOf(nanos);
}

/** Prints a duration in seconds, for example `5400s`. */
export function durationText(nanos: bigint): string {
  return `${decimal(nanos)}s`;
}

function decimal(nanos: bigint): string {
  const size = nanos < 0n ? -nanos : nanos;
  const fraction = (size % NANOS).toString().padStart(9, '0').replace(/0+$/, '');
  return `${nanos < 0n ? '-' : ''}${size / NANOS}${fraction === '' ? '' : `.${fraction}`}`;
}

const TIMESTAMP = /^(\d{4})-(\d\d)-(\d\d)[Tt](\d\d):(\d\d):(\d\d)(?:[.,](\d+))?([Zz]|[+-]\d\d:\d\d)$/;

/** Parses an RFC 3339 timestamp. Undefined for other texts. */
export function parseTimestamp(text: string): Value | undefined {
  const match = TIMESTAMP.exec(text);
  if (match === null) return undefined;
  const [, year, month, day, hour, minute, second, fraction = '', zone = 'Z'] = match;
  const parts = [year, month, day, hour, minute, second].map(Number) as [
    number,
    number,
    number,
    number,
    number,
    number,
  ];
  const millis = midnightMs(parts[0], parts[1] - 1, parts[2]) + Date.UTC(1970, 0, 1, parts[3], parts[4], parts[5]);
  const read = new Date(millis);
  // Date accepts the 30th of February and returns a day in March.
  if (
    read.getUTCDate() !== parts[2] ||
    read.getUTCMonth() !== parts[1] - 1 ||
    parts[3] > 23 ||
    parts[4] > 59 ||
    parts[5] > 59
  )
    return undefined;
  const offset = offsetMinutes(zone);
  if (offset === undefined) return undefined;
  const seconds = BigInt(millis / 1000 - offset * 60);
  return timestampOf(seconds * NANOS + BigInt(fraction.slice(0, 9).padEnd(9, '0')), offset);
}

/** Date.UTC would read the years 0 to 99 as 1900 to 1999. */
function midnightMs(year: number, month: number, day: number): number {
  return new Date(0).setUTCFullYear(year, month, day);
}

function offsetMinutes(zone: string): number | undefined {
  if (/^(?:z|utc|)$/i.test(zone)) return 0;
  const match = /^([+-]?)(\d\d):(\d\d)$/.exec(zone);
  if (match === null) return undefined;
  const minutes = Number(match[2]) * 60 + Number(match[3]);
  return match[1] === '-' ? -minutes : minutes;
}

export function timestampText({ nanos, offsetMinutes: offset }: CelTimestamp): string {
  const rest = ((nanos % NANOS) + NANOS) % NANOS;
  const whole = new Date(Number((nanos - rest) / 1_000_000n) + offset * 60_000).toISOString().slice(0, 19);
  const fraction = rest.toString().padStart(9, '0').replace(/0+$/, '');
  const zone =
    offset === 0 ? 'Z' : `${offset < 0 ? '-' : '+'}${new Date(Math.abs(offset) * 60_000).toISOString().slice(11, 16)}`;
  return `${whole}${fraction === '' ? '' : `.${fraction}`}${zone}`;
}

/** Functions that return a part of a timestamp, by name. */
const PARTS: Readonly<Record<string, (date: Date) => number>> = {
  getFullYear: (date) => date.getUTCFullYear(),
  getMonth: (date) => date.getUTCMonth(),
  getDayOfYear: (date) => Math.floor((date.getTime() - midnightMs(date.getUTCFullYear(), 0, 1)) / 86_400_000),
  getDayOfMonth: (date) => date.getUTCDate() - 1,
  getDate: (date) => date.getUTCDate(),
  getDayOfWeek: (date) => date.getUTCDay(),
  getHours: (date) => date.getUTCHours(),
  getMinutes: (date) => date.getUTCMinutes(),
  getSeconds: (date) => date.getUTCSeconds(),
  getMilliseconds: (date) => date.getUTCMilliseconds(),
};

function partOf(part: (date: Date) => number): (instant: CelTimestamp, zone?: string) => Value {
  return ({ nanos }, zone = '') => {
    const minutes = offsetMinutes(zone);
    const problem = minutes === undefined ? timeZoneProblem(zone) : undefined;
    if (problem !== undefined) return new CelError(problem);
    const offset = minutes ?? utcOffset(zone, Number(nanos / NANOS)) / 60;
    const millis = nanos / 1_000_000n - (nanos % 1_000_000n < 0n ? 1n : 0n);
    return BigInt(part(new Date(Number(millis) + offset * 60_000)));
  };
}

function spanIn(unit: bigint): (span: CelDuration) => Value {
  return ({ nanos }) => nanos / unit;
}

export const TIME: readonly Overload[] = [
  ...Object.entries(PARTS).flatMap(([name, part]) => [
    overload(`(timestamp).${name}(): int`, (instant: CelTimestamp) => partOf(part)(instant)),
    overload(`(timestamp).${name}(string): int`, (instant: CelTimestamp, zone: string) => partOf(part)(instant, zone)),
  ]),
  overload('(duration).getHours(): int', spanIn(3600n * NANOS)),
  overload('(duration).getMinutes(): int', spanIn(60n * NANOS)),
  overload('(duration).getSeconds(): int', spanIn(NANOS)),
  overload('(duration).getMilliseconds(): int', spanIn(1_000_000n)),
];
