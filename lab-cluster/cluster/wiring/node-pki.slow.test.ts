// Tests the certificates and kubeconfigs of a kubeadm cluster with the programs that use them: kubectl, curl, openssl
// and kubeadm.
import { X509Certificate } from 'node:crypto';
import { beforeAll, describe, expect, test } from 'vitest';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import type { SavedState } from '../saved/saved-state.ts';
import { withNewKeys } from './cluster-keys.ts';

const OPTIONS = { preset: 'kubeadm', workers: 1, keySecret: 'first' } as const;
const UNAUTHORIZED = 'error: You must be logged in to the server (Unauthorized)\n';
const TLS = 'Unable to connect to the server: tls: failed to verify certificate: x509: certificate';
const WHO = 'auth whoami -o jsonpath={.status.userInfo.username}';

let runner: ScriptRunner;
let untouched: SavedState | undefined;
let readAtStart: readonly string[];
beforeAll(() => {
  const cluster = bootedCluster(OPTIONS);
  readAtStart = cluster.parts.machines.nodes.flatMap((node) => [
    ...((node.disk.get('installedContents') as Map<string, string> | undefined)?.keys() ?? []),
  ]);
  runner = new ScriptRunner(cluster);
  onNode('cat ca.key ../admin.conf');
  untouched = cluster.save();
});

function onNode(script: string, on = runner): string {
  return on.run(`ssh control-plane 'cd /etc/kubernetes/pki; ${script}'`).output;
}

test('a cluster starts without computing a certificate or a key', () => {
  expect(readAtStart.filter((path) => /\/pki\/|^\/etc\/kubernetes\/[\w-]+\.conf$/.test(path))).toEqual([]);
});

test('a saved cluster holds no key of its installed files', () => {
  expect(JSON.stringify(untouched?.volumes['node/control-plane'])).toContain('kube-apiserver.yaml');
  expect(JSON.stringify(untouched)).not.toMatch(/PRIVATE KEY|client-key-data/);
});

test("Node's OpenSSL reads the API server's certificate, with kubeadm's names and lifetimes", () => {
  const [own, authority] = ['apiserver', 'ca'].map((name) => new X509Certificate(onNode(`cat ${name}.crt`))) as [
    X509Certificate,
    X509Certificate,
  ];
  expect([own.subject, own.validTo, authority.validTo]).toEqual([
    'CN=kube-apiserver',
    'Jan  1 00:00:00 2027 GMT',
    'Dec 30 00:00:00 2035 GMT',
  ]);
  expect(own.subjectAltName).toContain(
    'DNS:kubernetes.default.svc.cluster.local, IP Address:10.96.0.1, IP Address:10.0.0.10',
  );
  expect([own.checkIssued(authority), own.verify(authority.publicKey)]).toEqual([true, true]);
});

test('a worker has no kubeconfig but that of its kubelet', () => {
  expect(runner.run('ssh node-1 kubectl get nodes').output).toMatch(
    /^The connection to the server localhost:8080 was refused/,
  );
  expect(runner.run(`ssh node-1 KUBECONFIG=/etc/kubernetes/kubelet.conf kubectl ${WHO}`).output).toBe(
    'system:node:node-1',
  );
});

test.each([
  ['', 'kubernetes-admin'],
  ['--kubeconfig ../super-admin.conf', 'kubernetes-super-admin'],
  ['-s https://127.0.0.1:6443', `${TLS} is valid for 10.96.0.1, 10.0.0.10, not 127.0.0.1\n`],
  ['-s https://127.0.0.1:6443 --tls-server-name kubernetes', 'kubernetes-admin'],
  [
    '-s https://control-plane:6444',
    'The connection to the server control-plane:6444 was refused - did you specify the right host or port?\n',
  ],
  ['--certificate-authority etcd/ca.crt', `${TLS} signed by unknown authority\n`],
])('kubectl %s on the control plane', (flags, output) => {
  expect(onNode(`kubectl ${flags} ${WHO}`)).toBe(output);
});

test.each([
  ['apiserver-kubelet-client', '200'],
  ['front-proxy-client', '401'],
  ['apiserver', '401'],
])('curl with the certificate %s gets %s', (name, code) => {
  const curl = `curl -s -o /dev/null -w %{http_code} --cacert ca.crt --cert ${name}.crt --key ${name}.key`;
  expect(onNode(`${curl} https://control-plane:6443/api/v1/nodes`)).toBe(code);
});

test('curl rejects the API server with another authority, and a key of another certificate', () => {
  const codes =
    'curl -s --cacert etcd/ca.crt https://control-plane:6443; echo $?; curl -sk --cert ca.crt --key apiserver.key https://control-plane:6443; echo $?';
  expect(onNode(codes)).toBe('60\n58\n');
});

