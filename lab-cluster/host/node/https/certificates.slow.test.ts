// Tests that OpenSSL reads the keys and certificates of the HTTPS server.
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { expect, test } from 'vitest';
import { pemBlocks } from '../../../base/x509/pem.ts';
import { createAuthority, createSigned } from './certificates.ts';

test('a key is written as OpenSSL writes it, and a new authority signs like one that was read from a file', () => {
  const authority = createAuthority(Date.now());
  const issuer = new X509Certificate(authority.certificate);
  const profile = { subject: { commonName: 'ada' }, use: 'client' } as const;
  const signed = [authority, { ...authority }].map((each) => createSigned(each, profile, Date.now()));
  for (const { certificate, key } of [authority, ...signed]) {
    const [parsed, secret] = [new X509Certificate(certificate), createPrivateKey(key)];
    expect(secret.export({ type: 'pkcs8', format: 'pem' })).toBe(key);
    expect([parsed.checkPrivateKey(secret), parsed.checkIssued(issuer), parsed.verify(issuer.publicKey)]).toEqual([
      true,
      true,
      true,
    ]);
  }
});

test('all keys have the same length, although one in 256 begins with a zero', () => {
  expect(new Set(Array.from({ length: 1_000 }, () => pemBlocks(createAuthority(0).key)[0]?.bytes.length)).size).toBe(1);
});
