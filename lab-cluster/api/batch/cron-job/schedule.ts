// Parses a CronJob's schedule, with the error messages of upstream's parser. Models robfig/cron v3 ParseStandard.
import { parseDuration } from '../../../base/text/duration.ts';
import { timeZoneProblem } from '../../shared/time/time-zone.ts';

/** A schedule in fields, or one with a fixed number of seconds between runs. */
export type Schedule = CronFields | { readonly everySeconds: number };

export interface CronFields {
  readonly minute: CronField;
  readonly hour: CronField;
  readonly day: CronField;
  readonly month: CronField;
  readonly weekday: CronField;
  readonly zone: string;
}

export interface CronField {
  readonly values: ReadonlySet<number>;
  /** Whether it contains `*` or `?` without a step. A day must match both day fields then, and else one of them. */
  readonly isStar: boolean;
}

interface Bounds {
  readonly min: number;
  readonly max: number;
  readonly names: readonly string[];
}

const MONTHS = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'];
const DAYS = ['sun', 'mon', 'tue', 'wed', 'thu', 'fri', 'sat'];
const MINUTE: Bounds = { min: 0, max: 59, names: [] };
const HOUR: Bounds = { min: 0, max: 23, names: [] };
const DAY: Bounds = { min: 1, max: 31, names: [] };
const MONTH: Bounds = { min: 1, max: 12, names: MONTHS };
const WEEKDAY: Bounds = { min: 0, max: 6, names: DAYS };
const FIELD_COUNT = 5;

const DESCRIPTORS: Readonly<Record<string, string>> = {
  '@yearly': '0 0 1 1 *',
  '@annually': '0 0 1 1 *',
  '@monthly': '0 0 1 * *',
  '@weekly': '0 0 * * 0',
  '@daily': '0 0 * * *',
  '@midnight': '0 0 * * *',
  '@hourly': '0 * * * *',
};
const EVERY = '@every ';
const INT_LIMIT = 2n ** 63n;

/** The parser stops at the first error. Nothing outside this file sees it. */
class ScheduleError extends Error {}

/** The schedule, or the parser's error message. A zone in the text (`TZ=…`) replaces `timeZone`. */
export function parseSchedule(text: string, timeZone = 'UTC'): Schedule | { readonly problem: string } {
  try {
    return parse(text, timeZone);
  } catch (error) {
    if (error instanceof ScheduleError) return { problem: error.message };
    throw error;
  }
}

/** The parser's error message, or undefined if the schedule is valid. */
export function cronProblem(schedule: string): string | undefined {
  const parsed = parseSchedule(schedule);
  return 'problem' in parsed ? parsed.problem : undefined;
}

function parse(text: string, timeZone: string): Schedule {
  if (/^(TZ|CRON_TZ)=/.test(text)) {
    const zone = text.slice(text.indexOf('=') + 1).split(' ', 1)[0] ?? '';
    const problem = timeZoneProblem(zone);
    if (problem !== undefined) throw new ScheduleError(`provided bad location ${zone}: ${problem}`);
    return parse(text.slice(text.indexOf(' ')).trim(), zone);
  }
  if (text.startsWith(EVERY)) return { everySeconds: Math.max(1, wholeSecondsOf(text)) };
  const descriptor = DESCRIPTORS[text];
  if (text.startsWith('@') && descriptor === undefined) throw new ScheduleError(`unrecognized descriptor: ${text}`);
  const fields = (descriptor ?? text).split(/\s+/).filter((field) => field !== '');
  if (fields.length !== FIELD_COUNT)
    throw new ScheduleError(`expected exactly ${FIELD_COUNT} fields, found ${fields.length}: [${fields.join(' ')}]`);
  const [minute = '', hour = '', day = '', month = '', weekday = ''] = fields;
  return {
    minute: parseField(minute, MINUTE),
    hour: parseField(hour, HOUR),
    day: parseField(day, DAY),
    month: parseField(month, MONTH),
    weekday: parseField(weekday, WEEKDAY),
    zone: timeZone,
  };
}

/** The seconds in `@every 1h30m`. */
function wholeSecondsOf(schedule: string): number {
  const nanos = parseDuration(schedule.slice(EVERY.length));
  if (typeof nanos === 'string') throw new ScheduleError(`failed to parse duration ${schedule}: ${nanos}`);
  return Number(nanos / 1_000_000_000n);
}

function parseField(text: string, bounds: Bounds): CronField {
  const values = new Set<number>();
  let isStar = false;
  for (const range of text.split(',').filter((part) => part !== '')) {
    const { start, end, step, isWhole } = parseRange(range, bounds);
    for (let value = start; value <= end; value += step) values.add(value);
    isStar ||= isWhole;
  }
  return { values, isStar };
}

interface Range {
  readonly start: number;
  readonly end: number;
  readonly step: number;
  readonly isWhole: boolean;
}

function parseRange(text: string, bounds: Bounds): Range {
  const [range = '', stepText, ...moreSteps] = text.split('/');
  const ends = range.split('-');
  const [low = '', high] = ends;
  const isAll = low === '*' || low === '?';
  const start = isAll ? bounds.min : parseIntOrName(low, bounds);
  if (!isAll && ends.length > 2) throw new ScheduleError(`too many hyphens: ${text}`);
  const end = isAll ? bounds.max : high === undefined ? start : parseIntOrName(high, bounds);
  if (moreSteps.length > 0) throw new ScheduleError(`too many slashes: ${text}`);
  const step = stepText === undefined ? 1 : parseInteger(stepText);
  // `N/step` runs from N to the maximum.
  const last = stepText !== undefined && ends.length === 1 ? bounds.max : end;
  checkLimits(text, start, last, step, bounds);
  return { start, end: last, step, isWhole: isAll && step === 1 };
}

function checkLimits(text: string, start: number, end: number, step: number, { min, max }: Bounds): void {
  if (start < min) throw new ScheduleError(`beginning of range (${start}) below minimum (${min}): ${text}`);
  if (end > max) throw new ScheduleError(`end of range (${end}) above maximum (${max}): ${text}`);
  if (start > end) throw new ScheduleError(`beginning of range (${start}) beyond end of range (${end}): ${text}`);
  if (step === 0) throw new ScheduleError(`step of range should be a positive number: ${text}`);
}

function parseIntOrName(text: string, { names, min }: Bounds): number {
  const place = names.indexOf(text.toLowerCase());
  return place === -1 ? parseInteger(text) : place + min;
}

function parseInteger(text: string): number {
  const failed = `failed to parse int from ${text}: strconv.Atoi: parsing ${JSON.stringify(text)}`;
  if (!/^[-+]?\d+$/.test(text)) throw new ScheduleError(`${failed}: invalid syntax`);
  const exact = BigInt(text.replace('+', ''));
  if (exact >= INT_LIMIT || exact < -INT_LIMIT) throw new ScheduleError(`${failed}: value out of range`);
  if (exact < 0n) throw new ScheduleError(`negative number (${exact}) not allowed: ${text}`);
  return Number(exact);
}
