// Tests the places of a box's buttons.
import { expect, test } from 'vitest';
import { inSamePlaces } from './action-places.ts';

test.each([
  ['', 'kill hang', 'kill hang'],
  ['skip repair', 'repair skip', 'skip repair'],
  ['kill delete', 'hang kill', 'kill hang'],
  ['skip repair', 'repair', 'repair'],
])('after "%s", the buttons "%s" stand as "%s"', (before, offered, expected) => {
  const cardActions = offered.split(' ').map((label) => ({ label }));
  expect(inSamePlaces(cardActions, before.split(' ')).map(({ label }) => label)).toEqual(expected.split(' '));
});
