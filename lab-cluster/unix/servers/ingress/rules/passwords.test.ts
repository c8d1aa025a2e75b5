// Tests the hashes of htpasswd. Those with MD5 and SHA-1 were computed by OpenSSL.
import { expect, test } from 'vitest';
import { fitsHash, hashKindOf } from './passwords.ts';

test.each([
  ['secret', '$apr1$abcd1234$KISB.4aBzP4pecxr2tTpg1'],
  ['a much longer password than 16', '$1$xy$/nOA1skLELF4IeJUiv39m1'],
  ['secret', '{SHA}5en6G6MezRroT3XKqkdPOmY/BfQ='],
  ['secret', '{PLAIN}secret'],
])('only "%s" fits %s', (password, hash) => {
  expect([fitsHash(password, hash), fitsHash('other', hash), fitsHash('', hash)]).toEqual([true, false, false]);
});

test('a password in clear text fits nothing, and bcrypt is not verified', () => {
  expect([fitsHash('secret', 'secret'), hashKindOf('secret'), hashKindOf('$2y$05$abc')]).toEqual([
    false,
    'invalid',
    'unverified',
  ]);
});
