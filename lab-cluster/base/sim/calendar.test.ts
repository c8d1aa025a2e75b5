// Tests that virtual times convert to dates and back, whatever date the cluster began with.
import { describe, expect, test } from 'vitest';
import { Calendar } from './calendar.ts';

describe('calendar', () => {
  test('begins in 2026 unless it gets another date', () => {
    expect(new Calendar().timestamp(61_500_000)).toBe('2026-01-01T00:01:01Z');
    const calendar = new Calendar(Date.UTC(2031, 11, 31, 23, 59, 58) + 700);
    expect(calendar.timestamp(0)).toBe('2031-12-31T23:59:58Z');
    expect(calendar.microTimestamp(2_000_001)).toBe('2032-01-01T00:00:00.000001Z');
    expect(calendar.dateUs(2_500_000)).toBe(Date.UTC(2032, 0, 1) * 1000 + 500_000);
  });

  test('reads a date that it wrote as the same instant, and earlier dates as times before the start', () => {
    const calendar = new Calendar(Date.UTC(2028, 1, 29));
    for (const second of [0, 1, 86_399, 86_400, 40_000_000]) {
      expect(calendar.instantOf(calendar.timestamp(second * 1_000_000))).toBe(second * 1_000_000);
      expect(calendar.instantOf(calendar.microTimestamp(second * 1_000_000 + 7))).toBe(second * 1_000_000 + 7);
    }
    expect(calendar.instantOf('2028-02-28T23:59:59Z')).toBe(-1_000_000);
  });

  test('set forward, it keeps every earlier text and leaves the missed time out of deadlines, but not out of dates', () => {
    const calendar = new Calendar();
    const before = [0, 9_000_000, 10_400_000].map((us) => [us, calendar.timestamp(us)] as const);
    calendar.setForward(10_500_000, 3600);
    calendar.setForward(20_000_000, 60);
    for (const [us, text] of before) expect(calendar.timestamp(us)).toBe(text);
    expect([calendar.timestamp(10_600_000), calendar.timestamp(19_000_000), calendar.timestamp(20_000_000)]).toEqual([
      '2026-01-01T01:00:10Z',
      '2026-01-01T01:00:19Z',
      '2026-01-01T01:01:20Z',
    ]);
    for (const second of [0, 9, 10, 11, 19, 20, 21, 5_000])
      expect(calendar.instantOf(calendar.timestamp(second * 1_000_000))).toBe(second * 1_000_000);
    // A time that no clock ever showed.
    expect(calendar.instantOf('2026-01-01T00:30:00Z')).toBe(10_000_000);
    expect(calendar.dateUs(21_000_000) - calendar.dateUs(9_000_000)).toBe(3_672_000_000);
  });

  test('set forward every second, it still reads back each instant', () => {
    const calendar = new Calendar();
    const times = Array.from({ length: 1_000 }, (_, second) => {
      if (second > 0) calendar.setForward(second * 1_000_000, 1 + (second % 3));
      return calendar.timestamp(second * 1_000_000);
    });
    expect(times.map((time) => calendar.instantOf(time) / 1_000_000)).toEqual(times.map((_, second) => second));
  });
});
