// Finds the next date of a schedule. Models SpecSchedule.Next and ConstantDelaySchedule.Next of robfig/cron v3.
import { dateOfWall, type WallTime, wallTime } from '../../shared/time/wall-clock.ts';
import type { CronFields, Schedule } from './schedule.ts';

const MINUTE = 60;
const HOUR = 3600;
/** A schedule such as 31 February never runs. */
const MAX_YEARS = 5;

/**
 * The first date of the schedule after `after`. Both are in seconds since 1970. Undefined if there is none in five
 * years.
 */
export function nextRun(schedule: Schedule, after: number): number | undefined {
  const second = Math.floor(after);
  if ('everySeconds' in schedule) return second + schedule.everySeconds;
  let at = Math.ceil((second + 1) / MINUTE) * MINUTE;
  const lastYear = wallTime(schedule.zone, at).year + MAX_YEARS;
  for (;;) {
    const wall = wallTime(schedule.zone, at);
    if (wall.year > lastYear) return undefined;
    const later = nextCandidate(schedule, at, wall);
    if (later === undefined) return at;
    at = later;
  }
}

/**
 * Undefined if the schedule runs now. Otherwise the start of the next month, day, hour or minute, whichever is the
 * first not to match.
 */
function nextCandidate(fields: CronFields, at: number, wall: WallTime): number | undefined {
  const { year, month, day, hour, minute } = wall;
  if (!fields.month.values.has(month)) return midnight(fields.zone, year, month + 1, 1);
  if (!matchesDay(fields, wall)) return midnight(fields.zone, year, month, day + 1);
  if (!fields.hour.values.has(hour)) return at - minute * MINUTE + HOUR;
  return fields.minute.values.has(minute) ? undefined : at + MINUTE;
}

function matchesDay({ day, weekday }: CronFields, wall: WallTime): boolean {
  const isDay = day.values.has(wall.day);
  const isWeekday = weekday.values.has(wall.weekday);
  return day.isStar || weekday.isStar ? isDay && isWeekday : isDay || isWeekday;
}

/**
 * In some zones, a clock change skips midnight once a year. The day begins at 1:00 then.
 * Simplified: east of Greenwich, upstream skips the whole day.
 */
function midnight(zone: string, year: number, month: number, day: number): number {
  const at = dateOfWall(zone, year, month, day);
  const { hour } = wallTime(zone, at);
  return hour > 12 ? at + (24 - hour) * HOUR : at;
}
