// Tests equality and concatenation of lists whose schema calls them sets or maps.
import { describe, expect, test } from 'vitest';
import { valueOf } from '../../testing/fixtures/cel-answers.ts';
import { testLines } from '../../testing/fixtures/line-table.ts';
import { BASE_RELEASE, NEWEST_RELEASE } from '../shared/releases/release.ts';
import { unorderedList } from './unordered-lists.ts';
import { fromJson } from './values.ts';

describe('sets', () => {
  const table = `
    set == ['b', 'a'] => true
    ['b', 'a'] == set => false
    set == ['a', 'c'] => false
    set == ['a'] => false
    set + ['c', 'a'] => ["a", "b", "c"]
    set + ['c'] == ['c', 'b', 'a'] => true
    size(set + [b'a', b'b', b'a']) => 4
    size(set + [timestamp(1), timestamp(2), timestamp(1)]) => 4
    size(set + [duration('1s'), duration('2s'), duration('1s')]) => 4
    size(set + [[1, 2], [2, 1], [1, 2]]) => 4
    size(set + [{'a': 1, 'b': 2}, {'b': 2, 'a': 1}, {'a': 2, 'b': 1}]) => 4`;
  testLines(table, withLists);
});

describe('maps', () => {
  const table = `
    ports == [{'id': 2, 'port': 53}, {'id': 1, 'port': 80}] => true
    ports == [{'id': 2, 'port': 53}, {'id': 1, 'port': 81}] => false
    ports == [{'id': 2, 'port': 53}, {'id': 3, 'port': 80}] => false
    (ports + [{'id': 3, 'port': 22}, {'id': 1, 'port': 81}]).map(p, p.port) => [81, 53, 22]`;
  testLines(table, withLists);
});

test.each(["set == ['a', 'a']", 'ports == [ports[0], ports[0]]'])('%s is true only in older releases', (expression) => {
  expect([BASE_RELEASE, NEWEST_RELEASE].map((release) => withLists(expression, release))).toEqual(['true', 'false']);
});

function withLists(expression: string, release = BASE_RELEASE): string {
  const ports = [fromJson({ id: 1, port: 80 }), fromJson({ id: 2, port: 53 })];
  return valueOf(expression, { set: unorderedList(['a', 'b'], release), ports: unorderedList(ports, release, ['id']) });
}
