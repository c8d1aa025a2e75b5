// Tests the functions that cut, flatten and sort lists. The cases of mutating policies have their errors.
import { expect, test } from 'vitest';
import { costOf, valueOf } from '../../../testing/fixtures/cel-answers.ts';
import { testLines } from '../../../testing/fixtures/line-table.ts';
import { RELEASES } from '../../shared/releases/release.ts';
import { readExpression } from '../environment.ts';

testLines(
  `
    ['b', 'a', 'b'].distinct().sort() => ["a", "b"]
    ['ccc', 'a', 'bb'].sortBy(s, size(s)).reverse() => ["ccc", "bb", "a"]
    [[[1]], [[2]]].flatten() => [[1], [2]]
    [[[1]], [[2]]].flatten(2) => [1, 2]
    [[1]].flatten(0) => [[1]]
    [lists.range(2000)].map(l, l.map(x, l).flatten().size()) => error: operation cancelled: actual cost limit exceeded
    [lists.range(-1), lists.range(3).slice(1, 3)] => [[], [1, 2]]
    lists.range(9000000000000) => error: operation cancelled: actual cost limit exceeded`,
  valueOf,
);

test('sorting costs the square of the length', () => {
  expect(['[1, 2, 3].sort()', '[1, 2, 3].reverse()'].map((text) => costOf(text))).toEqual([29, 14]);
});

test.each(['[1].sort()', '[1].sortBy(x, x)'])('a new expression can use %s from 1.35', (text) => {
  expect(
    RELEASES.filter((release) => 'problem' in readExpression(text, new Map(), release)).map(({ minor }) => minor),
  ).toEqual(['1.34']);
});