test('a certificate from an approved request logs in, and one from an authority of the same name does not', () => {
  const { output } =
    runner.run(`openssl genrsa -out ann.key 1024; openssl req -new -key ann.key -subj /CN=ann/O=dev -out ann.csr
    echo "{apiVersion: certificates.k8s.io/v1, kind: CertificateSigningRequest, metadata: {name: ann}, spec:
      {signerName: kubernetes.io/kube-apiserver-client, usages: [client auth], request: $(base64 -w0 ann.csr)}}" | kubectl create -f - > log
    kubectl certificate approve ann > log; sleep 5; kubectl get csr ann -o jsonpath={.status.certificate} | base64 -d > ann.crt
    kubectl config set-credentials ann --client-key ann.key --client-certificate ann.crt > log
    kubectl --user ann auth whoami | grep Groups
    openssl req -x509 -key ann.key -subj /CN=kubernetes -out ca.crt; openssl x509 -req -in ann.csr -CA ca.crt -CAkey ann.key -out ann.crt 2> log
    kubectl --user ann auth whoami`);
  expect(output).toBe(`Groups      [dev system:authenticated]\n${UNAUTHORIZED}`);
});

test('the certificate of kubeadm kubeconfig user ends with its period', () => {
  const ask = `kubectl --kubeconfig /tmp/bob ${WHO}`;
  expect(
    onNode(`kubeadm kubeconfig user --client-name bob --validity-period 5s > /tmp/bob; ${ask}; sleep 6; ${ask}`),
  ).toBe(`bob${UNAUTHORIZED}`);
});

test('the usual pipeline gives the hash of the authority', () => {
  const hash = (tool: string): string =>
    onNode(`openssl x509 -pubkey -in ca.crt | openssl ${tool} -pubin -outform der 2>/dev/null | sha256sum`);
  expect(hash('rsa')).toBe(hash('pkey'));
  expect(hash('rsa')).not.toBe(onNode('true | sha256sum'));
});

describe('kubeadm certs', () => {
  let own: ScriptRunner;
  let renewed: SavedState;
  const row = (name: string, on: ScriptRunner): string =>
    onNode(`kubeadm certs check-expiration | grep "^${name} " | tr -s " "`, on);

  beforeAll(() => {
    const cluster = bootedCluster(OPTIONS);
    own = new ScriptRunner(cluster);
    onNode('kubeadm certs renew all; cp ../admin.conf ~/.kube/config; cp ../admin.conf /opt/old', own);
    renewed = cluster.save() as SavedState;
  });

  test('shows and ends the fault of an expired certificate', () => {
    own.run('kubelab fault apply expire-certificate kube-apiserver; sleep 5');
    expect(row('apiserver', own)).toContain('UTC <invalid> ca no');
    expect(onNode(`kubectl ${WHO}`, own)).toContain(`${TLS} has expired`);
    expect(onNode(`kubeadm certs renew apiserver | tail -1; kubectl ${WHO}`, own)).toBe(
      'certificate for serving the Kubernetes API renewed\nkubernetes-admin',
    );
  });

  test('a cluster that opens two years later has new certificates, but a copy has expired', () => {
    const later = new ScriptRunner(bootedCluster({ ...OPTIONS, resume: renewed, calendarMs: Date.UTC(2028, 0, 2) }));
    expect(row('scheduler.conf', later)).toBe('scheduler.conf Jan 01, 2029 00:00 UTC 364d ca no \n');
    expect(row('ca', later)).toBe('ca Dec 30, 2035 00:00 UTC 7y no \n');
    expect(onNode(`kubectl ${WHO}; kubectl --kubeconfig /opt/old ${WHO}`, later)).toBe(
      `kubernetes-admin${UNAUTHORIZED}`,
    );
  });

  test('after the keys are replaced, renewed files work and a copy does not', () => {
    const later = new ScriptRunner(bootedCluster({ ...OPTIONS, resume: withNewKeys(renewed, 'second') }));
    expect(onNode(`kubectl ${WHO}; kubectl --kubeconfig /opt/old --insecure-skip-tls-verify ${WHO}`, later)).toBe(
      `kubernetes-admin${UNAUTHORIZED}`,
    );
    expect(onNode('openssl verify -CAfile ca.crt apiserver.crt', later)).toBe('apiserver.crt: OK\n');
    expect(JSON.stringify(renewed)).not.toContain(onNode('sed -n 2p apiserver.key', later).trim());
  });
});
