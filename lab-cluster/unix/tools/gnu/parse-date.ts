// Reads dates as `date -d` of the GNU system does: `yesterday`, `2024-01-31 +1 month`, `next friday`, `@0`. In UTC.
import type { Bytes } from '../../program.ts';

interface Moment {
  year: number;
  month: number;
  day: number;
  seconds: number;
  /** What the time is ahead of UTC. */
  zoneSeconds: number;
  hasDate: boolean;
  hasTime: boolean;
  /** `next friday`: 1 and 5. */
  weekday: { readonly ordinal: number; readonly day: number } | undefined;
  readonly relative: { years: number; months: number; days: number; seconds: number };
}

type Rule = readonly [pattern: RegExp, apply: (moment: Moment, found: readonly (string | undefined)[]) => void];

const MONTHS = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'];
const DAYS = ['sun', 'mon', 'tue', 'wed', 'thu', 'fri', 'sat'];
const MONTH = `(${MONTHS.join('|')})[a-z]*\\.?`;
const UNIT_SECONDS: Readonly<Record<string, number>> = { hour: 3600, min: 60, minute: 60, sec: 1, second: 1 };
const UNIT_DAYS: Readonly<Record<string, number>> = { day: 1, week: 7, fortnight: 14 };
const ORDINALS: Readonly<Record<string, number>> = { last: -1, this: 0, next: 1, a: 1, an: 1 };
const NAMED_DAYS: Readonly<Record<string, number>> = { yesterday: -1, today: 0, now: 0, tomorrow: 1 };
const DAY_S = 86_400;

/** Each takes what it knows from the start of the text. */
const RULES: readonly Rule[] = [
  [/^(\d{4,})-(\d{1,2})-(\d{1,2})(?:t(?=\d))?/, (moment, [, year, month, day]) => setDay(moment, year, month, day)],
  [/^(\d{1,2})\/(\d{1,2})(?:\/(\d{2,4}))?/, (moment, [, month, day, year]) => setDay(moment, year, month, day)],
  [
    /^(\d{1,2}):(\d{2})(?::(\d{2}(?:[.,]\d+)?))?(?:\s*([ap])\.?m\.?)?(?:\s*([-+])(\d{1,2}):?(\d{2})?(?!\d))?/,
    (moment, [, hour, minute, second, half, sign, zoneHours, zoneMinutes]) => {
      setTime(moment, { hour, minute, second, half });
      if (sign !== undefined)
        moment.zoneSeconds = (sign === '-' ? -1 : 1) * (Number(zoneHours) * 3600 + Number(zoneMinutes ?? 0) * 60);
    },
  ],
  [/^(\d{1,2})\s*([ap])\.?m\.?(?![a-z])/, (moment, [, hour, half]) => setTime(moment, { hour, half })],
  [
    new RegExp(`^(\\d{1,2})[\\s-]*${MONTH}(?:[\\s,-]+(\\d{4})(?![\\d:]))?`),
    (moment, [, day, month, year]) => setDay(moment, year, String(MONTHS.indexOf(month ?? '') + 1), day),
  ],
  [
    new RegExp(`^${MONTH}\\s+(\\d{1,2})(?![\\d:])(?:st|nd|rd|th)?(?:,?\\s+(\\d{4})(?![\\d:]))?`),
    (moment, [, month, day, year]) => setDay(moment, year, String(MONTHS.indexOf(month ?? '') + 1), day),
  ],
  [
    /^(?:([-+]?)\s*(\d+)|(next|last|this|an?))?\s*(year|month|fortnight|week|day|hour|minute|min|second|sec)s?(?![a-z])(\s+ago(?![a-z]))?/,
    (moment, [, sign, count, ordinal, unit, ago]) => {
      const amount = count === undefined ? (ORDINALS[ordinal ?? 'a'] ?? 1) : Number(count) * (sign === '-' ? -1 : 1);
      addUnits(moment, unit ?? '', ago === undefined ? amount : -amount);
    },
  ],
  [
    /^(yesterday|today|now|tomorrow)(?![a-z])/,
    (moment, [, name]) => (moment.relative.days += NAMED_DAYS[name ?? ''] ?? 0),
  ],
  [/^(midnight|noon)(?![a-z])/, (moment, [, name]) => setTime(moment, { hour: name === 'noon' ? '12' : '0' })],
  [
    new RegExp(`^(?:(next|last|this)\\s+)?(${DAYS.join('|')})[a-z]*\\.?,?`),
    (moment, [, ordinal, day]) =>
      (moment.weekday = { ordinal: ORDINALS[ordinal ?? 'this'] ?? 0, day: DAYS.indexOf(day ?? '') }),
  ],
  [/^(?:utc|gmt|ut|z)(?![a-z])/, (moment) => (moment.zoneSeconds = 0)],
  [/^(\d{4})(\d{2})(\d{2})(?!\d)(?:t(?=\d))?/, (moment, [, year, month, day]) => setDay(moment, year, month, day)],
  [/^(\d{2})(\d{2})(?!\d)/, (moment, [, hour, minute]) => setTime(moment, { hour, minute })],
];

