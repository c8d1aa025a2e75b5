// Tests what a program learns from a kubeconfig, and the errors for wrong ones.
import { expect, test } from 'vitest';
import { ClusterPki } from '../../kubeadm/pki/cluster-pki.ts';
import { readKubeconfig } from './kubeconfig.ts';

const pki = new ClusterPki({ signerSeed: 1, createdMs: 0, renewedMs: 0, tokenKey: () => '' });
const { certificate, key } = pki.authority('etcd/ca');

function read(cluster: string, user: string): ReturnType<typeof readKubeconfig> {
  const config = `{current-context: a, contexts: [{name: a, context: {cluster: c, user: u}}],
    clusters: [{name: c, cluster: {${cluster}}}], users: [{name: u, user: {${user}}}]}`;
  const files = new Map(
    Object.entries({ '/k/a.conf': config, '/k/a.crt': certificate, '/k/a.key': key, '/k/b.key': pki.key('b') }),
  );
  return readKubeconfig((path) => files.get(path), '/k/a.conf');
}

test('reads files relative to the kubeconfig', () => {
  expect(
    read('server: "https://a", certificate-authority: a.crt', 'client-certificate: a.crt, client-key: /k/a.key'),
  ).toEqual({
    ok: true,
    value: {
      server: 'https://a',
      authority: certificate,
      serverName: '',
      isInsecure: false,
      certificate,
      key,
      token: '',
    },
  });
});

test.each([
  ['', '', 'invalid configuration: no server found for cluster "c"'],
  [
    'server: a, certificate-authority: a.key',
    '',
    'unable to load root certificates: unable to parse bytes as PEM block',
  ],
  [
    'server: a, certificate-authority-data: a!',
    '',
    'error loading config file "/k/a.conf": illegal base64 data at input byte 1',
  ],
  ['server: a', 'client-certificate: a.crt, client-key: b.key', 'tls: private key does not match public key'],
  [
    'server: a',
    'client-certificate: b.crt, client-key: a.key',
    'invalid configuration: unable to read client-cert /k/b.crt for u due to open /k/b.crt: no such file or directory',
  ],
])('rejects the cluster {%s} with the user {%s}', (cluster, user, problem) => {
  expect(read(cluster, user)).toEqual({ ok: false, problem });
});
