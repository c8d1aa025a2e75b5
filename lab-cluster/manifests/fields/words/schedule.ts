// Says a cron schedule in words. It starts from the times that the parser finds, so `*/7` never becomes "every 7
// minutes": that schedule starts again at each full hour.
import { type CronField, type CronFields, parseSchedule } from '../../../api/batch/cron-job/schedule.ts';
import { listed } from '../../../base/text/phrases.ts';
import { every } from './amounts.ts';

const WEEKDAYS = ['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday'];
const MONTHS = 'January February March April May June July August September October November December'.split(' ');
const MAX_CLOCK_TIMES = 4;

/** `every 5 minutes` or `at 02:30 on Monday to Friday`. Undefined for an invalid schedule. */
export function scheduleWords(text: string): string | undefined {
  const schedule = parseSchedule(text);
  if ('problem' in schedule) return undefined;
  if ('everySeconds' in schedule) return every(schedule.everySeconds);
  const { minute, hour, day, month, weekday } = schedule;
  if ([minute, hour, day, month, weekday].some(({ values }) => values.size === 0)) return undefined;
  const [minutes, hours] = [sorted(minute), sorted(hour)];
  const days = dayWords(schedule);
  const months = month.values.size === 12 ? '' : `in ${ranges(sorted(month), (each) => MONTHS[each - 1] ?? '')}`;
  const dates = [days, months].filter((part) => part !== '');
  if (minutes.length * hours.length > MAX_CLOCK_TIMES) return [repeatedTimes(minutes, hours), ...dates].join(', ');
  const at = listed(hours.flatMap((each) => minutes.map((past) => clock(each, past))));
  return [days === '' ? `every day at ${at}` : `at ${at}`, dates.join(', ')].join(' ').trim();
}

function repeatedTimes(minutes: readonly number[], hours: readonly number[]): string {
  const [minuteStep, hourStep] = [stepOf(minutes, 60), stepOf(hours, 24)];
  const past = `${minutes.length === 1 ? 'minute' : 'minutes'} ${ranges(minutes, String)}`;
  if (hours.length === 24) return minuteStep === undefined ? `every hour at ${past}` : every(minuteStep * 60);
  if (minuteStep === 60 && hourStep !== undefined) return `${every(hourStep * 3600)} from midnight`;
  const spans = runsOf(hours).map(([first, last]) => `from ${clock(first, 0)} to ${clock(last, 59)}`);
  const within = spans.length > 2 ? `in the hours ${ranges(hours, String)}` : listed(spans);
  return `${minuteStep === undefined || minuteStep === 60 ? `at ${past} of each hour` : every(minuteStep * 60)} ${within}`;
}

/** Empty for every day. If both fields for days are set, a day needs to match only one of them. */
function dayWords({ day, weekday }: CronFields): string {
  const isEither = !day.isStar && !weekday.isStar;
  const [isEveryDate, isEveryWeekday] = [day.values.size === 31, weekday.values.size === 7];
  if (isEither && (isEveryDate || isEveryWeekday)) return '';
  const dates = `on ${day.values.size === 1 ? 'day' : 'days'} ${ranges(sorted(day), String)} of the month`;
  const weekdays = `on ${ranges(sorted(weekday), (each) => WEEKDAYS[each] ?? '')}`;
  return [...(isEveryDate ? [] : [dates]), ...(isEveryWeekday ? [] : [weekdays])].join(' and also ');
}

function sorted({ values }: CronField): readonly number[] {
  return [...values].sort((a, b) => a - b);
}

/** The distance between values that begin at 0 and divide the period evenly. */
function stepOf(values: readonly number[], period: number): number | undefined {
  const step = period / values.length;
  return values.every((value, index) => value === index * step) ? step : undefined;
}

function runsOf(values: readonly number[]): readonly (readonly [first: number, last: number])[] {
  const lasts = values.filter((value) => !values.includes(value + 1));
  return values.filter((value) => !values.includes(value - 1)).map((first, index) => [first, lasts[index] ?? first]);
}

function ranges(values: readonly number[], name: (value: number) => string): string {
  const parts = runsOf(values).flatMap(([first, last]) =>
    last - first > 1 ? [`${name(first)} to ${name(last)}`] : [...new Set([first, last])].map(name),
  );
  return listed(parts, Infinity);
}

function clock(hour: number, minute: number): string {
  return [hour, minute].map((part) => String(part).padStart(2, '0')).join(':');
}
