// Tests what is read from a certificate that openssl has made.
import { expect, test } from 'vitest';
import { CERTIFICATE } from '../../testing/fixtures/certificate.ts';
import { certificateDate, isCertificateFor, readCertificate } from './certificate.ts';

test('reads owner, issuer, dates and names', () => {
  const certificate = readCertificate(`a key\n${CERTIFICATE}\n`);
  expect(certificate).toEqual({
    subject: 'C=DE; O=Example; CN=tls.example',
    issuer: 'C=DE; O=Example; CN=tls.example',
    pem: expect.stringContaining('-----BEGIN CERTIFICATE-----\nMIIB7TCC'),
    start: 'Dec 24 05:01:37 2026 GMT',
    expire: 'Dec 21 05:01:37 2036 GMT',
    names: ['tls.example', '*.tls.example', '10.0.0.1'],
  });
  const hosts = ['tls.example', 'a.tls.example', 'a.b.tls.example', 'example'];
  expect(hosts.filter((host) => certificate !== undefined && isCertificateFor(certificate, host))).toEqual(
    hosts.slice(0, 2),
  );
});

test('finds nothing in a damaged certificate', () => {
  expect(readCertificate('')).toBeUndefined();
  expect(readCertificate(CERTIFICATE.replace(/\n[A-Za-z0-9+/]{60}/, '\nAAAA'))).toBeUndefined();
});

test('prints a date as openssl does', () => {
  expect(certificateDate(1_767_225_600)).toBe('Jan  1 00:00:00 2026 GMT');
});
