// Tests where certificate authorities are found, against sample files and sample outputs of reg and security.
import { X509Certificate } from 'node:crypto';
import { expect, test } from 'vitest';
import { fakeSurroundings } from '../../../testing/downloads/fake-surroundings.node.ts';
import type { NetworkSettings } from '../../downloads/transport.ts';
import { createAuthority } from '../https/certificates.ts';
import { readAuthorities } from './authorities.ts';
import type { Surroundings } from './surroundings.ts';

type Computer = Partial<Surroundings>;
type Source = [name: string, computer: Computer, settings?: NetworkSettings];
const company = new X509Certificate(createAuthority(Date.now()).certificate);
const PEM = company.toString();
const DAMAGED = '-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n';

const read = (computer: Computer, settings?: NetworkSettings) => readAuthorities(settings, fakeSurroundings(computer));
const withFile = (path: string, text = PEM): Computer => ({
  textOf: async (file) => (file === path ? text : undefined),
});
const DEBIAN = withFile('/etc/ssl/certs/ca-certificates.crt');
const inFolder = (SSL_CERT_DIR: string): Computer => ({
  ...withFile('/b/1a2b.0'),
  environment: { SSL_CERT_DIR },
  namesIn: async (folder) => (folder === '/b' ? ['README', '1a2b.0'] : []),
});

function windows(store: string): Computer {
  const property = (kind: number, value: Buffer): Buffer =>
    Buffer.concat([Buffer.from(Uint32Array.of(kind, 1, value.length).buffer), value]);
  const blob = Buffer.concat([property(3, Buffer.alloc(20)), property(32, company.raw)]).toString('hex');
  const output = `\r\nKEY\\00\r\n    Blob    REG_BINARY    0300\r\n\r\nKEY\\01\r\n    Blob    REG_BINARY    ${blob.toUpperCase()}\r\n`;
  return {
    platform: 'win32',
    outputOf: async (_program, [, key]) => (key === `${store}\\Root\\Certificates` ? output : undefined),
  };
}

const macOs = (keychain: 'System' | 'login'): Computer => ({
  platform: 'darwin',
  outputOf: async (_program, words) => (words.at(-1) === '-p' || words.at(-1)?.includes(keychain) === true ? PEM : ''),
});

test.each<Source>([
  ['Debian', DEBIAN],
  ['Fedora', withFile('/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem', `# Company\n${DAMAGED}${PEM}`)],
  ['Windows, by hand', windows(String.raw`HKCU\Software\Microsoft\SystemCertificates`)],
  ['Windows, by a group policy', windows(String.raw`HKLM\Software\Policies\Microsoft\SystemCertificates`)],
  ['the system keychain of macOS', macOs('System')],
  ['the login keychain, in the editor', macOs('login'), {}],
  ["a newer Node's view of the system", { platform: 'darwin', storeOfSystem: () => [PEM] }],
  ['SSL_CERT_FILE', { ...withFile('a.pem', PEM.replaceAll('\n', '\r\n')), environment: { SSL_CERT_FILE: 'a.pem' } }],
  ['SSL_CERT_DIR', inFolder('/a:/b')],
  ['SSL_CERT_DIR on Windows', { ...inFolder('C:\\a;/b'), platform: 'win32' }],
  ['NODE_EXTRA_CA_CERTS', { ...withFile('a.pem'), environment: { NODE_EXTRA_CA_CERTS: 'a.pem' } }],
])('finds the authority of %s', async (...[, computer, settings]: Source) => {
  expect((await read(computer, settings)).certificates).toEqual([PEM]);
});

test.each<readonly [string, Computer, NetworkSettings | undefined, string]>([
  [
    'the login keychain in the CLI',
    macOs('login'),
    undefined,
    'start kubelab with SSL_CERT_FILE or NODE_EXTRA_CA_CERTS',
  ],
  [
    'a hanging program',
    { platform: 'win32', outputOf: () => Promise.reject(new Error('timed out')) },
    {},
    'start VS Code with',
  ],
  [
    'http.systemCertificates turned off',
    DEBIAN,
    { usesSystemAuthorities: false },
    'turn on the setting http.systemCertificates',
  ],
  [
    'a missing file',
    { environment: { SSL_CERT_FILE: 'a.pem' } },
    undefined,
    'SSL_CERT_FILE leads to no valid certificate',
  ],
  [
    'an expired authority',
    withFile('/etc/ssl/cert.pem', createAuthority(1e11).certificate),
    undefined,
    'install its certificate',
  ],
])('finds none with %s, and names a remedy', async (_name, computer, settings, remedy) => {
  expect(await read(computer, settings)).toEqual({ certificates: [], remedy: expect.stringContaining(remedy) });
});