/** Seconds since 1970. Undefined for a text that is no date. */
export function parseDate(text: Bytes, nowS: number): number | undefined {
  const seconds = /^\s*@(-?\d+(?:\.\d+)?)\s*$/.exec(text)?.[1];
  if (seconds !== undefined) return Number(seconds);
  const now = new Date(nowS * 1000);
  const moment: Moment = {
    ...{
      year: now.getUTCFullYear(),
      month: now.getUTCMonth() + 1,
      day: now.getUTCDate(),
      seconds: nowS % DAY_S,
      zoneSeconds: 0,
    },
    ...{ hasDate: false, hasTime: false, weekday: undefined, relative: { years: 0, months: 0, days: 0, seconds: 0 } },
  };
  let rest = text.toLowerCase().trim();
  // An empty text is the last midnight.
  if (rest === '') setTime(moment, { hour: '0' });
  while (rest !== '') {
    const rule = RULES.find(([pattern]) => pattern.test(rest));
    const found = rule?.[0].exec(rest);
    if (rule === undefined || found === null || found === undefined) return undefined;
    rule[1](moment, found);
    rest = rest.slice(found[0].length).replace(/^[\s,]+/, '');
  }
  return secondsOf(moment);
}

function secondsOf({
  year,
  month,
  day,
  seconds,
  hasDate,
  hasTime,
  weekday,
  zoneSeconds,
  relative,
}: Moment): number | undefined {
  const start = new Date(Date.UTC(year, month - 1, day));
  if (start.getUTCMonth() !== month - 1 || start.getUTCDate() !== day || Number.isNaN(seconds)) return undefined;
  const keepsTime = hasTime || !(hasDate || weekday !== undefined);
  let extraDays = relative.days;
  if (weekday !== undefined) {
    const ahead = (weekday.day - start.getUTCDay() + 7) % 7;
    // `next` on the day itself means a week later.
    const weeks = weekday.ordinal - (weekday.ordinal > 0 && ahead !== 0 ? 1 : 0);
    extraDays += ahead + weeks * 7;
  }
  const shifted = Date.UTC(year + relative.years, month - 1 + relative.months, day + extraDays) / 1000;
  return shifted + (keepsTime ? seconds : 0) - zoneSeconds + relative.seconds;
}

function setDay(moment: Moment, year: string | undefined, month = '', day = ''): void {
  if (year !== undefined)
    moment.year = year.length === 2 ? Number(year) + (Number(year) < 69 ? 2000 : 1900) : Number(year);
  moment.month = Number(month);
  moment.day = Number(day);
  moment.hasDate = true;
}

interface ClockTime {
  readonly hour: string | undefined;
  readonly minute?: string | undefined;
  readonly second?: string | undefined;
  /** `a` or `p`. */
  readonly half?: string | undefined;
}

function setTime(moment: Moment, { hour, minute = '0', second = '0', half }: ClockTime): void {
  const hours = half === undefined ? Number(hour) : (Number(hour) % 12) + (half === 'p' ? 12 : 0);
  const isValid = hours < 24 && Number(minute) < 60 && Number(second) <= 60;
  moment.seconds = isValid ? hours * 3600 + Number(minute) * 60 + Number(second.replace(',', '.')) : Number.NaN;
  moment.hasTime = true;
}

function addUnits({ relative }: Moment, unit: string, amount: number): void {
  if (unit === 'year') relative.years += amount;
  else if (unit === 'month') relative.months += amount;
  else if (UNIT_DAYS[unit] !== undefined) relative.days += amount * UNIT_DAYS[unit];
  else relative.seconds += amount * (UNIT_SECONDS[unit] ?? 0);
}
