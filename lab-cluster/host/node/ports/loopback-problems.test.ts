// Tests Go's words for certificates that are not accepted, and for failed connections.
import { X509Certificate } from 'node:crypto';
import type { TLSSocket } from 'node:tls';
import { expect, test } from 'vitest';
import { createRequest, issueCertificate, type Names } from '../../../base/x509/issue.ts';
import { createPrivateKey } from '../../../base/x509/private-key.ts';
import { certificateProblem, connectionProblem } from './loopback-problems.ts';

const KEY = createPrivateKey('ECDSA', 'server');

/** The certificate is valid from second 10 to second 20. */
function peer(names: Partial<Names>, authorizationError?: string): TLSSocket {
  const request = createRequest(KEY, {
    commonName: 'a',
    subject: {},
    dnsNames: [],
    ipAddresses: [],
    uris: [],
    emailAddresses: [],
    ...names,
  }).pem;
  const { pem } = issueCertificate({
    request,
    issuerKey: KEY,
    issuerCertificate: '',
    isCA: false,
    usages: [],
    notBeforeMs: 10_000,
    notAfterMs: 20_000,
  });
  return {
    getPeerCertificate: () => new X509Certificate(pem),
    authorized: authorizationError === undefined,
    authorizationError,
  } as unknown as TLSSocket;
}

test('dates count first, then the name, then the authority', () => {
  const [named, bare] = [peer({ dnsNames: ['a', 'b'], ipAddresses: [[192, 0, 2, 1]] }), peer({})];
  const problem = (socket: TLSSocket, name: string, second = 10): unknown =>
    certificateProblem(socket, name, new Date(second * 1000));
  expect([problem(named, 'a.'), problem(named, '192.0.2.1', 20)]).toEqual([undefined, undefined]);
  expect([problem(named, 'c', 9), problem(named, 'c', 21), problem(named, 'c'), problem(named, '192.0.2.2')]).toEqual([
    'certificate has expired or is not yet valid: current time 1970-01-01T00:00:09Z is before 1970-01-01T00:00:10Z',
    'certificate has expired or is not yet valid: current time 1970-01-01T00:00:21Z is after 1970-01-01T00:00:20Z',
    'certificate is valid for a, b, not c',
    'certificate is valid for 192.0.2.1, not 192.0.2.2',
  ]);
  expect(['a', 'c', '192.0.2.1'].map((name) => problem(bare, name))).toEqual([
    'certificate relies on legacy Common Name field, use SANs instead',
    'certificate is not valid for any names, but wanted to match c',
    "cannot validate certificate for 192.0.2.1 because it doesn't contain any IP SANs",
  ]);
  expect(
    ['INVALID_PURPOSE', 'DEPTH_ZERO_SELF_SIGNED_CERT'].map((code) => problem(peer({ dnsNames: ['a'] }, code), 'a')),
  ).toEqual(['certificate specifies an incompatible key usage', 'certificate signed by unknown authority']);
});

test.each([
  [{ message: 'SSL routines: wrong version number' }, 'http: server gave HTTP response to HTTPS client'],
  [{ message: 'tlsv13 alert certificate required:ssl' }, 'remote error: tls: certificate required'],
  [
    { message: 'SSL routines:OPENSSL_internal:WRONG_VERSION_NUMBER:tls_record.cc' },
    'http: server gave HTTP response to HTTPS client',
  ],
  [
    { message: 'OPENSSL_internal:TLSV1_ALERT_CERTIFICATE_REQUIRED:ssl:SSL alert number 116' },
    'remote error: tls: certificate required',
  ],
  [{ code: 'HPE_INVALID_CONSTANT' }, 'net/http: HTTP/1.x transport connection broken: malformed HTTP response'],
  [{ code: 'ECONNRESET' }, 'EOF'],
  [{ code: 'EPIPE' }, 'EOF'],
  [{ code: 'OTHER', message: 'its own words' }, 'its own words'],
])('the error %j is %s', (error, words) => expect(connectionProblem(error)).toBe(words));
