// Compares the digests with published vectors and with Node.
import { createHash, createHmac } from 'node:crypto';
import { expect, test } from 'vitest';
import { hexOf } from './byte-text.ts';
import { createDigest, digestOf, hmacSha256Of, isDigestName, sha256, sha256Of } from './digest.ts';

test.each([
  ['md5', '900150983cd24fb0d6963f7d28e17f72'],
  ['sha1', 'a9993e364706816aba3e25717850c26c9cd0d89d'],
  ['sha256', 'ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad'],
] as const)('%s of "abc" is the published vector', (name, digits) => {
  expect(hexOf(digestOf(name, 'abc'))).toBe(digits);
});

test.each(['md5', 'sha1', 'sha256'] as const)('%s agrees with Node for any bytes, whole and in parts', (name) => {
  for (const length of [0, 1, 55, 56, 64, 65, 1000]) {
    const bytes = Buffer.from(Array.from({ length }, (_, at) => at * 7 + length));
    const message = bytes.toString('latin1');
    const digest = createDigest(name);
    digest.add(message.slice(0, 40));
    digest.add(message.slice(40));
    const expected = createHash(name).update(bytes).digest('hex');
    expect([hexOf(digest.finish()), hexOf(digestOf(name, message))]).toEqual([expected, expected]);
  }
});

test('sha256 hashes a text as UTF-8, and sha256Of hashes bytes', () => {
  const text = 'grün ✓ 🚢';
  const expected = createHash('sha256').update(text).digest('hex');
  expect([hexOf(sha256(text)), hexOf(sha256Of([...Buffer.from(text)]))]).toEqual([expected, expected]);
});

test.each([0, 32, 64, 65])('HMAC agrees with Node for a key of %d bytes', (length) => {
  const [key, message] = [Buffer.alloc(length, 'key'), Buffer.from('message')];
  expect(hexOf(hmacSha256Of([...key], [...message]))).toBe(createHmac('sha256', key).update(message).digest('hex'));
});

test('only the three functions have a name', () => {
  expect(['md5', 'sha1', 'sha256', 'sha512', 'toString', ['md5'], null].filter(isDigestName)).toEqual([
    'md5',
    'sha1',
    'sha256',
  ]);
});
