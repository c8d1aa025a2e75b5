// Tests when a saved cluster continues at its own date.
import { expect, test } from 'vitest';
import type { SavedState } from '../index.ts';
import { savedDate } from './saved-date.ts';

const YEAR_2100_S = Date.UTC(2100, 0, 1) / 1000;
const CENTURY_US = 100 * 365 * 86_400e6;

test.each<[number | undefined, number, boolean]>([
  [YEAR_2100_S, 0, true],
  [YEAR_2100_S + 1, 0, false],
  [1_000_000_000, 0, false],
  [1_000_000_000, CENTURY_US, true],
  [0, CENTURY_US, false],
  [undefined, CENTURY_US, false],
])('a cluster that began at %s s and ran for %i µs keeps its date: %s', (seconds, timeUs, isKept) => {
  const state = { timeUs, files: seconds === undefined ? {} : { date: String(seconds) } } as SavedState;
  expect(savedDate(state)).toEqual(isKept ? { calendarMs: Number(seconds) * 1000 } : {});
});
