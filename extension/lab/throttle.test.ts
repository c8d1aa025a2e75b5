// Tests that a throttled action runs at most once per interval, and that it can be cancelled.
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { startClock, stopClock } from '../test/stand-in/clock.ts';
import { throttle } from './throttle.ts';

beforeEach(startClock);
afterEach(stopClock);

test('the first call acts at once, and later ones together when the interval has passed', () => {
  vi.advanceTimersByTime(1000);
  const start = performance.now();
  const times: number[] = [];
  const ask = throttle(100, () => times.push(performance.now() - start));
  for (const pauseMs of [30, 30, 500, 10, 500]) {
    ask();
    vi.advanceTimersByTime(pauseMs);
  }
  expect(times).toEqual([0, 100, 560, 660]);
});

test('dispose cancels the pending call only', () => {
  let count = 0;
  const ask = throttle(100, () => count++);
  ask();
  ask.dispose();
  vi.advanceTimersByTime(200);
  expect(count).toBe(0);
  ask();
  vi.advanceTimersByTime(200);
  expect(count).toBe(1);
});
