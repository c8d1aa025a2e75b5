// Compares openssl with recordings of the real one, and lets Node's OpenSSL read what it makes.
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { containerShell, testTranscripts } from '../../testing/transcripts.ts';

const file = (name: string): string => path.join(import.meta.dirname, 'testdata', name);
const copies = ['ca.crt', 'apiserver.crt', 'peer.crt'].map(
  (name) => `printf %s '${readFileSync(file(name), 'utf8')}' > ${name}`,
);
const HIDE_RANDOM = "hide() { grep -vE '^ +([0-9a-fA-F]{2}:?)+$|Not (Before|After)'; }";
const shell = containerShell({ toolkit: 'gnu' });

testTranscripts(file('openssl.txt'), {
  shell,
  isRecorded: true,
  setUp: [...copies, HIDE_RANDOM].join('\n'),
  mask: (output) => output.replace(/^[0-9A-F]{16}:error.*\n/gm, ''),
});

test("Node's OpenSSL accepts a key and a certificate that were made here", () => {
  const made = shell(`openssl ecparam -name prime256v1 -genkey -out e; openssl req -x509 -key e -subj /CN=ca -out ca
    openssl req -newkey rsa:1024 -nodes -keyout k -subj /CN=ann/O=dev -addext subjectAltName=DNS:a.example -out r
    openssl x509 -req -in r -CA ca -CAkey e -copy_extensions copy; cat ca k`);
  const [own = '', authority = '', key = ''] = made.split(/(?=-----BEGIN)/);
  const certificate = new X509Certificate(own);
  expect([certificate.subject, certificate.subjectAltName]).toEqual(['CN=ann\nO=dev', 'DNS:a.example']);
  expect(certificate.verify(new X509Certificate(authority).publicKey)).toBe(true);
  expect(certificate.checkPrivateKey(createPrivateKey(key))).toBe(true);
});

test('the same simulation makes the same keys, and each is another', () => {
  const script = 'for i in 1 2; do openssl genrsa 512 | md5sum; done';
  const [first, second] = shell(script).split('\n');
  expect(first).not.toBe(second);
  expect(shell(script)).toBe(`${first}\n${second}\n`);
});

test.each([
  ['s_server', 'the command s_server'],
  ['s_client -starttls smtp', 'the option -starttls of s_client'],
  ['genrsa -aes256', 'the option -aes256 of genrsa'],
  ['genrsa 100000', 'RSA keys of 100000 bits'],
  ['genpkey -algorithm ed25519', 'other keys than RSA'],
  ['req -newkey rsa:512 -subj /CN=a', 'keys with a pass phrase'],
  ['req -newkey rsa:512 -nodes -subj /CN=a -addext nsComment=a', 'the extension nsComment'],
])('openssl %s says what is not simulated', (words, what) => {
  expect(shell(`openssl ${words} 2>&1; echo $?`)).toMatch(
    new RegExp(`openssl: kubelab does not simulate ${what}.*\n1\n$`),
  );
});

test('apk installs it', () => {
  expect(shell('rm /usr/bin/openssl; apk add openssl > /dev/null; openssl rand -hex 4 | wc -c')).toBe('9\n');
});
