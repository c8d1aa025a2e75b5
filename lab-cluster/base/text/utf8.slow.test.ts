// Compares UTF-8 and texts of bytes with Node.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { fromByteArray, hexOf, toByteArray } from './byte-text.ts';
import { decodeUtf8, utf8Bytes, utf8ByteText, utf8Length, utf8Text } from './utf8.ts';

const LIMITS = [
  '\0',
  '\x7f',
  '\x80',
  '\u07ff',
  '\u0800',
  '\ud7ff',
  '\ue000',
  '\uffff',
  '\u{10000}',
  '\u{10ffff}',
  '%41é',
  '\ufeffa',
];

test('any text is encoded as Node does it, and decoded again', async () => {
  const code = fc.oneof(fc.nat(0x7f), fc.nat(0x7ff), fc.nat(0xd7ff), fc.integer({ min: 0xe000, max: 0x10ffff }));
  const agrees = fc.property(fc.string({ unit: code.map((each) => String.fromCodePoint(each)) }), (text) => {
    const bytes = Buffer.from(text);
    expect([utf8Bytes(text), utf8Length(text), utf8ByteText(text)]).toEqual([
      [...bytes],
      bytes.length,
      bytes.toString('latin1'),
    ]);
    expect([decodeUtf8(bytes), utf8Text(bytes.toString('latin1'))]).toEqual([text, text]);
  });
  await fc.assert(agrees, { seed: 1, examples: LIMITS.map((text): [string] => [text]) });
});

test.each([
  ['a continuation without a start', '80', '?'],
  ['a character that is cut off', '41e282', 'A??'],
  ['a start without a continuation', 'c341', '?A'],
  ['an overlong form of two bytes', 'c1bf', '??'],
  ['an overlong form of three bytes', 'e09fbf', '???'],
  ['an overlong form of four bytes', 'f08fbfbf', '????'],
  ['the first surrogate', 'eda080', '???'],
  ['the last surrogate', 'edbfbf', '???'],
  ['a code beyond Unicode', 'f4908080', '????'],
  ['a byte that UTF-8 never has', 'f5', '?'],
])('decodeUtf8 replaces each byte of %s, and utf8Text leaves the text as it is', (_, digits, shown) => {
  const bytes = Buffer.from(digits, 'hex');
  expect(decodeUtf8(bytes)).toBe(shown.replaceAll('?', '\ufffd'));
  expect(utf8Text(bytes.toString('latin1'))).toBe(bytes.toString('latin1'));
});

test.each([0, 1, 256, 8192, 8193, 300_000])(
  '%d bytes become a text and hexadecimal digits, and bytes again',
  (length) => {
    const bytes = Buffer.from(Uint8Array.from({ length }, (_, at) => at % 257));
    const text = bytes.toString('latin1');
    expect([
      fromByteArray(bytes) === text,
      fromByteArray([...bytes]) === text,
      bytes.equals(toByteArray(text)),
    ]).toEqual([true, true, true]);
    expect(hexOf(bytes.subarray(0, 256))).toBe(bytes.toString('hex', 0, 256));
  },
);
