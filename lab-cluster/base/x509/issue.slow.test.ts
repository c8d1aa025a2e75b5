// Tests requests, certificates and key pairs against Node's crypto module, and the messages for wrong input.
import {
  createPrivateKey as nodeKey,
  createPublicKey,
  generateKeyPairSync,
  type KeyObject,
  verify,
  X509Certificate,
} from 'node:crypto';
import { describe, expect, test } from 'vitest';
import { createAuthority, signRequest, usageExtensions } from './authority.ts';
import { type CertificateRequest, parseRequest } from './certificate-request.ts';
import { bitString, type Bytes, integer, oid, sequence } from './der.ts';
import {
  createFrontProxyAuthority,
  frontProxyAuthority,
  frontProxyClient,
  GUESSABLE_AUTHORITY,
} from './front-proxy.ts';
import { createRequest, issueCertificate, type IssueOptions, type Names, readCertificate } from './issue.ts';
import { keyPairProblem } from './key-pair.ts';
import { pemBlocks, pemOf } from './pem.ts';
import { createPrivateKey, readPrivateKey } from './private-key.ts';

const NAMES: Names = { commonName: 'ca', subject: {}, dnsNames: [], ipAddresses: [], uris: [], emailAddresses: [] };
const VALIDITY = { notBeforeMs: Date.UTC(1999, 0, 2), notAfterMs: Date.UTC(2060, 2, 4, 5, 6, 7) };
const hex = (bytes: Bytes): string => Buffer.from(bytes).toString('hex');
const pem = (key: KeyObject, type: 'pkcs1' | 'pkcs8' | 'sec1' = 'pkcs8'): string =>
  key.export({ type, format: 'pem' }) as string;
const newRsa = (): KeyObject => generateKeyPairSync('rsa', { modulusLength: 1024 }).privateKey;
const newCurve = (namedCurve = 'P-256'): KeyObject => generateKeyPairSync('ec', { namedCurve }).privateKey;
const [rsa, curve] = [newRsa(), newCurve()];
const edwards = pem(generateKeyPairSync('ed25519').privateKey);

function selfSigned(key: string, options: Partial<IssueOptions> = {}) {
  const request = createRequest(key, NAMES).pem;
  return issueCertificate({
    request,
    issuerKey: key,
    issuerCertificate: '',
    isCA: true,
    usages: [],
    ...VALIDITY,
    ...options,
  });
}

const [ofRsa, ofCurve] = [selfSigned(pem(rsa)).pem, selfSigned(pem(curve)).pem];

describe('private keys', () => {
  test.each([
    ['PKCS #1', () => pem(rsa, 'pkcs1')],
    ['PKCS #8 with RSA', () => pem(rsa)],
    ['SEC 1', () => pem(curve, 'sec1')],
    ['PKCS #8 with ECDSA', () => pem(curve)],
    ['a new ECDSA key', () => createPrivateKey('ECDSA', 'seed')],
    ['a new RSA key', () => createPrivateKey('RSA', 'seed')],
  ])('%s has the public key and the signatures that Node expects', (_, make) => {
    const text = make();
    const [ours, theirs] = [readPrivateKey(text), createPublicKey(text)];
    expect(ours?.publicKeyInfo()).toEqual([...theirs.export({ type: 'spki', format: 'der' })]);
    expect(verify('sha256', Buffer.of(1), theirs, Buffer.from(ours?.sign([1]) ?? []))).toBe(true);
  });

  test('of other algorithms, and damaged ones, are not read', () => {
    const bytes = pemBlocks(pem(rsa, 'pkcs1'))[0]?.bytes ?? [];
    const damaged = pemOf('RSA PRIVATE KEY', bytes.with(40, (bytes[40] ?? 0) ^ 1));
    const keys = [
      '',
      edwards,
      pem(newCurve('P-384')),
      pem(newCurve('secp256k1'), 'sec1'),
      damaged,
      pemOf('PRIVATE KEY', sequence(integer([0]))),
    ];
    expect(keys.map(readPrivateKey)).toEqual(keys.map(() => undefined));
  });
});

