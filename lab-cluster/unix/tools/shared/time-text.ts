// Dates as text, in UTC, as strftime writes them.
// Simplified: time zones other than UTC are not known, as in an image without tzdata.

const DAYS = ['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday'];
const MONTHS = [
  'January',
  'February',
  'March',
  'April',
  'May',
  'June',
  'July',
  'August',
  'September',
  'October',
  'November',
  'December',
];
const DAY_MS = 86_400_000;

/** Formats of formats. */
const SHORTHANDS: Readonly<Record<string, string>> = {
  c: '%a %b %e %H:%M:%S %Y',
  D: '%m/%d/%y',
  F: '%Y-%m-%d',
  h: '%b',
  r: '%I:%M:%S %p',
  R: '%H:%M',
  T: '%H:%M:%S',
  x: '%m/%d/%y',
  X: '%H:%M:%S',
};

/** `seconds` since 1970, with a fraction. `format` is one of strftime, with `%N` for nanoseconds. */
export function formatTime(format: string, seconds: number): string {
  const date = new Date(Math.floor(seconds) * 1000);
  return format.replace(/%([-_0^]?)(\d*):?([a-zA-Z%])/g, (whole, flag: string, width: string, letter: string) => {
    const shorthand = SHORTHANDS[letter];
    if (shorthand !== undefined) return formatTime(shorthand, seconds);
    const text = field(letter, date, seconds);
    if (text === undefined) return whole;
    if (width !== '') return letter === 'N' ? text.slice(0, Number(width)) : text.padStart(Number(width), '0');
    if (whole === '%:z') return '+00:00';
    if (flag === '-') return text.replace(/^[0 ]+(?=.)/, '');
    if (flag === '_') return text.replace(/^0+(?=.)/, (zeros) => ' '.repeat(zeros.length));
    return flag === '^' ? text.toUpperCase() : text;
  });
}

function field(letter: string, date: Date, seconds: number): string | undefined {
  return clockField(letter, date, seconds) ?? dayField(letter, date);
}

function clockField(letter: string, date: Date, seconds: number): string | undefined {
  const hour = date.getUTCHours();
  const fields: Readonly<Record<string, () => string>> = {
    H: () => two(hour),
    I: () => two(hour % 12 || 12),
    k: () => String(hour).padStart(2),
    l: () => String(hour % 12 || 12).padStart(2),
    M: () => two(date.getUTCMinutes()),
    n: () => '\n',
    N: () => String(Math.round((seconds - Math.floor(seconds)) * 1e6) * 1000).padStart(9, '0'),
    p: () => (hour < 12 ? 'AM' : 'PM'),
    P: () => (hour < 12 ? 'am' : 'pm'),
    s: () => String(Math.floor(seconds)),
    S: () => two(date.getUTCSeconds()),
    t: () => '\t',
    z: () => '+0000',
    Z: () => 'UTC',
    '%': () => '%',
  };
  return fields[letter]?.();
}

function dayField(letter: string, date: Date): string | undefined {
  const weekday = date.getUTCDay();
  const year = date.getUTCFullYear();
  const yearDay = Math.floor((date.getTime() - Date.UTC(year, 0, 1)) / DAY_MS);
  const fields: Readonly<Record<string, () => string | undefined>> = {
    a: () => DAYS[weekday]?.slice(0, 3),
    A: () => DAYS[weekday],
    b: () => MONTHS[date.getUTCMonth()]?.slice(0, 3),
    B: () => MONTHS[date.getUTCMonth()],
    C: () => two(Math.floor(year / 100)),
    d: () => two(date.getUTCDate()),
    e: () => String(date.getUTCDate()).padStart(2),
    g: () => two(isoWeek(date).year % 100),
    G: () => String(isoWeek(date).year),
    j: () => String(yearDay + 1).padStart(3, '0'),
    m: () => two(date.getUTCMonth() + 1),
    u: () => String(weekday || 7),
    U: () => two(Math.floor((yearDay + 7 - weekday) / 7)),
    V: () => two(isoWeek(date).week),
    w: () => String(weekday),
    W: () => two(Math.floor((yearDay + 7 - ((weekday + 6) % 7)) / 7)),
    y: () => two(year % 100),
    Y: () => String(year),
  };
  return fields[letter]?.();
}

function two(value: number): string {
  return String(value).padStart(2, '0');
}

/** The week of ISO 8601, which belongs to the year of its Thursday. */
function isoWeek(date: Date): { readonly year: number; readonly week: number } {
  const thursday = new Date(date.getTime() + (4 - (date.getUTCDay() || 7)) * DAY_MS);
  const year = thursday.getUTCFullYear();
  return { year, week: Math.floor((thursday.getTime() - Date.UTC(year, 0, 1)) / DAY_MS / 7) + 1 };
}
