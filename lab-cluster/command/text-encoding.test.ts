// Tests that a file is written again in the encoding in which it was read.
import { expect, test } from 'vitest';
import { decodeText } from './text-encoding.ts';

test.each(['c3a4', 'efbbbfc3a4', 'fffee400'])('%s is read and written as ä', (hex) => {
  const { text, encode } = decodeText(Buffer.from(hex, 'hex'));
  expect([text, encode(text).toString('hex')]).toEqual(['ä', hex]);
});

test('Latin-1 is rejected', () => expect(() => decodeText(Buffer.of(0xe4))).toThrow('is not text in UTF-8'));
