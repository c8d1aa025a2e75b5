// Tests the paths with which users name fields, such as `containers[name=web].image`.
import { expect, test } from 'vitest';
import { changedFields, fieldText, readFieldPattern, valuesAt } from './field-pattern.ts';

const OBJECT = {
  labels: { 'a.b': 'c' },
  nothing: null,
  items: [{ name: 'a', port: 1 }, { name: 'b', type: 'T', port: 2 }, { name: 'b', port: 0 }, { name: 'c]' }],
};

test.each([
  ['items[1].port', [2]],
  ['.items[*].port', [1, 2, 0]],
  ['items[name=b].port', [2, 0]],
  ['items[port=1].name', ['a']],
  ['labels["a.b"]', ['c']],
  ['labels[*]', ['c']],
  ['items[9]', []],
  ['nothing', []],
  ['labels.constructor', []],
  ['items[0].name.length', []],
])('%s selects %j', (text, expected) => {
  expect(valuesAt(OBJECT, readFieldPattern(text).pattern)).toEqual(expected);
});

test('stops reading where the path ends, and selects nothing in an absent object', () => {
  expect(readFieldPattern('a[0] == 1')).toEqual({ pattern: ['a', 0], rest: ' == 1' });
  expect(valuesAt(undefined, [])).toEqual([]);
});

test.each([
  [['items', 0, 'port'], 'items[name=a].port'],
  [['items', 1], 'items[type=T]'],
  [['items', 2], 'items[2]'],
  [['items', 3], 'items[3]'],
  [['labels', 'a.b'], 'labels["a.b"]'],
])('names %j by a unique key if it has one', (path, expected) => {
  expect(fieldText(OBJECT, path)).toBe(expected);
});

test('lists changed, added and removed fields, but no moved items or bookkeeping', () => {
  const before = {
    metadata: { resourceVersion: '1', managedFields: [1] },
    old: 1,
    list: [{ name: 'a', n: 1 }, { name: 'b' }],
  };
  const after = {
    metadata: { resourceVersion: '2' },
    fresh: false,
    none: null,
    list: [{ name: 'b' }, { name: 'a', n: 2 }],
  };
  expect(changedFields(before, after)).toEqual([
    { path: 'fresh', after: false },
    { path: 'list[name=a].n', before: 1, after: 2 },
    { path: 'old', before: 1 },
  ]);
});
