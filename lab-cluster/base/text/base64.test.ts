// Compares base64, base64url and base32 with the vectors of RFC 4648 and with Node.
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { base32 } from './base32.ts';
import {
  base64Letters,
  base64Of,
  base64OfLatin,
  bytesOfBase64,
  decodedLength,
  encodeBase64,
  firstIllegalByte,
  isBase64,
  isBase64Line,
  latinOfBase64,
} from './base64.ts';
import { base64Url, bytesFromBase64Url, fromBase64Url } from './base64url.ts';

test.each([
  ['', '', ''],
  ['f', 'Zg==', 'MY'],
  ['fo', 'Zm8=', 'MZXQ'],
  ['foo', 'Zm9v', 'MZXW6'],
  ['foob', 'Zm9vYg==', 'MZXW6YQ'],
  ['fooba', 'Zm9vYmE=', 'MZXW6YTB'],
  ['foobar', 'Zm9vYmFy', 'MZXW6YTBOI'],
])('%j is %j in base64 and %j in base32', (text, in64, in32) => {
  expect([encodeBase64(text), latinOfBase64(in64), base32(Buffer.from(text))]).toEqual([in64, text, in32]);
});

describe('base64', () => {
  test('agrees with Node for any bytes', async () => {
    const agrees = fc.property(fc.uint8Array({ maxLength: 200, size: 'max' }), (bytes) => {
      const [encoded, latin] = [Buffer.from(bytes).toString('base64'), Buffer.from(bytes).toString('latin1')];
      expect([base64Of(bytes), base64Of([...bytes]), base64OfLatin(latin)]).toEqual([encoded, encoded, encoded]);
      expect([bytesOfBase64(encoded), latinOfBase64(encoded), decodedLength(encoded)]).toEqual([
        [...bytes],
        latin,
        bytes.length,
      ]);
    });
    await fc.assert(agrees, { seed: 1 });
  });

  test('handles more bytes than a call can have arguments', () => {
    const bytes = Buffer.alloc(400_001, 'größer');
    expect(base64Of(bytes) === bytes.toString('base64')).toBe(true);
    expect(latinOfBase64(bytes.toString('base64')) === bytes.toString('latin1')).toBe(true);
  });

  test('encodes a text as UTF-8', () => {
    expect([encodeBase64('ü'), base64OfLatin('ü')]).toEqual(['w7w=', '/A==']);
  });

  test('skips other characters and an incomplete byte while it decodes', () => {
    expect(['Zm\n9v', ' Z!m-9_vé', 'Zg', 'Zm9vY', undefined].map(latinOfBase64)).toEqual([
      'foo',
      'foo',
      'f',
      'foo',
      '',
    ]);
    expect(base64Letters('a+/ 9=\n-Z')).toBe('a+/9Z');
  });

  test.each([
    ['', 0],
    ['Zm9v\r\nYg==\n', 4],
    ['Zm8=', 2],
  ])('accepts %j, which has %d bytes', (text, length) => {
    expect([isBase64(text), decodedLength(text)]).toEqual([true, length]);
  });

  test('the format of schemas is one line that is not empty', () => {
    expect(['Zg==', 'Zm9v', '', 'Zg', 'Zm9v\nYg==', 'Zg==Zg=='].filter(isBase64Line)).toEqual(['Zg==', 'Zm9v']);
  });

  test.each([
    ['!m9v', 0],
    ['Zm9v Yg==', 4],
    ['Zm-v', 2],
    ['Zg', 0],
    ['Zm9vYg', 4],
    ['Z===', 1],
    ['=m9v', 0],
  ])('rejects %j at byte %d', (text, offset) => {
    expect([isBase64(text), decodedLength(text), firstIllegalByte(text)]).toEqual([false, undefined, offset]);
  });
});

describe('base64url', () => {
  test('agrees with Node for any text, and reads it back', async () => {
    const agrees = fc.property(
      fc.string({ unit: fc.constantFrom('a', '?', '>', '~', '%', '\n', 'ü', '✓', '🚢') }),
      (text) => {
        const encoded = Buffer.from(text).toString('base64url');
        expect([base64Url(text), fromBase64Url(encoded)]).toEqual([encoded, text]);
      },
    );
    await fc.assert(agrees, { seed: 1, examples: [['100% ???>>>']] });
  });

  test.each(['Zg==', 'a+b9', 'a/b9', 'Zm 9v'])('rejects %j', (text) => {
    expect([fromBase64Url(text), bytesFromBase64Url(text)]).toEqual([undefined, undefined]);
  });

  test('decodes bytes that are not UTF-8 only as bytes', () => {
    expect([fromBase64Url('-_8'), bytesFromBase64Url('-_8')]).toEqual([undefined, '\xfb\xff']);
  });
});
