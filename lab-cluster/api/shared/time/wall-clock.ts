// Converts between dates in UTC and the wall clock of a time zone. It uses its own table of rules, so that all
// computers agree.
import { ruleOfZone } from './time-zone-rules.ts';

/** All dates here are in whole seconds since 1970. */
type Seconds = number;

export interface WallTime {
  readonly year: number;
  /** From 1 to 12. */
  readonly month: number;
  readonly day: number;
  readonly hour: number;
  readonly minute: number;
  /** 0 is Sunday. */
  readonly weekday: number;
}

/** A change of the clock: a weekday in a week of a month (5 is the last week), and seconds after that midnight. */
interface Change {
  readonly month: number;
  readonly week: number;
  readonly weekday: number;
  readonly seconds: number;
}

interface Rule {
  readonly standard: Seconds;
  readonly summer?: { readonly offset: Seconds; readonly from: Change; readonly to: Change };
}

const DAY = 86_400;
const UTC: Rule = { standard: 0 };
const rules = new Map<string, Rule>();

export function wallTime(zone: string, at: Seconds): WallTime {
  const date = new Date((at + utcOffset(zone, at)) * 1000);
  return {
    year: date.getUTCFullYear(),
    month: date.getUTCMonth() + 1,
    day: date.getUTCDate(),
    hour: date.getUTCHours(),
    minute: date.getUTCMinutes(),
    weekday: date.getUTCDay(),
  };
}

/**
 * The date at which the clock shows this time. Months and days may be too large by one. Models time.Date of Go for
 * skipped times.
 */
export function dateOfWall(zone: string, year: number, month: number, day: number, hour = 0): Seconds {
  const asUtc = Date.UTC(year, month - 1, day, hour) / 1000;
  return asUtc - utcOffset(zone, asUtc - utcOffset(zone, asUtc));
}

/** Like `2026-07-01T09:30:00+02:00`. */
export function printedWallTime(zone: string, at: Seconds): string {
  const offset = utcOffset(zone, at);
  const local = new Date((at + offset) * 1000).toISOString().slice(0, 19);
  if (offset === 0) return `${local}Z`;
  const minutes = Math.abs(offset) / 60;
  const twoDigits = (value: number): string => String(value).padStart(2, '0');
  return `${local}${offset < 0 ? '-' : '+'}${twoDigits(Math.floor(minutes / 60))}:${twoDigits(minutes % 60)}`;
}

/** The seconds that the zone is ahead of UTC. */
export function utcOffset(zone: string, at: Seconds): Seconds {
  const { standard, summer } = ruleOf(zone);
  if (summer === undefined) return standard;
  const year = new Date((at + standard) * 1000).getUTCFullYear();
  const from = instantOf(summer.from, year) - standard;
  const to = instantOf(summer.to, year) - summer.offset;
  // In the south, summer includes the new year.
  const isSummer = from < to ? at >= from && at < to : at >= from || at < to;
  return isSummer ? summer.offset : standard;
}

function instantOf({ month, week, weekday, seconds }: Change, year: number): Seconds {
  const first = Date.UTC(year, month - 1, 1) / 1000;
  const firstWeekday = new Date(first * 1000).getUTCDay();
  const days = new Date(Date.UTC(year, month, 0)).getUTCDate();
  let day = 1 + ((weekday - firstWeekday + 7) % 7) + (week - 1) * 7;
  if (day > days) day -= 7;
  return first + (day - 1) * DAY + seconds;
}

function ruleOf(zone: string): Rule {
  const text = ruleOfZone(zone);
  if (text === undefined) return UTC;
  let rule = rules.get(text);
  if (rule === undefined) {
    rule = readRule(text);
    rules.set(text, rule);
  }
  return rule;
}

/** For example `CET-1CEST,M3.5.0,M10.5.0/3`. POSIX counts offsets to the west. */
function readRule(text: string): Rule {
  const [names = '', from, to] = text.split(',');
  const [, standardText = '', summerName, summerText] =
    /^(?:<.*?>|[A-Za-z]+)([-+\d:]+)(<.*?>|[A-Za-z]+)?([-+\d:]+)?$/.exec(names) ?? [];
  const standard = 0 - readSeconds(standardText);
  if (summerName === undefined || from === undefined || to === undefined) return { standard };
  const offset = summerText === undefined ? standard + 3600 : 0 - readSeconds(summerText);
  return { standard, summer: { offset, from: readChange(from), to: readChange(to) } };
}

function readChange(text: string): Change {
  const [date = '', time = '2'] = text.slice(1).split('/');
  const [month = 1, week = 1, weekday = 0] = date.split('.').map(Number);
  return { month, week, weekday, seconds: readSeconds(time) };
}

/** Hours with optional minutes: `-5:30`. */
function readSeconds(text: string): Seconds {
  const [hours = 0, minutes = 0] = text.replace(/^[-+]/, '').split(':').map(Number);
  return (hours * 3600 + minutes * 60) * (text.startsWith('-') ? -1 : 1);
}
