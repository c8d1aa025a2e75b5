// Tests the dates of schedules, also where clocks change. The expected dates follow from the rules of robfig/cron and
// of the zones.
import { describe, expect, test } from 'vitest';
import { printedWallTime } from '../../shared/time/wall-clock.ts';
import { nextRun } from './next-run.ts';
import { parseSchedule } from './schedule.ts';

function runsAfter(text: string, after: string, { count = 1, zone = 'UTC' } = {}): readonly string[] {
  const schedule = parseSchedule(text, zone);
  if ('problem' in schedule) throw new Error(schedule.problem);
  const runs: string[] = [];
  for (
    let at = nextRun(schedule, Date.parse(after) / 1000);
    at !== undefined && runs.length < count;
    at = nextRun(schedule, at)
  )
    runs.push(printedWallTime(zone, at));
  return runs;
}

describe('a schedule', () => {
  test.each([
    ['* * * * *', '2026-01-01T00:00:00Z', ['2026-01-01T00:01:00Z', '2026-01-01T00:02:00Z']],
    ['* * * * *', '2026-01-01T00:00:59.9Z', ['2026-01-01T00:01:00Z', '2026-01-01T00:02:00Z']],
    [
      '*/20 9-10 * * *',
      '2026-01-01T09:25:00Z',
      ['2026-01-01T09:40:00Z', '2026-01-01T10:00:00Z', '2026-01-01T10:20:00Z'],
    ],
    ['50/5 * * * *', '2026-01-01T00:00:00Z', ['2026-01-01T00:50:00Z', '2026-01-01T00:55:00Z', '2026-01-01T01:50:00Z']],
    ['30 6-16/4 * * 1-5', '2026-01-02T14:30:00Z', ['2026-01-05T06:30:00Z', '2026-01-05T10:30:00Z']],
    ['@hourly', '2026-01-31T23:10:00Z', ['2026-02-01T00:00:00Z']],
    ['@weekly', '2026-01-01T00:00:00Z', ['2026-01-04T00:00:00Z']],
    ['@yearly', '2026-01-01T00:00:00Z', ['2027-01-01T00:00:00Z']],
    ['0 0 29 feb ?', '2026-01-01T00:00:00Z', ['2028-02-29T00:00:00Z', '2032-02-29T00:00:00Z']],
    ['@every 1h30m', '2026-01-01T00:00:10Z', ['2026-01-01T01:30:10Z', '2026-01-01T03:00:10Z']],
  ])('%s after %s runs at %j', (text, after, expected) => {
    expect(runsAfter(text, after, { count: expected.length })).toEqual(expected);
  });

  test('runs on either day if both the day of the month and the weekday are given', () => {
    const dates = runsAfter('0 0 13 * fri', '2026-01-01T00:00:00Z', { count: 4 });
    expect(dates.map((date) => date.slice(0, 10))).toEqual(['2026-01-02', '2026-01-09', '2026-01-13', '2026-01-16']);
  });

  test('must match both days if one of them is a star, but not if the star has a step', () => {
    expect(runsAfter('0 0 * * fri', '2026-01-03T00:00:00Z')).toEqual(['2026-01-09T00:00:00Z']);
    expect(runsAfter('0 0 */10 * fri', '2026-01-03T00:00:00Z')).toEqual(['2026-01-09T00:00:00Z']);
    expect(runsAfter('0 0 */10 * fri', '2026-01-09T00:00:00Z')).toEqual(['2026-01-11T00:00:00Z']);
  });

  test('never runs on a day that does not exist', () => {
    expect(runsAfter('59 23 31 2 *', '2026-01-01T00:00:00Z')).toEqual([]);
  });
});

describe('a schedule in a time zone', () => {
  test.each([
    ['Europe/Berlin', '0 9 * * *', '2026-01-01T00:00:00Z', '2026-01-01T09:00:00+01:00'],
    ['Europe/Berlin', '0 9 * * *', '2026-07-01T00:00:00Z', '2026-07-01T09:00:00+02:00'],
    ['America/New_York', '0 9 * * *', '2026-07-01T00:00:00Z', '2026-07-01T09:00:00-04:00'],
    ['Asia/Kolkata', '30 4 * * *', '2026-07-01T00:00:00Z', '2026-07-02T04:30:00+05:30'],
    ['Australia/Sydney', '0 0 1 1 *', '2025-06-01T00:00:00Z', '2026-01-01T00:00:00+11:00'],
    ['Australia/Sydney', '0 0 1 7 *', '2025-06-01T00:00:00Z', '2025-07-01T00:00:00+10:00'],
    ['Europe/Dublin', '0 12 1 7 *', '2026-01-01T00:00:00Z', '2026-07-01T12:00:00+01:00'],
  ])('%s: %s after %s runs at %s', (zone, text, after, expected) => {
    expect(runsAfter(text, after, { zone })).toEqual([expected]);
  });

  test('skips a time that a clock change skips', () => {
    const zone = 'Europe/Berlin';
    expect(runsAfter('30 2 * * *', '2026-03-28T03:00:00Z', { zone })).toEqual(['2026-03-30T02:30:00+02:00']);
    expect(runsAfter('0 * * * *', '2026-03-29T00:00:00Z', { zone, count: 2 })).toEqual([
      '2026-03-29T03:00:00+02:00',
      '2026-03-29T04:00:00+02:00',
    ]);
  });

  test('runs twice at a time that a clock change repeats', () => {
    const runs = runsAfter('30 2 * * *', '2026-10-24T12:00:00Z', { zone: 'Europe/Berlin', count: 3 });
    expect(runs).toEqual(['2026-10-25T02:30:00+02:00', '2026-10-25T02:30:00+01:00', '2026-10-26T02:30:00+01:00']);
  });

  test('runs on a day whose midnight a clock change skips', () => {
    expect(runsAfter('0 6 * * *', '2026-03-07T12:00:00Z', { zone: 'America/Havana' })).toEqual([
      '2026-03-08T06:00:00-04:00',
    ]);
    expect(runsAfter('0 6 * * *', '2026-04-23T12:00:00Z', { zone: 'Africa/Cairo' })).toEqual([
      '2026-04-24T06:00:00+03:00',
    ]);
  });
});
