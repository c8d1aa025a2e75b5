// Checks that the edits between two lists of lines are right and as short as possible.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { findEdits } from './line-edits.ts';

function show(before: readonly string[], after: readonly string[]): readonly string[] {
  return findEdits(before, after).map(({ from, to, newFrom, newTo }) => `${from}-${to} ${newFrom}-${newTo}`);
}

test.each([
  ['', '', []],
  ['abc', 'abc', []],
  ['', 'ab', ['0-0 0-2']],
  ['ab', '', ['0-2 0-0']],
  ['abc', 'axc', ['1-2 1-2']],
  ['abc', 'xyz', ['0-3 0-3']],
  ['aa', 'aaa', ['2-2 2-3']],
  ['aaa', 'aa', ['2-3 2-2']],
  ['ab', 'ba', ['0-1 0-0', '2-2 1-2']],
  ['abcde', 'xbcdyz', ['0-1 0-1', '4-5 4-6']],
])('from %j to %j the edits are %j', (before, after, edits) => {
  expect(show(before.split(''), after.split(''))).toEqual(edits);
});

/** The fewest insertions and deletions, by trying all. */
function distance([first, ...before]: readonly string[], after: readonly string[]): number {
  if (first === undefined) return after.length;
  const at = after.indexOf(first);
  return Math.min(
    1 + distance(before, after),
    at < 0 ? Number.POSITIVE_INFINITY : at + distance(before, after.slice(at + 1)),
  );
}

test('the edits lead to the second list with the fewest changes', async () => {
  const lines = fc.array(fc.constantFrom('a', 'b', 'c'), { maxLength: 9 });
  const isShortest = fc.property(lines, lines, (before, after) => {
    const edits = findEdits(before, after);
    const edited = edits.reduceRight(
      (list, { from, to, newFrom, newTo }) => list.toSpliced(from, to - from, ...after.slice(newFrom, newTo)),
      before,
    );
    expect(edited).toEqual(after);
    expect(edits.reduce((sum, { from, to, newFrom, newTo }) => sum + to - from + newTo - newFrom, 0)).toBe(
      distance(before, after),
    );
  });
  await fc.assert(isShortest, { seed: 1, numRuns: 300 });
});

test('above 2,000 changes, all between the common start and end is one edit', () => {
  const many = (length: number): readonly string[] => Array.from({ length }, () => 'old');
  const after = ['start', 'kept', 'new', 'end'];
  expect(show(['start', ...many(1999), 'kept', 'end'], after)).toEqual(['1-2000 1-1', '2001-2001 2-3']);
  expect(show(['start', ...many(2000), 'kept', 'end'], after)).toEqual(['1-2002 1-3']);
});
