// Tests how CEL reads, prints and splits timestamps and durations.
import { describe, expect, test } from 'vitest';
import { valueOf } from '../../../testing/fixtures/cel-answers.ts';
import { testLines } from '../../../testing/fixtures/line-table.ts';

describe('durations', () => {
  const table = `
    ['0', '1ns', '1us', '1µs', '1ms', '+1s', '-1m', '1h'].map(s, duration(s)) => [0ns, 1ns, 1000ns, 1000ns, 1000000ns, 1000000000ns, -60000000000ns, 3600000000000ns]
    ['1h30m', '.5s', '1.25m', '-0.5s', '0s', '1ns'].map(s, string(duration(s))) => ["5400s", "0.5s", "75s", "-0.5s", "0s", "0.000000001s"]
    duration('1') => 10: invalid duration argument
    duration('1d') => 10: invalid duration argument
    duration('') => 10: invalid duration argument
    duration('2562048h') => 10: invalid duration argument
    [duration('2h59m59s')].map(d, [d.getHours(), d.getMinutes(), d.getSeconds()]) => [[2, 179, 10799]]
    duration('1.5s').getMilliseconds() => 1500
    duration('-90m').getHours() => -1`;
  testLines(table, valueOf);
});

describe('timestamps', () => {
  const table = `
    timestamp('2024-02-29T23:59:59Z') => 2024-02-29T23:59:59.000Z
    timestamp('2024-01-01T00:00:00.25-01:30') => 2024-01-01T01:30:00.250Z
    timestamp('0001-01-01T00:00:00Z') => 0001-01-01T00:00:00.000Z
    timestamp('0099-12-31T00:00:00Z').getDayOfYear() => 364
    string(timestamp('2024-01-01T00:00:00.1234567891Z')) => "2024-01-01T00:00:00.123456789Z"
    string(timestamp('1969-12-31T23:59:59.5-01:30')) => "1969-12-31T23:59:59.5-01:30"
    string(timestamp('1969-12-31T23:59:59.5Z')) => "1969-12-31T23:59:59.5Z"
    timestamp('2023-02-29T00:00:00Z') => 11: invalid timestamp argument
    timestamp('2024-13-01T00:00:00Z') => 11: invalid timestamp argument
    timestamp('2024-01-01T24:00:00Z') => 11: invalid timestamp argument
    timestamp('2024-01-01T00:60:00Z') => 11: invalid timestamp argument
    timestamp('2024-01-01T00:00:60Z') => 11: invalid timestamp argument
    timestamp('2024-01-01T00:00:00') => 11: invalid timestamp argument
    timestamp('2024-01-01') => 11: invalid timestamp argument
    timestamp('9999-12-31T23:59:59-01:00') => 11: invalid timestamp argument
    timestamp('1969-12-31T23:59:59.9995Z').getMilliseconds() => 999
    timestamp(0).getHours('Mars/Olympus') => error: unknown time zone Mars/Olympus`;
  testLines(table, valueOf);
});

test.each([
  ['', [2024, 11, 365, 30, 31, 2, 23, 45, 6, 789]],
  ["'UTC'", [2024, 11, 365, 30, 31, 2, 23, 45, 6, 789]],
  ["'+00:30'", [2025, 0, 0, 0, 1, 3, 0, 15, 6, 789]],
  ["'-02:15'", [2024, 11, 365, 30, 31, 2, 21, 30, 6, 789]],
  ["'Asia/Tokyo'", [2025, 0, 0, 0, 1, 3, 8, 45, 6, 789]],
])('splits a timestamp in the zone (%s)', (zone, expected) => {
  const parts = [
    'FullYear',
    'Month',
    'DayOfYear',
    'DayOfMonth',
    'Date',
    'DayOfWeek',
    'Hours',
    'Minutes',
    'Seconds',
    'Milliseconds',
  ];
  expect(parts.map((part) => Number(valueOf(`timestamp('2024-12-31T23:45:06.789Z').get${part}(${zone})`)))).toEqual(
    expected,
  );
});
