// Tests which slow results are remembered.
import { expect, test } from 'vitest';
import { remembered } from './slow-results.ts';

test('keeps a slow result that is in use, and forgets the others', () => {
  for (let round = 0; round < 1000; round++) {
    expect(remembered(['used'], () => String(round))).toBe('0');
    remembered(['once', String(round)], () => 'old');
  }
  expect(remembered(['once', '0'], () => 'new')).toBe('new');
});
