// Tests the signatures of service account tokens.
import { createPublicKey, type webcrypto, verify } from 'node:crypto';
import { expect, test } from 'vitest';
import { isLegacy, legacyClaims, publicKeySet, readToken, signToken } from './token.ts';

const claims = legacyClaims('shop', 'bot-token', { name: 'bot', uid: 'u' });

test("signs a JSON Web Token that Node's crypto verifies with the published key", () => {
  const [head = '', payload = '', signature = ''] = signToken('key', claims).split('.');
  const [jwk = {}] = (publicKeySet('key') as { keys: (webcrypto.JsonWebKey & { kid?: string })[] }).keys;
  expect(JSON.parse(Buffer.from(head, 'base64url').toString())).toEqual({ alg: 'RS256', kid: jwk.kid });
  expect(JSON.parse(Buffer.from(payload, 'base64url').toString())).toEqual({
    ...claims,
    sub: 'system:serviceaccount:shop:bot',
  });
  expect(
    verify(
      'sha256',
      Buffer.from(`${head}.${payload}`),
      createPublicKey({ key: jwk, format: 'jwk' }),
      Buffer.from(signature, 'base64url'),
    ),
  ).toBe(true);
});

test('reads only whole, unchanged tokens of its own key', () => {
  const token = signToken('key', claims);
  const [head, payload, signature] = token.split('.');
  const changed = Buffer.from(JSON.stringify({ ...claims, sub: 'admin' })).toString('base64url');
  expect([readToken('key', token), isLegacy(claims)]).toEqual([claims, true]);
  const broken = [
    `${head}.${payload}`,
    `${token}.a`,
    token.slice(0, -1),
    `${head}.${changed}.${signature}`,
    `e30.${payload}.${signature}`,
  ];
  expect([readToken('other key', token), ...broken.map((one) => readToken('key', one))].filter(Boolean)).toEqual([]);
});
