// Reads a date with one of Go's layouts, with Go's errors. The simulated computer's zone is UTC. Models
// time.ParseInLocation.
import { quoted } from '../../../go-template/strings.ts';
import { MONTHS, SECOND, splitLayout, type Time, UTC, WEEKDAYS } from './layout.ts';

interface Fields {
  year: number;
  month: number;
  day: number;
  yearDay?: number;
  hour: number;
  minute: number;
  second: number;
  nanos: number;
  half?: string;
  zoneName?: string;
  offsetSeconds?: number;
}

/** By the last digit of the field. */
const NUMBERS = [
  ['month', 1, 12],
  ['day', 0, 99],
  ['hour', 0, 12],
  ['minute', 0, 59],
  ['second', 0, 59],
] as const;

export function parseTime(layout: string, text: string): Time | string {
  const fields: Fields = { year: 0, month: 1, day: 1, hour: 0, minute: 0, second: 0, nanos: 0 };
  const parts = splitLayout(layout);
  let rest = text;
  for (const [index, part] of parts.entries()) {
    const pattern = index % 2 === 0 ? literalPattern(part) : fieldPattern(part, parts[index + 2]);
    const found = new RegExp(`^(?:${pattern})`, /^(?:Jan|Mon)/.test(part) ? 'i' : '').exec(rest)?.[0];
    if (found === undefined)
      return `parsing time ${quoted(text)} as ${quoted(layout)}: cannot parse ${quoted(rest)} as ${quoted(part)}`;
    rest = rest.slice(found.length);
    const outOfRange = index % 2 === 0 ? undefined : store(fields, part, found);
    if (outOfRange !== undefined) return `parsing time ${quoted(text)}: ${outOfRange} out of range`;
  }
  if (rest !== '') return `parsing time ${quoted(text)}: extra text: ${quoted(rest)}`;
  return (
    timeOf(fields) ??
    `parsing time ${quoted(text)}: ${fields.yearDay === undefined ? 'day' : 'day-of-year'} out of range`
  );
}

function literalPattern(literal: string): string {
  return literal.replace(/[\\.+*?()|[\]{}^$]/g, '\\$&').replace(/ +/g, '(?: +|$$)');
}

function fieldPattern(field: string, next: string | undefined): string {
  if (/^[.,]/.test(field)) return field.endsWith('0') ? `[.,]\\d{${field.length - 1}}` : '(?:[.,]\\d+)?';
  if (/^[-Z]/.test(field)) return `${field.startsWith('Z') ? 'Z|' : ''}[-+]${field.slice(1).replace(/\d/g, '\\d')}`;
  if (field === 'MST') return 'UTC|GMT(?:[-+]\\d+)?|[-+]\\d+|[A-Z]{3,4}T(?![A-Z])|[A-Z]{3}(?![A-Z])';
  if (/^[JM]/.test(field))
    return (field.startsWith('J') ? MONTHS : WEEKDAYS)
      .map((name) => (field.length === 3 ? name.slice(0, 3) : name))
      .join('|');
  if (field === 'PM' || field === 'pm') return field === 'PM' ? '[AP]M' : '[ap]m';
  if (field.startsWith('_')) return ` {0,${field.length - 1}}\\d{1,${field.length}}`;
  const digits = field.length === 1 || field === '15' ? '\\d\\d?' : `\\d{${field.length}}`;
  // Seconds may have a fraction that the layout does not name.
  return (field === '5' || field === '05') && !/^[.,]/.test(next ?? '') ? `${digits}(?:[.,]\\d+)?` : digits;
}

/** Returns the name of a field that is out of range. */
function store(fields: Fields, field: string, found: string): string | undefined {
  const number = Number.parseInt(found, 10);
  const fraction = /[.,](\d+)/.exec(found)?.[1];
  if (fraction !== undefined) fields.nanos = Number(fraction.padEnd(9, '0').slice(0, 9));
  if (/^[-Z]/.test(field)) {
    const [hours = 0, minutes = 0, seconds = 0] = (found.match(/\d\d/g) ?? []).map(Number);
    fields.offsetSeconds = (hours * 3600 + minutes * 60 + seconds) * (found.startsWith('-') ? -1 : 1);
    return hours > 24 ? 'time zone offset hour' : minutes > 60 ? 'time zone offset minute' : undefined;
  }
  if (field === 'MST') fields.zoneName = found;
  else if (field.startsWith('J'))
    fields.month = MONTHS.findIndex((name) => name.toLowerCase().startsWith(found.toLowerCase())) + 1;
  else if (/^pm$/i.test(field)) fields.half = found.toLowerCase();
  else if (field === '2006') fields.year = number;
  else if (field === '06') fields.year = number + (number >= 69 ? 1900 : 2000);
  else if (field === '002' || field === '__2') fields.yearDay = number;
  else if (!/^[M.,]/.test(field)) {
    const [name, min, max] =
      field === '15' ? (['hour', 0, 23] as const) : (NUMBERS[Number(field.at(-1)) - 1] ?? NUMBERS[0]);
    fields[name] = number;
    if (number < min || number > max) return name;
  }
  return undefined;
}

function timeOf({
  year,
  month,
  day,
  yearDay,
  hour,
  minute,
  second,
  nanos,
  half,
  zoneName,
  offsetSeconds = 0,
}: Fields): Time | undefined {
  const date = new Date(0);
  date.setUTCFullYear(year, yearDay === undefined ? month - 1 : 0, yearDay ?? day);
  if (date.getUTCFullYear() !== year || (yearDay === undefined && date.getUTCDate() !== day)) return undefined;
  const hours = half === 'pm' && hour < 12 ? hour + 12 : half === 'am' && hour === 12 ? 0 : hour;
  const seconds = date.getTime() / 1000 + hours * 3600 + minute * 60 + second - offsetSeconds;
  const zone = offsetSeconds === 0 && zoneName === undefined ? UTC : { name: zoneName ?? '', offsetSeconds };
  return { nanos: BigInt(seconds) * SECOND + BigInt(nanos), zone };
}