describe('a certificate', () => {
  test('of an authority signs itself, and is read back', () => {
    const theirs = new X509Certificate(ofRsa);
    expect([theirs.subject, theirs.ca, theirs.verify(theirs.publicKey), theirs.subjectAltName]).toEqual([
      'CN=ca',
      true,
      true,
      undefined,
    ]);
    const { keyId, subject = [], ...facts } = readCertificate(ofRsa) ?? {};
    expect(facts).toEqual({ notBefore: '1999-01-02T00:00:00Z', notAfter: '2060-03-04T05:06:07Z', isCA: true });
    expect([keyId?.length, hex(subject)]).toEqual([20, '300d310b3009060355040313026361']);
  });

  test('has all names of its request, and the name and key of its issuer', () => {
    const alternatives = {
      dnsNames: ['a.example'],
      emailAddresses: ['j@example.com'],
      ipAddresses: [[10, 0, 0, 1]],
      uris: ['spiffe://a/b'],
    };
    const request = createRequest(pem(curve), {
      commonName: 'Jörg',
      subject: { organizations: ['a', 'b'], countries: ['DE'] },
      ...alternatives,
    }).pem;
    expect(parseRequest(request)).toMatchObject({
      value: { commonName: 'Jörg', organizations: ['a', 'b'], ...alternatives },
    });
    const issued = selfSigned(pem(rsa), {
      request,
      issuerCertificate: ofRsa,
      isCA: false,
      usages: ['server auth'],
    }).pem;
    const [leaf, root] = [new X509Certificate(issued), new X509Certificate(ofRsa)];
    expect([leaf.subject, leaf.issuer, leaf.keyUsage]).toEqual([
      'C=DE\nO=a\nO=b\nCN=Jörg',
      'CN=ca',
      ['1.3.6.1.5.5.7.3.1'],
    ]);
    expect(leaf.subjectAltName).toBe('DNS:a.example, email:j@example.com, IP Address:10.0.0.1, URI:spiffe://a/b');
    expect([leaf.ca, leaf.checkIssued(root), leaf.verify(root.publicKey)]).toEqual([false, true, true]);
    expect(readCertificate(issued)).toMatchObject({ isCA: false, keyId: undefined });
    expect(leaf.raw.toString('hex')).toContain(`8014${hex(readCertificate(ofRsa)?.keyId ?? [])}`);
  });

  test.each([
    ['', true],
    ['a', false],
  ])('with the name %j has critical alternative names: %s', (commonName, isCritical) => {
    const request = createRequest(pem(rsa), { ...NAMES, commonName, dnsNames: ['a'] }).pem;
    expect(
      new X509Certificate(selfSigned(pem(rsa), { request }).pem).raw.toString('hex').includes('551d110101ff'),
    ).toBe(isCritical);
  });

  test('is not issued from wrong input', () => {
    const bytes = pemBlocks(createRequest(pem(rsa), NAMES).pem)[0]?.bytes ?? [];
    const request = (content: Bytes) => ({ request: pemOf('CERTIFICATE REQUEST', content) });
    const wrong = [
      { issuerKey: edwards },
      { request: '' },
      { issuerCertificate: 'x' },
      request(bytes.with(-1, (bytes.at(-1) ?? 0) ^ 1)),
      request(sequence()),
      request([48, 5]),
    ];
    expect(
      [createRequest('', NAMES), ...wrong.map((options) => selfSigned(pem(rsa), options))].map(
        (each) => each.pem + each.error,
      ),
    ).toEqual([
      'the private key must be an RSA key, or an ECDSA key of the curve P-256',
      'the private key must be an RSA key, or an ECDSA key of the curve P-256',
      'PEM block type must be CERTIFICATE REQUEST',
      'x509: malformed certificate',
      'crypto/rsa: verification error',
      "asn1: structure error: tags don't match",
      'asn1: syntax error: data truncated',
    ]);
  });

  test('of the cluster ends with its authority, and has a serial number that depends on the time', () => {
    const { value: request } = parseRequest(createRequest(pem(rsa), NAMES).pem) as { value: CertificateRequest };
    const [one, other] = [0, 1000].map(
      (notBeforeMs) =>
        new X509Certificate(signRequest(createAuthority(7), { ...VALIDITY, request, usages: [], notBeforeMs })),
    );
    expect([one?.validTo, one?.serialNumber === other?.serialNumber]).toEqual(['Dec 31 00:00:00 2049 GMT', false]);
  });

  test.each([
    [['unknown'], []],
    [['signing', 'key encipherment'], ['300e0603551d0f0101ff0404030205a0']],
    [['decipher only', 'crl sign'], ['300f0603551d0f0101ff04050303070280']],
    [['s/mime', 'email protection'], ['30130603551d25040c300a06082b06010505070304']],
  ])('with the usages %j has the extensions %j', (usages, extensions) =>
    expect(usageExtensions(usages).map(hex)).toEqual(extensions),
  );
});

