// Tests the images of Kubernetes' own end-to-end tests in one cluster.
import { expect, test } from 'vitest';
import type { Pod } from '../../../api/core/pod/types.ts';
import { createRequest, issueCertificate } from '../../../base/x509/issue.ts';
import { createPrivateKey } from '../../../base/x509/private-key.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';
import { ClusterClient } from '../../../testing/fixtures/cluster-client.ts';

const BASE = '/api/v1/namespaces/default';
const AGNHOST = 'agnhost:2.56';
const BUSYBOX = 'busybox:1.37.0-1';

const client = new ClusterClient(bootedCluster({ workers: 1, addons: true }));
let count = 0;

function create(name: string, image: string, container: object, spec: object = {}): void {
  const containers = [{ name: 'c', image: `registry.k8s.io/e2e-test-images/${image}`, ...container }];
  client.post(`${BASE}/pods`, {
    metadata: { name, labels: { name } },
    spec: { restartPolicy: 'Never', containers, ...spec },
  });
  client.run(15);
}

function serve(name: string, port: number, image: string, container: object = {}): void {
  client.post(`${BASE}/services`, { metadata: { name }, spec: { selector: { name }, ports: [{ port }] } });
  create(name, image, container);
}

/** The phase and the log of a new pod. */
function outcome(image: string, container: object, spec: object = {}): string {
  const name = `pod-${++count}`;
  create(name, image, container, spec);
  return `${client.get<Pod>(`${BASE}/pods/${name}`).status.phase}: ${client.text(`${BASE}/pods/${name}/log`).trim()}`;
}

const sh = (script: string): object => ({ command: ['sh', '-c', script] });

test.each([
  [AGNHOST, {}, 'Running: Paused'],
  [AGNHOST, { command: ['/bin/bash', '-c', 'echo {a,b}'] }, 'Succeeded: a b'],
  [BUSYBOX, { ...sh('cat /sys/fs/cgroup/cpu.max'), resources: { limits: { cpu: '5m' } } }, 'Succeeded: 1000 100000'],
  ['agnhost:2.63.0', sh('ls /localhost.crt'), 'Succeeded: /localhost.crt'],
  ['glibc-dns-testing:2.0.0', sh('dig +short +search kubernetes'), 'Succeeded: 10.96.0.1'],
  [AGNHOST, { args: ['nope'] }, 'Failed: kubelab does not simulate `agnhost nope`'],
  [
    AGNHOST,
    { command: ['/agnhost-2'], args: ['entrypoint-tester', 'a'] },
    'Succeeded: [/agnhost-2 entrypoint-tester a]',
  ],
  [AGNHOST, { args: ['mounttest', '--fs_type=/dev/shm'] }, 'Succeeded: mount type of "/dev/shm": tmpfs'],
  [AGNHOST, sh('nc -z -t kubernetes 443 && getent hosts kubernetes | cut -c-9'), 'Succeeded: 10.96.0.1'],
  [
    AGNHOST,
    sh('for i in $(hostname -i) lo 192.0.2.1; do curl -sko out --interface $i https://kubernetes; echo $?; done'),
    'Succeeded: 0\n7\n45',
  ],
  [BUSYBOX, sh('nc -t kubernetes 443 2>&1 | head -1'), "Succeeded: nc: invalid option -- 't'"],
  [BUSYBOX, { ...sh('env | grep my-'), env: [{ name: 'my-key', value: 'a' }] }, 'Succeeded: my-key=a'],
  [BUSYBOX, { command: ['/bin/sysctl', 'kernel.shm_rmid_forced'] }, 'Succeeded: kernel.shm_rmid_forced = 0'],
  [BUSYBOX, sh('ip link add a type dummy'), 'Failed: ip: RTNETLINK answers: Operation not permitted'],
  [
    BUSYBOX,
    { ...sh('ip route add 192.0.2.0/24 dev eth0'), securityContext: { privileged: true } },
    "Succeeded: ip: no effect: kubelab does not simulate changes to a pod's network",
  ],
  ['httpd:2.4.38-4', sh('[[ -d /tmp ]] && ls /usr/local/apache2/htdocs'), 'Succeeded: index.html'],
  ['nonroot:1.4', sh('id -u'), 'Succeeded: 1234'],
  ['nonewprivs:1.3', { securityContext: { runAsUser: 7 } }, 'Succeeded: Effective uid: 0'],
  [
    'nonewprivs:1.3',
    { securityContext: { runAsUser: 7, allowPrivilegeEscalation: false } },
    'Succeeded: Effective uid: 7',
  ],
])('%s runs %j', (image, container, expected) => {
  expect(outcome(image, container)).toBe(expected);
});

