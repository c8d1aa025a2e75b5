// Tests what is remembered, and its limits.
import { expect, it } from 'vitest';
import { remembered } from './remembered.ts';

it('computes the result of each text once', () => {
  const letters = remembered((text) => text.split(''));
  const first = letters('ab');
  expect(letters('cd')).toEqual(['c', 'd']);
  expect(letters('ab')).toBe(first);
});

it('keeps neither long texts nor many', () => {
  const boxed = remembered((text) => ({ text }));
  const long = 'x'.repeat(2000);
  expect(boxed(long)).not.toBe(boxed(long));
  const first = boxed('first');
  for (let count = 0; count < 100; count++) boxed(String(count));
  expect(boxed('first')).not.toBe(first);
});
