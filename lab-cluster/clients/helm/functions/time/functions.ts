// Sprig's functions for dates and durations. `now` is the simulation's date.
import { parseIntProblem } from '../../../../api/shared/go/parse-int.ts';
import { parseDuration } from '../../../../base/text/duration.ts';
import {
  defineFunction,
  failCall,
  type TemplateFunction,
  type TemplateFunctions,
} from '../../../go-template/template-function.ts';
import { type GoValue, Int64, integerOf } from '../../../go-template/values.ts';
import { formatTime, inZone, SECOND, secondsOf, type Time, UTC } from './layout.ts';
import { parseTime } from './parse-time.ts';
import { durationBetween, durationText, TimeObject, ZERO_TIME } from './time-object.ts';

const HTML_DATE = '2006-01-02';
/** The units that `durationRound` prints, with their seconds. */
const ROUND_UNITS = [
  ['y', 365n * 86_400n],
  ['mo', 30n * 86_400n],
  ['d', 86_400n],
  ['h', 3600n],
  ['m', 60n],
  ['s', 1n],
] as const;

export function timeAt(dateMs: number): Time {
  return { nanos: BigInt(Math.round(dateMs * 1000)) * 1000n, zone: UTC };
}

export function timeFunctions(nowMs: number): TemplateFunctions {
  const now = timeAt(nowMs);
  // Anything but a time or an integer means now: also a number of a values file, which is a float.
  const timeOf = (value: GoValue): Time => {
    const seconds = integerOf(value);
    return value instanceof TimeObject
      ? value.time
      : seconds === undefined
        ? now
        : { nanos: seconds * SECOND, zone: UTC };
  };
  const format = (layout: string, value: GoValue, zone: string): string =>
    formatTime(inZone(timeOf(value), zone), layout);
  const dateInZone = defineFunction(['string', 'any', 'string'], format);
  const [dateModify, mustDateModify] = [modifying(() => 0n), modifying(failCall)];
  return {
    now: defineFunction([], () => new TimeObject(now)),
    date: defineFunction(['string', 'any'], (layout, value) => format(layout, value, 'Local')),
    dateInZone,
    date_in_zone: dateInZone,
    htmlDate: defineFunction(['any'], (value) => format(HTML_DATE, value, 'Local')),
    htmlDateInZone: defineFunction(['any', 'string'], (value, zone) => format(HTML_DATE, value, zone)),
    dateModify,
    date_modify: dateModify,
    mustDateModify,
    must_date_modify: mustDateModify,
    toDate: parsing(() => ZERO_TIME),
    mustToDate: parsing(failCall),
    unixEpoch: defineFunction(['time.Time'], (value) => String(secondsOf(timeOf(value)))),
    ago: defineFunction(['any'], (value) => {
      const nanos = durationBetween(timeOf(value), now);
      return durationText(((nanos + (nanos < 0n ? -SECOND : SECOND) / 2n) / SECOND) * SECOND);
    }),
    duration: defineFunction(['any'], (value) => {
      const isNumber = typeof value === 'string' && parseIntProblem(value) === undefined;
      return durationText(
        BigInt.asIntN(64, (isNumber ? BigInt(value) : value instanceof Int64 ? value.value : 0n) * SECOND),
      );
    }),
    durationRound: defineFunction(['any'], (value) => {
      if (value instanceof TimeObject) return rounded(durationBetween(value.time, now));
      const nanos = typeof value === 'string' ? parseDuration(value) : value instanceof Int64 ? value.value : 0n;
      return rounded(typeof nanos === 'string' ? 0n : nanos);
    }),
  };
}

function modifying(onError: (message: string) => bigint): TemplateFunction {
  return defineFunction(['string', 'time.Time'], (duration, value) => {
    const { time } = value as TimeObject;
    const nanos = parseDuration(duration);
    return new TimeObject({ ...time, nanos: time.nanos + (typeof nanos === 'string' ? onError(nanos) : nanos) });
  });
}

function parsing(onError: (message: string) => Time): TemplateFunction {
  return defineFunction(['string', 'string'], (layout, text) => {
    const time = parseTime(layout, text);
    return new TimeObject(typeof time === 'string' ? onError(time) : time);
  });
}

function rounded(nanos: bigint): string {
  const size = nanos < 0n ? -nanos : nanos;
  const unit = ROUND_UNITS.find(([, seconds]) => size > seconds * SECOND);
  return unit === undefined ? '0s' : `${size / (unit[1] * SECOND)}${unit[0]}`;
}
