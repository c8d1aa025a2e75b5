// Tests which certificates curl trusts with --cacert.
import { expect, test } from 'vitest';
import type { Certificate } from '../../../sockets/certificate.ts';
import { problemOf } from './certificate-lines.ts';

const root: Certificate = { subject: 'CN=root', issuer: 'CN=root', start: '2025', expire: '2035', names: [] };
const web: Certificate = { ...root, subject: 'CN=web', names: ['web'] };
const UNKNOWN = 'SSL certificate problem: unable to get local issuer certificate';

test.each([
  ['of the authority', web, undefined],
  ['of an intermediate of the authority', { ...web, issuer: 'CN=middle', chainIssuers: ['CN=root'] }, undefined],
  ['of another issuer', { ...web, issuer: 'CN=other' }, UNKNOWN],
  ['of a public issuer', { ...web, issuer: 'CN=other', isPublic: true }, UNKNOWN],
  [
    'that was made again with the same name',
    { ...root, start: '2026' },
    'SSL certificate problem: self-signed certificate',
  ],
  [
    'for another host',
    { ...web, names: ['shop'] },
    "SSL: no alternative certificate subject name matches target host name 'web'",
  ],
])('judges a certificate %s', (_, certificate, text) => {
  expect(problemOf(certificate, 'web', [root])?.text).toBe(text);
});
