// Tests the condition that says whether a budget allows an eviction.
import { expect, test } from 'vitest';
import { isConditionCurrent, withDisruptionAllowed, withSyncFailed } from './disruption-allowed.ts';

const other = { type: 'Other', status: 'True' } as const;
const counts = { disruptionsAllowed: 1, currentHealthy: 2, desiredHealthy: 1, expectedPods: 2, observedGeneration: 3 };
const allowed = withDisruptionAllowed({ ...counts, conditions: [other] }, 'first');
const exhausted = withDisruptionAllowed({ ...allowed, disruptionsAllowed: 0 }, 'second');
const failed = withSyncFailed({ ...exhausted, disruptionsAllowed: 1 }, 'why', 'third');

test('follows the number of allowed disruptions, and keeps its time while its status stays', () => {
  const condition = { type: 'DisruptionAllowed', observedGeneration: 3, message: '' };
  expect([allowed, exhausted, failed].map(({ conditions }) => conditions)).toEqual([
    [other, { ...condition, status: 'True', reason: 'SufficientPods', lastTransitionTime: 'first' }],
    [other, { ...condition, status: 'False', reason: 'InsufficientPods', lastTransitionTime: 'second' }],
    [other, { ...condition, status: 'False', reason: 'SyncFailed', message: 'why', lastTransitionTime: 'second' }],
  ]);
  expect(failed.disruptionsAllowed).toBe(0);
});

test('is stale if it is missing, failed, or about another number or generation', () => {
  expect([allowed, exhausted].map(isConditionCurrent)).toEqual([true, true]);
  const stale = [
    counts,
    failed,
    { ...allowed, disruptionsAllowed: 0 },
    { ...exhausted, disruptionsAllowed: 1 },
    { ...allowed, observedGeneration: 4 },
  ];
  expect(stale.filter(isConditionCurrent)).toEqual([]);
});
