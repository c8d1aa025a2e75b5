// Tests the hash on which the names of pods and the hashes of histories depend.
import { expect, test } from 'vitest';
import { hashText } from './hash-text.ts';

test('gives the published value of FNV-1a', () => {
  expect(hashText('foobar') >>> 0).toBe(0xbf9cf968);
});
