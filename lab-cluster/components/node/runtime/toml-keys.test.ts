// Tests the keys and the mistakes that are found in the configuration file of a runtime.
import { expect, test } from 'vitest';
import { readTomlKeys } from './toml-keys.ts';

test('finds keys below their tables, with arrays over several lines and without comments', () => {
  const text = 'version = 3 # three\n[plugins."a.b".c]\n  list = [\n    "x#y",\n  ]\n';
  expect(readTomlKeys(text)).toEqual(new Map(Object.entries({ version: '3', 'plugins.a.b.c.list': '["x#y"]' })));
});

test('reads a string over several lines', () => {
  expect(readTomlKeys('a = """\nx\ny"""')).toEqual(new Map([['a', '"x\\ny"']]));
});

test.each([
  ['a = True', 1],
  ['a = "open', 1],
  ['a: 1', 1],
  ['\n[a', 2],
  ['[a.b]\n[a."b"]', 2],
  ['a = 1\na = 2', 2],
])('rejects %j in line %d', (text, line) => {
  expect(readTomlKeys(text)).toMatch(`line ${line}: toml: `);
});
