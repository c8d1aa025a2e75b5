// Go's time.Time and time.Duration as templates see them, with their common methods.
import {
  defineFunction,
  type TemplateFunction,
  type TemplateFunctions,
} from '../../../go-template/template-function.ts';
import { GoObject, type GoValue, Int64 } from '../../../go-template/values.ts';
import { checkedMs, dayOfYear, formatTime, SECOND, secondsOf, type Time, UTC, wallClock } from './layout.ts';

/** The first of January of the year 1. */
export const ZERO_TIME: Time = { nanos: -62_135_596_800n * SECOND, zone: UTC };
export const RFC_3339_NANO = '2006-01-02T15:04:05.999999999Z07:00';

const MAX_DURATION = 2n ** 63n - 1n;

// Simplified: a printed `now` lacks Go's reading of the monotonic clock (`m=+0.05`).
export class TimeObject extends GoObject {
  readonly time: Time;

  constructor(time: Time) {
    const text = (): string => formatTime(time, '2006-01-02 15:04:05.999999999 -0700 MST');
    const methods = { ...methodsOf(time), String: defineFunction([], text) };
    super({ type: 'time.Time', text, json: () => formatTime(time, RFC_3339_NANO), methods });
    this.time = time;
  }
}

/** Go's longest duration is about 292 years. */
export function durationBetween(earlier: Time, later: Time): bigint {
  const nanos = later.nanos - earlier.nanos;
  return nanos > MAX_DURATION ? MAX_DURATION : nanos < -MAX_DURATION ? -MAX_DURATION - 1n : nanos;
}

/** Models Duration.String. */
export function durationText(nanos: bigint): string {
  if (nanos < 0n) return `-${durationText(-nanos)}`;
  const decimal = (value: bigint, places: number): string =>
    String(value)
      .padStart(places + 1, '0')
      .replace(new RegExp(`\\d{${places}}$`), (fraction) => `.${fraction}`.replace(/\.?0*$/, ''));
  if (nanos < 1000n) return nanos === 0n ? '0s' : `${nanos}ns`;
  if (nanos < SECOND) return nanos < 1_000_000n ? `${decimal(nanos, 3)}µs` : `${decimal(nanos, 6)}ms`;
  const minutes = nanos / (60n * SECOND);
  return `${minutes >= 60n ? `${minutes / 60n}h` : ''}${minutes > 0n ? `${minutes % 60n}m` : ''}${decimal(nanos % (60n * SECOND), 9)}s`;
}

function constant(value: () => GoValue): TemplateFunction {
  return defineFunction([], value);
}

function named(type: string, underlying: GoValue, text: string, methods: TemplateFunctions = {}): GoObject {
  return new GoObject({ type, underlying, text: () => text, methods: { ...methods, String: constant(() => text) } });
}

function durationObject(nanos: bigint): GoObject {
  return named('time.Duration', new Int64(nanos), durationText(nanos), {
    Hours: constant(() => Number(nanos) / 3.6e12),
    Minutes: constant(() => Number(nanos) / 6e10),
    Seconds: constant(() => Number(nanos) / 1e9),
    Milliseconds: constant(() => new Int64(nanos / 1_000_000n)),
    Nanoseconds: constant(() => new Int64(nanos)),
  });
}

function methodsOf(time: Time): TemplateFunctions {
  const wall = wallClock(time);
  const number = (value: number): TemplateFunction => constant(() => BigInt(value));
  const withOther = (result: (other: Time) => GoValue): TemplateFunction =>
    defineFunction(['time.Time'], (other) => result((other as TimeObject).time));
  const moved = (nanos: bigint): GoValue => new TimeObject({ ...time, nanos: time.nanos + nanos });
  const inUtc = constant(() => new TimeObject({ ...time, zone: UTC }));
  return {
    Year: number(wall.getUTCFullYear()),
    Month: constant(() => named('time.Month', BigInt(wall.getUTCMonth() + 1), formatTime(time, 'January'))),
    Day: number(wall.getUTCDate()),
    YearDay: number(dayOfYear(wall)),
    Weekday: constant(() => named('time.Weekday', BigInt(wall.getUTCDay()), formatTime(time, 'Monday'))),
    Hour: number(wall.getUTCHours()),
    Minute: number(wall.getUTCMinutes()),
    Second: number(wall.getUTCSeconds()),
    Nanosecond: constant(() => time.nanos - secondsOf(time) * SECOND),
    Unix: constant(() => new Int64(secondsOf(time))),
    UnixMilli: constant(() => new Int64(time.nanos / 1_000_000n)),
    UnixMicro: constant(() => new Int64(time.nanos / 1000n)),
    UnixNano: constant(() => new Int64(time.nanos)),
    UTC: inUtc,
    Local: inUtc,
    IsZero: constant(() => time.nanos === ZERO_TIME.nanos),
    Format: defineFunction(['string'], (layout) => formatTime(time, layout)),
    Before: withOther((other) => time.nanos < other.nanos),
    After: withOther((other) => time.nanos > other.nanos),
    Equal: withOther((other) => time.nanos === other.nanos),
    Sub: withOther((other) => durationObject(durationBetween(other, time))),
    Add: defineFunction(['int64'], moved),
    AddDate: defineFunction(['int', 'int', 'int'], (years, months, days) => {
      const later = new Date(wall).setUTCFullYear(
        wall.getUTCFullYear() + years,
        wall.getUTCMonth() + months,
        wall.getUTCDate() + days,
      );
      return moved(BigInt(checkedMs(later) - wall.getTime()) * 1_000_000n);
    }),
  };
}
