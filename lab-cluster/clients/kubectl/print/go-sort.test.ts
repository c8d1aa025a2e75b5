// Tests that the model of Go's sort orders any list. The comparison with a stock kubectl checks the order of equal
// items.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { goSorted } from './go-sort.ts';

test('sorts lists of any length, also with many equal items', async () => {
  await fc.assert(
    fc.property(fc.array(fc.integer({ min: 0, max: 30 }), { maxLength: 300, size: 'max' }), (numbers) => {
      expect(goSorted(numbers, (left, right) => left < right)).toEqual(numbers.toSorted((left, right) => left - right));
    }),
    { seed: 1 },
  );
});
