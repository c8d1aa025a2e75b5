// Tests the forms of random values. Saved sessions replay only while the streams stay the same.
import { expect, test } from 'vitest';
import { createRng } from './rng.ts';

test('a stream depends on its seed and its name', () => {
  const [first, ...others] = [createRng(1, 'a'), createRng(1, 'a'), createRng(2, 'a'), createRng(1, 'b')].map((rng) =>
    rng.uuid(),
  );
  expect(others.map((other) => other === first)).toEqual([true, false, false]);
});

test('values have the forms that Kubernetes uses', () => {
  const rng = createRng(1, 'a');
  const many = <T>(draw: () => T): readonly T[] => [...new Set(Array.from({ length: 500 }, draw))].sort();
  expect(many(() => rng.below(3))).toEqual([0, 1, 2]);
  expect(many(() => Math.floor(rng.unit() * 2))).toEqual([0, 1]);
  expect(many(() => rng.suffix(1)).join('')).toBe('2456789bcdfghjklmnpqrstvwxz');
  expect(
    many(() => rng.uuid()).filter(
      (uuid) => !/^[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/.test(uuid),
    ),
  ).toEqual([]);
});
