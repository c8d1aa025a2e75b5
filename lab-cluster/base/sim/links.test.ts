// Tests how the defects of links combine.
import { expect, test } from 'vitest';
import { type LinkDefect, Links } from './links.ts';
import { createRng } from './rng.ts';

test.each<[Omit<LinkDefect, 'machine'>, number, string]>([
  [{ peer: 'b', cuts: 'both' }, 0, 'ab ba'],
  [{ peer: 'b', cuts: 'out' }, 44_999_999, 'ab'],
  [{ peer: 'b', cuts: 'out' }, 45_000_000, 'ab ba'],
  [{ peer: undefined, cuts: 'in' }, 0, 'ba ca'],
  [{ peer: undefined, loss: 0.5 }, 45_000_000, ''],
])('the defect %j of machine a blocks after %i µs: %s', (defect, laterUs, blocked) => {
  let nowUs = 7;
  const links = new Links(() => nowUs);
  links.add({ machine: 'a', ...defect });
  nowUs += laterUs;
  expect(['aa', 'ab', 'ba', 'ac', 'ca', 'bc'].filter(([from = '', to = '']) => links.blocks(from, to)).join(' ')).toBe(
    blocked,
  );
});

test.each([
  [[0.75], 30],
  [[0.74, 0.9], 200_030],
  [[0, 0, 0.9], 600_030],
  [[], 25_400_030],
])('delays add up, and with the draws %j a message is %i µs late', (draws, lateUs) => {
  const links = new Links(() => 0);
  links.add({ machine: 'a', peer: 'b', delayUs: 10, loss: 0.5 });
  links.add({ machine: 'b', peer: undefined, delayUs: 20, loss: 0.5 });
  const left = [...draws];
  expect([links.loss('a', 'b'), links.loss('a', 'c')]).toEqual([0.75, 0]);
  expect(links.lateUs('b', 'a', { ...createRng(1, ''), unit: () => left.shift() ?? 0 })).toBe(lateUs);
});
