// Tests the texts about the reachable past, and the limits of its memory.
import { expect, test } from 'vitest';
import { historyLimits } from './history-limits.ts';
import { reachText } from './reach.ts';

test('names keyframes and a full log only if there are some', () => {
  const reach = {
    oldest: { revision: 1, timeUs: 0 },
    complete: { revision: 9, timeUs: 3_725_999_999 },
    rewindFromUs: 1_000_000,
    archiveBytes: 0,
  };
  expect([
    ...reachText({ ...reach, keyframes: 0 }),
    ...reachText({ ...reach, keyframes: 4, rewindBeforeUs: 60_000_000 }),
  ]).toEqual([
    'You can view or restore any revision since revision 9 (01:02:05).',
    'You can rewind to any moment from 00:00:01 to now.',
    'You can view or restore any revision since 9 (01:02:05), and some earlier ones.',
    'You can rewind from 00:00:01 to 00:01:00, when the log of inputs became full.',
  ]);
});

test('inputs and revisions each get half of the memory', () => {
  expect(historyLimits(2)).toMatchObject({ inputLimit: { count: 4096, bytes: 2 ** 20 }, archiveBytes: 2 ** 20 });
});
