// Compares the matching blocks of two texts with those of a simple exhaustive search.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { costOf, growthOf, MAX_GROWTH } from '../../../testing/growth.ts';
import { diffOfValues, type Match, matchingBlocks } from './line-diff.ts';

/** The first of the longest common blocks in a range, and then those before and after it. */
function everyBlock(
  a: readonly string[],
  b: readonly string[],
  [alo, ahi, blo, bhi]: readonly number[] = [0, a.length, 0, b.length],
): Match[] {
  const [from, to, low, high] = [alo ?? 0, ahi ?? 0, blo ?? 0, bhi ?? 0];
  let best: Match = { a: from, b: low, size: 0 };
  for (let i = from; i < to; i++)
    for (let j = low; j < high; j++) {
      let size = 0;
      while (i + size < to && j + size < high && a[i + size] === b[j + size]) size++;
      if (size > best.size) best = { a: i, b: j, size };
    }
  if (best.size === 0) return [];
  return [
    ...everyBlock(a, b, [from, best.a, low, best.b]),
    best,
    ...everyBlock(a, b, [best.a + best.size, to, best.b + best.size, high]),
  ];
}

/** The lines that both texts share, as pairs of line numbers. */
const pairs = (blocks: readonly Match[]): string[] =>
  blocks.flatMap(({ a, b, size }) => Array.from({ length: size }, (_, at) => `${a + at}=${b + at}`));

test('finds the same blocks as an exhaustive search', async () => {
  const lines = fc.array(fc.constantFrom('a', 'b', 'c', 'd'), { maxLength: 30 });
  await fc.assert(
    fc.property(lines, lines, (a, b) => {
      expect(pairs(matchingBlocks(a, b))).toEqual(pairs(everyBlock(a, b)));
    }),
    { numRuns: 500 },
  );
});

test('takes nearly linear time for long texts with many equal blocks', async () => {
  const items = (count: number, image: string): object[] =>
    Array.from({ length: count }, (_, at) => ({ name: `c${at}`, image, policy: 'x' }));
  const costAt = (count: number): Promise<number> =>
    costOf(() => expect(diffOfValues(items(count, 'x'), items(count, 'y')).split('\n').length).toBeGreaterThan(count));
  expect(await growthOf(10_000, costAt)).toBeLessThan(MAX_GROWTH);
});
