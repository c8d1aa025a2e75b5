// Tests that dates without a zone are in UTC.
import { expect, test } from 'vitest';
import { dateOf } from './calendar.ts';
import { parseDateMs } from './parse-date.ts';

test.each([
  ['2026', '2026-01-01T00:00'],
  ['2026-03-04', '2026-03-04T00:00'],
  ['2026-03-04T05:06', '2026-03-04T05:06'],
  ['2026-03-04T05:06:00Z', '2026-03-04T05:06'],
  ['2026-03-04T05:06:00+02:00', '2026-03-04T03:06'],
  ['2026-03-04 05:06', '2026-03-04T05:06'],
  ['4 Mar 2026 05:06 EST', '2026-03-04T10:06'],
  ['4 Mar 2026 05:06 (EST)', '2026-03-04T05:06'],
])('%s is %s', (text, utc) => expect(new Date(parseDateMs(text)).toISOString().slice(0, 16)).toBe(utc));

test.each([
  ['1970-01-01T00:00:01Z', 1_000_000],
  ['1970-01-01T00:00:01.5Z', 1_500_000],
  ['1970-01-01T00:00:00.123456789Z', 123_456],
  ['2031-12-25T13:47:59Z', Date.UTC(2031, 11, 25, 13, 47, 59) * 1000],
  ['never', Number.NaN],
])('the timestamp %s is %d µs', (text, us) => expect(dateOf(text)).toBe(us));
