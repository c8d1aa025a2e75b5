// Tests the types of TOML's numbers, and the limits of the reader.
import { expect, test } from 'vitest';
import { parseToml } from './toml.ts';

test('keeps integers exact and apart from floats', () => {
  expect(parseToml('a = 1\nb = 1.0\nc = 9223372036854775807\nd = 1e3')).toEqual({
    a: 1n,
    b: 1,
    c: 2n ** 63n - 1n,
    d: 1000,
  });
});

test.each([
  ['words without quotes', 'a = [zfs btrfs]', /^line 1: toml: .+$/],
  ['a table that is defined twice', '[a.b]\n[a."b"]', /^line 2: toml: .*already defined/],
  ['an integer above 64 bits', 'a = [9223372036854775808]', /out of range for int64/],
  ['a key with thousands of dots', `${'a.'.repeat(20_000)}a = 1`, /more than 200 levels/],
])('rejects %s', (_, text, problem) => {
  expect(parseToml(text)).toMatch(problem);
});
