// Tests that the memory of an endless series is limited.
import { expect, test } from 'vitest';
import { NewestEntries } from './newest-entries.ts';

test('keeps the newest entries in order, and drops older ones', () => {
  const entries = new NewestEntries<number>(3);
  expect([...entries.newestFirst()]).toEqual([]);
  for (let number = 1; number <= 1_000; number++) {
    entries.push(number);
    const kept = [...entries.newestFirst()];
    expect(kept.length).toBeLessThan(6);
    expect(kept.length).toBeGreaterThanOrEqual(Math.min(number, 3));
    expect(kept).toEqual(kept.map((_, index) => number - index));
  }
});
