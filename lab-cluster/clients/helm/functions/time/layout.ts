// Go's layouts of dates, such as `2006-01-02`: splits one into its fields, and prints a time with it. Models package
// time.
import { ruleOfZone } from '../../../../api/shared/time/time-zone-rules.ts';
import { utcOffset } from '../../../../api/shared/time/wall-clock.ts';
import { failCall } from '../../../go-template/template-function.ts';

export interface Zone {
  /** Such as `CET`. Empty for an offset without a name. */
  readonly name: string;
  readonly offsetSeconds: number;
}

export interface Time {
  /** Since 1970. */
  readonly nanos: bigint;
  readonly zone: Zone;
}

export const UTC: Zone = { name: 'UTC', offsetSeconds: 0 };
export const SECOND = 1_000_000_000n;
export const MONTHS = 'January February March April May June July August September October November December'.split(
  ' ',
);
export const WEEKDAYS = 'Sunday Monday Tuesday Wednesday Thursday Friday Saturday'.split(' ');

const FIELD =
  /(January|Jan(?![a-z])|Monday|Mon(?![a-z])|MST|002|0[1-6]|15|2006|__2|_2(?!006)|[1-5]|PM|pm|[-Z]07(?:0000|:00:00|00|:00)?|[.,](?:0+|9+)(?!\d))/;
const DAY_MS = 86_400_000;
const MAX_DATE_MS = 250_000 * 366 * DAY_MS;

/** Literal texts at the even indexes, and fields between them. */
export function splitLayout(layout: string): readonly string[] {
  return layout.split(FIELD);
}

export function secondsOf({ nanos }: Time): bigint {
  return nanos / SECOND - (nanos % SECOND < 0n ? 1n : 0n);
}

/** A date whose UTC fields show the wall clock of the time's zone. */
export function wallClock(time: Time): Date {
  return new Date(checkedMs((Number(secondsOf(time)) + time.zone.offsetSeconds) * 1000));
}

export function checkedMs(dateMs: number): number {
  return Math.abs(dateMs) < MAX_DATE_MS ? dateMs : failCall('the simulation limits dates to 250,000 years around 1970');
}

export function dayOfYear(wall: Date): number {
  return Math.floor((wall.getTime() - new Date(0).setUTCFullYear(wall.getUTCFullYear(), 0, 1)) / DAY_MS) + 1;
}

/** An unknown zone is UTC. Simplified: a zone follows its current rule in all years. */
export function inZone(time: Time, zoneName: string): Time {
  const rule = ruleOfZone(zoneName);
  if (rule === undefined) return { ...time, zone: UTC };
  const offsetSeconds = utcOffset(zoneName, Number(secondsOf(time)));
  const [, standard = '', sign, hours, minutes = '0', summer] =
    /^(<.*?>|[A-Za-z]+)([-+]?)(\d+)(?::(\d+))?(<.*?>|[A-Za-z]+)?/.exec(rule) ?? [];
  const isStandard = offsetSeconds === (Number(hours) * 3600 + Number(minutes) * 60) * (sign === '-' ? 1 : -1);
  return {
    ...time,
    zone: { name: (isStandard ? standard : (summer ?? standard)).replace(/[<>]/g, ''), offsetSeconds },
  };
}

export function formatTime(time: Time, layout: string): string {
  const wall = wallClock(time);
  return splitLayout(layout)
    .map((part, index) => (index % 2 === 0 ? part : fieldText(part, time, wall)))
    .join('');
}

function fieldText(field: string, time: Time, wall: Date): string {
  if (/^[.,]/.test(field)) {
    const digits = String(time.nanos - secondsOf(time) * SECOND)
      .padStart(9, '0')
      .slice(0, field.length - 1);
    return field.endsWith('0') ? field.charAt(0) + digits : (field.charAt(0) + digits).replace(/[.,]?0*$/, '');
  }
  if (/^[-Z]/.test(field)) return offsetText(field, time.zone.offsetSeconds);
  if (field === 'MST') return time.zone.name || offsetText('-0700', time.zone.offsetSeconds);
  if (field.startsWith('J')) return (MONTHS[wall.getUTCMonth()] ?? '').slice(0, field === 'Jan' ? 3 : undefined);
  if (field.startsWith('M')) return (WEEKDAYS[wall.getUTCDay()] ?? '').slice(0, field === 'Mon' ? 3 : undefined);
  if (field === 'PM' || field === 'pm') return wall.getUTCHours() >= 12 ? field : field === 'PM' ? 'AM' : 'am';
  return String(numberOf(field, wall)).padStart(field.length, field.startsWith('_') ? ' ' : '0');
}

function numberOf(field: string, wall: Date): number {
  if (field === '2006') return wall.getUTCFullYear();
  if (field === '15') return wall.getUTCHours();
  if (field.length === 3) return dayOfYear(wall);
  const hour = wall.getUTCHours() % 12 || 12;
  const numbers = [
    wall.getUTCMonth() + 1,
    wall.getUTCDate(),
    hour,
    wall.getUTCMinutes(),
    wall.getUTCSeconds(),
    wall.getUTCFullYear() % 100,
  ];
  return numbers[Number(field.at(-1)) - 1] ?? 0;
}

function offsetText(field: string, offsetSeconds: number): string {
  if (field.startsWith('Z') && offsetSeconds === 0) return 'Z';
  const size = Math.abs(offsetSeconds);
  const parts = [Math.floor(size / 3600), Math.floor(size / 60) % 60, size % 60];
  return (
    (offsetSeconds < 0 ? '-' : '+') + field.slice(1).replace(/\d\d/g, () => String(parts.shift()).padStart(2, '0'))
  );
}
