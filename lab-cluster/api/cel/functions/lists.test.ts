// Tests the functions on lists, sets and optional values.
import { describe, expect, test } from 'vitest';
import { valueOf } from '../../../testing/fixtures/cel-answers.ts';
import { testLines } from '../../../testing/fixtures/line-table.ts';

describe('lists', () => {
  const table = `
    [[1], [1, 2], [1, 1], [1, 1, 2, 2]].map(l, l.isSorted()) => [true, true, true, true]
    [[2, 1], [1, 3, 2], [1, 1, 0]].map(l, l.isSorted()) => [false, false, false]
    [].isSorted() => true
    [['a', 'a'].isSorted(), [true, false].isSorted(), [b'a', b'b'].isSorted(), [2.0, 1.5].isSorted()] => [true, false, true, false]
    [one, text].isSorted() => error: no such overload
    [[2, 3, 1].max(), [2, 1, 3].min()] => [3, 1]
    [['b', 'c', 'a'].max(), ['b', 'a', 'c'].min()] => ["c", "a"]
    [[one, dyn(1.0)].max(), [one, dyn(1.0)].min()] => [1, 1]
    [1u, 2u].max() => 2u
    [timestamp(2), timestamp(1)].min() => 1970-01-01T00:00:01.000Z
    [].min() => error: min called on empty list
    [one, text].max() => error: no such overload
    [1, 2, 4].sum() => 7
    [1u, 2u].sum() => 3u
    [1.5, 2.0].sum() => 3.5
    [duration('1ns'), duration('2ns')].sum() => 3ns
    [1].filter(x, false).sum() => 0
    [1.0].filter(x, false).sum() => 0.0
    [9223372036854775807, 1, -5].sum() => error: integer overflow
    [7, 8, 9].map(x, [7, 8, 7].indexOf(x)) => [0, 1, -1]
    [7, 8, 9].map(x, [7, 8, 7].lastIndexOf(x)) => [2, 1, -1]
    [[1, 2].first(), [1, 2].last(), [3].last()] => [some(1), some(2), some(3)]
    [[].first(), [].last()] => [none, none]
    [nil].first() => some(null)`;
  testLines(table, valueOf);
});

describe('sets', () => {
  const table = `
    [[1], [2, 1, 1], [1, 3], [3]].map(l, sets.contains([1, 2], l)) => [true, true, false, false]
    sets.contains([], []) => true
    [[2, 1, 1], [1], [1, 2, 3]].map(l, sets.equivalent([1, 2], l)) => [true, false, false]
    [[2, 3], [3], [1, 2]].map(l, sets.intersects([1, 2], l)) => [true, false, true]
    sets.intersects([1], []) => false
    sets.contains([[1], [2]], [[2]]) => true`;
  testLines(table, valueOf);
});

describe('optional values', () => {
  const table = `
    optional.of(0) => some(0)
    [optional.of(1).hasValue(), optional.none().hasValue()] => [true, false]
    optional.of(null).value() => null
    optional.of(1).or(optional.of(1 / 0)) => some(1)
    optional.none().or(optional.of(2)) => some(2)
    optional.of(1).orValue(1 / 0) => 1
    optional.none().orValue(2) => 2
    optional.of(1 / 0).orValue(2) => error: division by zero
    optional.unwrap([optional.of(1), pod.?nosuch.optMap(x, 0), optional.of(2)]) => [1, 2]
    [pod.?name, pod.?nosuch].unwrapOpt() => ["web"]
    one.hasValue() => error: no such overload: hasValue(int)
    dyn(ip('::1')).hasValue() => error: no such overload: hasValue(net.IP)`;
  testLines(table, valueOf);
});

test.each([
  ['null', 'true'],
  ['false', 'true'],
  ["''", "' '"],
  ['0', '-1'],
  ['0u', '1u'],
  ['0.0', '0.1'],
  ["b''", "b'a'"],
  ['[]', '[0]'],
  ['{}', '{0: 0}'],
  ["duration('0s')", "duration('1ns')"],
])('optional.ofNonZeroValue drops %s and keeps %s', (zero, other) => {
  expect(valueOf(`optional.ofNonZeroValue(${zero})`)).toBe('none');
  expect(valueOf(`optional.ofNonZeroValue(${other})`)).toBe(`some(${valueOf(other)})`);
});
