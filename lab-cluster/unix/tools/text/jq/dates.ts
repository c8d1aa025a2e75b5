// jq's functions for dates. All are in UTC.
import { parseDateMs } from '../../../../base/sim/parse-date.ts';
import { formatTime } from '../../shared/time-text.ts';
import type { Builtin } from './items.ts';
import { isArray, JqError, type Json, typeOf } from './json.ts';
import { printJson } from './print-json.ts';

const ISO = '%Y-%m-%dT%H:%M:%SZ';
const DAY_MS = 86_400_000;

export const dateFunctions: Readonly<Record<string, Builtin>> = {
  *'now/0'({ env }) {
    yield { value: env.world.now };
  },
  'todate/0': forInput((value) => formatTime(ISO, secondsOf(value))),
  'todateiso8601/0': forInput((value) => formatTime(ISO, secondsOf(value))),
  'fromdate/0': forInput(parseIso),
  'fromdateiso8601/0': forInput(parseIso),
  'date/0': forInput((value) => formatTime(ISO, secondsOf(value))),
  'gmtime/0': forInput((value) => brokenDown(secondsOf(value))),
  'mktime/0': forInput(secondsOf),
  'strftime/1': withFormat((value, format) => formatTime(format, secondsOf(value))),
  'strptime/1': withFormat((value, format) => {
    if (format !== ISO) throw new JqError(`strptime: only the format ${ISO} is simulated`);
    return brokenDown(parseIso(value));
  }),
};

function forInput(calculate: (value: Json) => Json): Builtin {
  return function* run({ input }) {
    yield { value: calculate(input.value) };
  };
}

function withFormat(calculate: (value: Json, format: string) => Json): Builtin {
  return function* run({ input, values: [argument], evaluate }) {
    if (argument === undefined) return;
    for (const { value: format } of evaluate(argument, { value: input.value })) {
      if (typeof format !== 'string') throw new JqError('strftime/1 requires a string format');
      yield { value: calculate(input.value, format) };
    }
  };
}

function parseIso(value: Json): number {
  const isDate = typeof value === 'string' && /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ$/.test(value);
  if (!isDate) throw new JqError(`date ${printJson(value)} does not match format "${ISO}"`);
  return parseDateMs(value) / 1000;
}

/** Of a number, or of the parts of a date. */
function secondsOf(value: Json): number {
  if (typeof value === 'number') return value;
  if (!isArray(value)) throw new JqError(`${typeOf(value)} (${printJson(value)}) is no date`);
  const [year = 0, month = 0, day = 0, hour = 0, minute = 0, second = 0] = value.map(Number);
  return Date.UTC(year, month, day, hour, minute, Math.floor(second)) / 1000;
}

/** Year, month from 0, day, hours, minutes, seconds, day of the week, day of the year. */
function brokenDown(seconds: number): readonly number[] {
  const date = new Date(seconds * 1000);
  const yearDay = Math.floor((date.getTime() - Date.UTC(date.getUTCFullYear(), 0, 1)) / DAY_MS);
  const time = [date.getUTCHours(), date.getUTCMinutes(), date.getUTCSeconds() + (seconds - Math.floor(seconds))];
  return [date.getUTCFullYear(), date.getUTCMonth(), date.getUTCDate(), ...time, date.getUTCDay(), yearDay];
}
