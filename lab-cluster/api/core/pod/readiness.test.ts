// Tests when a pod is available.
import { expect, it } from 'vitest';
import { Calendar } from '../../../base/sim/calendar.ts';
import { isPodAvailable, isPodReady } from './readiness.ts';
import type { Pod } from './types.ts';

const SECOND = 1_000_000;
const calendar = new Calendar();

it('a pod is available once it has been ready for minReadySeconds', () => {
  const status: Pod['status'] = {
    conditions: [{ type: 'Ready', status: 'True', lastTransitionTime: calendar.timestamp(10 * SECOND) }],
  };
  const one = { status } as Pod;
  expect(isPodReady(one)).toBe(true);
  expect(isPodAvailable(one, 0, { nowUs: 10 * SECOND, calendar })).toBe(true);
  expect(isPodAvailable(one, 5, { nowUs: 14 * SECOND, calendar })).toBe(false);
  expect(isPodAvailable(one, 5, { nowUs: 15 * SECOND, calendar })).toBe(true);
});