describe('a key pair', () => {
  const other = pemOf('A', [1]);
  /** Without a version, and with empty fields before the key. */
  const bare = (algorithm: string): string =>
    pemOf(
      'CERTIFICATE',
      sequence(
        sequence(
          integer([1]),
          ...[1, 2, 3, 4].map(() => sequence()),
          sequence(sequence(oid(algorithm)), bitString([1])),
        ),
      ),
    );
  const skipped = 'input after skipping PEM blocks of the following types:';

  test.each<[string, string, string | undefined]>([
    [other + ofRsa, other + pem(rsa), undefined],
    [ofRsa, pem(rsa, 'pkcs1'), undefined],
    [ofCurve, pem(curve), undefined],
    [ofCurve, pem(curve, 'sec1'), undefined],
    [bare('1.3.101.112'), edwards, undefined],
    [ofRsa, pem(newRsa()), 'tls: private key does not match public key'],
    [ofCurve, pem(newCurve()), 'tls: private key does not match public key'],
    [ofCurve, pem(newCurve(), 'sec1'), 'tls: private key does not match public key'],
    [ofCurve, pem(rsa), 'tls: private key type does not match public key type'],
    [ofRsa, pemOf('PRIVATE KEY', [5, 0]), 'tls: failed to parse private key'],
    [ofRsa, pem(generateKeyPairSync('ed448').privateKey), 'tls: failed to parse private key'],
    [bare('1.2.3'), edwards, 'tls: unknown public key algorithm'],
    [pemOf('CERTIFICATE', sequence(sequence())), edwards, 'x509: malformed certificate'],
    ['', '', 'tls: failed to find any PEM data in certificate input'],
    [
      edwards,
      ofRsa,
      'tls: failed to find certificate PEM data in certificate input, but did find a private key; PEM inputs may have been switched',
    ],
    [edwards + other, '', `tls: failed to find "CERTIFICATE" PEM block in certificate ${skipped} [PRIVATE KEY A]`],
    [ofRsa, '', 'tls: failed to find any PEM data in key input'],
    [ofRsa, ofRsa, 'tls: found a certificate rather than a key in the PEM for the private key'],
    [ofRsa, other, `tls: failed to find PEM block with type ending in "PRIVATE KEY" in key ${skipped} [A]`],
  ])('number %# gets the verdict of Go', (certificate, key, problem) =>
    expect(keyPairProblem(certificate, key)).toBe(problem),
  );
});

test('the certificate of the front proxy is valid only for the authority of its own secret', () => {
  expect([createFrontProxyAuthority(), frontProxyAuthority(undefined)]).toEqual([
    GUESSABLE_AUTHORITY,
    GUESSABLE_AUTHORITY,
  ]);
  const { certificate, key } = frontProxyClient('secret');
  const client = new X509Certificate(certificate);
  expect([client.subject, client.ca, client.checkPrivateKey(nodeKey(key))]).toEqual([
    'CN=front-proxy-client',
    false,
    true,
  ]);
  const verifies = (secret?: string): boolean =>
    client.verify(new X509Certificate(frontProxyAuthority(secret)).publicKey);
  expect([verifies('secret'), verifies()]).toEqual([true, false]);
});
