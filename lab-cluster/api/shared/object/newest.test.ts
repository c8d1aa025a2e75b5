// Tests which of several default classes wins.
import { expect, test } from 'vitest';
import { newestOf } from './newest.ts';
import type { KubeObject } from './object.ts';

test('takes the newest object, and of equally new ones the first by name', () => {
  const all = ['a 2024', 'c 2025', 'b 2025', 'd 2025', 'e 2023'].map((text) => {
    const [name, year] = text.split(' ');
    return { metadata: { name, creationTimestamp: `${year}-01-01T00:00:00Z` } } as KubeObject;
  });
  expect([all, all.toReversed(), []].map((list) => newestOf(list)?.metadata.name)).toEqual(['b', 'b', undefined]);
});
