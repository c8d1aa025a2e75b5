// Compares the conversion of text with that of Node.
import { expect, test } from 'vitest';
import { fromByteArray, toByteArray } from '../base/text/byte-text.ts';
import { toBytes, toText } from './bytes.ts';

const samples = [
  '',
  'plain',
  'Grüße',
  '日本語 🚀',
  'lone \ud800 surrogate',
  '\0\x7f\u0080\u07ff\u0800\uffff\u{10000}\u{10ffff}',
];

test.each(samples)('%j becomes UTF-8 and back', (text) => {
  const bytes = toBytes(text);
  expect(Buffer.from(bytes, 'latin1')).toEqual(Buffer.from(text, 'utf8'));
  expect(toText(bytes)).toBe(Buffer.from(text, 'utf8').toString('utf8'));
  expect(fromByteArray(toByteArray(bytes))).toBe(bytes);
});

test('bytes that are no UTF-8 become replacement characters', () => {
  expect(toText('a\xffb\xc3')).toBe('a\ufffdb\ufffd');
  expect(toText('\xc0\x80')).toBe('\ufffd\ufffd');
});