test('a pod verifies its token with the keys that the API server publishes', () => {
  const token = '/var/run/secrets/kubernetes.io/serviceaccount/token';
  const verify =
    'agnhost test-service-account-issuer-discovery --audience=https://kubernetes.default.svc.cluster.local --token-path';
  expect(outcome(AGNHOST, sh(`${verify} ${token}`))).toMatch(/^Succeeded: .*OK/);
  expect(outcome(AGNHOST, sh(`${verify} ${token} --audience=other`))).toMatch(/^Failed: .*not for the audience/);
  expect(outcome(AGNHOST, sh(`sed s/^e/f/ ${token} >t; ${verify} t`))).toMatch(/^Failed: .*no key of the issuer/);
});

test('the guestbook writes to its primary, and reads from a replica', () => {
  serve('agnhost-primary', 6379, AGNHOST, { args: ['guestbook', '--http-port=6379'] });
  serve('agnhost-replica', 6379, AGNHOST, { args: ['guestbook', '--http-port=6379', '--replicaof=agnhost-primary'] });
  serve('front', 80, AGNHOST, { args: ['guestbook'] });
  const script = "curl -s 'front/guestbook?cmd=set&key=k&value=v' 'front/guestbook?cmd=get&key=k'";
  expect(outcome(AGNHOST, sh(script))).toBe('Succeeded: {"message":"Updated"}{"data":"v"}');
});

test('nautilus names its picture', () => {
  serve('picture', 80, 'nautilus:1.7');
  expect(outcome(AGNHOST, sh('curl -s picture/data.json'))).toBe('Succeeded: { "image": "nautilus.jpg" }');
});

test('a node forwards host ports by address and protocol, while their pods exist', () => {
  const expose = (name: string, port: object): void =>
    create(name, AGNHOST, { args: ['netexec'], ports: [{ hostPort: 90, containerPort: 8080, ...port }] });
  expose('inner', { hostIP: '127.0.0.1' });
  const node = client.get<Pod>(`${BASE}/pods/inner`).status.hostIP;
  expose('outer', { hostIP: node });
  expose('udp', { protocol: 'UDP', containerPort: 8081 });
  const ask = sh(
    `echo $(curl -s 127.0.0.1:90/hostname),$(curl -s ${node}:90/hostname),$(echo hostname | nc -u -w1 ${node} 90)`,
  );
  expect(outcome(AGNHOST, ask, { hostNetwork: true })).toBe('Succeeded: inner,outer,udp');
  expect(outcome(AGNHOST, ask)).toBe('Succeeded: ,outer,udp');
  client.delete(`${BASE}/pods/outer`);
  client.run(5);
  expose('next', { hostIP: node });
  expect(outcome(AGNHOST, ask)).toBe('Succeeded: ,next,udp');
});

test('the API server verifies the certificate of a webhook in a pod against its caBundle', () => {
  const key = createPrivateKey('ECDSA', 'hook');
  const request = createRequest(key, {
    commonName: 'hook',
    subject: {},
    dnsNames: ['hook.default.svc'],
    ipAddresses: [],
    uris: [],
    emailAddresses: [],
  }).pem;
  const { pem } = issueCertificate({
    request,
    issuerKey: key,
    issuerCertificate: '',
    isCA: true,
    usages: [],
    notBeforeMs: 0,
    notAfterMs: Date.UTC(2099, 0),
  });
  serve(
    'hook',
    443,
    AGNHOST,
    sh(`echo '${pem}' >c; echo '${key}' >k; exec agnhost webhook --tls-cert-file=c --tls-private-key-file=k`),
  );
  const path = '/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations';
  const name = 'deny.example.com';
  const rules = [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['secrets'] }];
  const clientConfig = { service: { namespace: 'default', name: 'hook', path: '/always-deny' } };
  const createSecret = (): void => {
    client.run(2);
    client.post(`${BASE}/secrets`, { metadata: { name: 'a' } });
  };
  client.post(path, {
    metadata: { name },
    webhooks: [{ name, rules, clientConfig, sideEffects: 'None', admissionReviewVersions: ['v1'] }],
  });
  expect(createSecret).toThrow('tls: failed to verify certificate: x509: certificate signed by unknown authority');
  client.patch(`${path}/${name}`, { webhooks: [{ name, clientConfig: { caBundle: btoa(pem) } }] });
  expect(createSecret).toThrow('this webhook denies all requests');
});
