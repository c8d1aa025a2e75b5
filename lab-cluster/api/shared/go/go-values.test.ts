// Tests that JSON values print as Go's fmt and encoding/json print them.
import { expect, test } from 'vitest';
import { jsonText, plainText, structJsonText, syntaxText, typeName, unescaped } from './go-values.ts';

test.each([
  [null, '<nil>', 'interface {}(nil)', '<nil>'],
  ['a b', 'a b', '"a b"', 'string'],
  [true, 'true', 'true', 'bool'],
  [-1234567, '-1234567', '-1234567', 'int64'],
  [0.0001, '0.0001', '0.0001', 'float64'],
  [0.00005, '5e-05', '5e-05', 'float64'],
  [[1, 'a'], '[1 a]', '[]interface {}{1, "a"}', '[]interface {}'],
  [
    { b: 1, a: null, c: undefined },
    'map[a:<nil> b:1]',
    'map[string]interface {}{"a":interface {}(nil), "b":1}',
    'map[string]interface {}',
  ],
])('prints %j plainly, as Go source and by its type', (value, ...expected) => {
  expect([plainText(value), syntaxText(value), typeName(value)]).toEqual(expected);
});

test('prints a number beyond int64 with an exponent', () => {
  expect(plainText(2 ** 63)).toBe('9.223372036854776e+18');
});

test('sorts the keys of maps but not the fields of structs, and escapes HTML in both', () => {
  const value = { b: [null, {}, []], a: '<&>' };
  expect(jsonText(value, 0)).toBe(String.raw`{"a":"\u003c\u0026\u003e","b":[null,{},[]]}`);
  expect(structJsonText(value, 0)).toBe(String.raw`{"b":[null,{},[]],"a":"\u003c\u0026\u003e"}`);
  expect(jsonText({ b: [1, 2], a: {} })).toBe('{\n    "a": {},\n    "b": [\n        1,\n        2\n    ]\n}');
});

test("resolves Go's escapes and rejects others", () => {
  expect([String.raw`\n\x41\u00e9\101\"`, String.raw`\q\n`].map(unescaped)).toEqual(['\nAéA"', undefined]);
});
