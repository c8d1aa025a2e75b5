// Tests the expansion of variable references, and its limits for texts that would grow without bound.
import { expect, test } from 'vitest';
import { referenceExpander } from './expansion.ts';

test.each([
  ['$(A) and $(A)$(B)', 'x and x$(B)'],
  ['$$(A) $$$(A) $A $', '$(A) $x $A $'],
  ['$(A) $(A $$', 'x $(A $'],
  ['$(A $(A)', '$(A $(A)'],
])('%s becomes %s', (text, expanded) => {
  expect(referenceExpander(new Map([['A', 'x']]))(text)).toBe(expanded);
});

test('stops expanding variables when their total reaches the size that Linux accepts', () => {
  const values = new Map([['V0', 'x'.repeat(1000)]]);
  const expand = referenceExpander(values);
  for (let at = 1; at < 60; at++) values.set(`V${at}`, expand(`$(V${at - 1})$(V${at - 1})`));
  const total = [...values.values()].reduce((sum, value) => sum + value.length, 0);
  expect(total).toBeGreaterThan(1_000_000);
  expect(total).toBeLessThan(2.1 * 1024 * 1024);
});

test('expands a long text of unclosed references in linear time', () => {
  const text = '$('.repeat(500_000);
  expect(referenceExpander(new Map())(text)).toBe(text);
});
