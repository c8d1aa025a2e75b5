// Tests which objects count as having the same layout.
import { expect, test } from 'vitest';
import { LayoutCache } from './layout.ts';

function isShared(one: object, other: object): boolean {
  const cache = new LayoutCache<object>();
  return cache.get(one, () => ({})) === cache.get(other, () => ({}));
}

test('objects that differ only in values outside of lists share a result', () => {
  expect(
    isShared(
      { name: 'a', spec: { size: 1, ports: [{ port: 80 }] } },
      { name: 'b', spec: { size: 2, ports: [{ port: 80 }] } },
    ),
  ).toBe(true);
});

test.each([
  ['another key', { a: 1 }, { b: 1 }],
  ['another nesting', { a: { b: 1 }, c: 1 }, { a: { b: 1, c: 1 } }],
  ['another value in a list', { a: [{ port: 80 }] }, { a: [{ port: 81 }] }],
  ['a list instead of an object', { a: {} }, { a: [] }],
  ['null instead of a value', { a: 1 }, { a: null }],
])('an object with %s gets its own result', (_, one, other) => {
  expect(isShared(one, other)).toBe(false);
});

test('large objects are not remembered', () => {
  for (const large of [{ a: ['x'.repeat(1000)] }, { a: Array.from({ length: 1000 }, () => 1) }])
    expect(isShared(large, large)).toBe(false);
});
