// Tests the words for quantities and durations.
import { expect, test } from 'vitest';
import { amountOf, duration } from './amounts.ts';

test.each([
  ['cpu', '0', 'no CPU'],
  ['cpu', '1m', '0.1% of a CPU core'],
  ['cpu', '70m', '7% of a CPU core'],
  ['cpu', '0.5', 'half a CPU core'],
  ['cpu', '1000m', '1 CPU core'],
  ['cpu', '1100m', '1.1 CPU cores'],
  ['memory', '1Gi', '1 gibibyte of memory'],
  ['memory', '1536Mi', '1.5 gibibytes of memory'],
  ['memory', '1100Mi', '1100 mebibytes of memory'],
  ['memory', '129e6', '129 megabytes of memory'],
  ['memory', '512', '512 bytes of memory'],
  ['memory', '128m', '0.128 bytes of memory'],
  ['nvidia.com/gpu', '2', '2 of nvidia.com/gpu'],
])('%s: %s is %s', (resource, quantity, words) => {
  expect(amountOf(resource, quantity)).toBe(words);
});

test('a duration uses the largest unit that is exact', () => {
  expect([0, 1, 60, 90, 7200, 86_400].map(duration)).toEqual([
    '0 seconds',
    '1 second',
    '1 minute',
    '90 seconds',
    '2 hours',
    '1 day',
  ]);
});
