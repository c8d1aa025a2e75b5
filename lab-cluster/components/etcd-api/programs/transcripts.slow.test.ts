// Tests the output of etcdctl and etcdutl against members without Kubernetes.
import path from 'node:path';
import { expect, test } from 'vitest';
import { etcdShell } from '../../../testing/fixtures/etcd-clients.ts';
import { testTranscripts } from '../../../testing/transcripts.ts';
import { sizeText } from './formats.ts';

const file = (name: string): string => path.join(import.meta.dirname, 'testdata', `${name}.txt`);
const mask = (output: string): string =>
  output.replace(/"ts":"[^"]*",/g, '').replace(/ *\b\d+(?:\.\d+)?(m?s)\b(?!\))/g, ' TIME$1');

for (const name of ['keys', 'leases', 'maintenance', 'command-line'])
  testTranscripts(file(name), { shell: etcdShell(), mask });
testTranscripts(file('members'), { shell: etcdShell({ members: 3 }), mask });
testTranscripts(file('certificates'), {
  shell: etcdShell({ needsCertificates: true }),
  mask,
  setUp: 'cd /etc/kubernetes/pki/etcd',
});

test.each([
  [9, '9 B'],
  [10, '10 B'],
  [999, '999 B'],
  [1000, '1.0 kB'],
  [9949, '9.9 kB'],
  [10_000, '10 kB'],
  [20_480, '20 kB'],
  [21_500, '22 kB'],
  [2_147_483_648, '2.1 GB'],
])('%d bytes are printed as %s', (bytes, text) => {
  expect(sizeText(bytes)).toBe(text);
});
