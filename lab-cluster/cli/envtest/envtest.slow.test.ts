// Starts the two stand-ins with the flags and files that controller-runtime's envtest gives them.
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import https from 'node:https';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { createAuthority, createSigned } from '../../host/node/https/certificates.ts';
import type { KubeObject, ObjectList } from '../../index.ts';
import { ask } from '../../testing/fixtures/served-lab.ts';
import { envtest } from './envtest.ts';

const folder = mkdtempSync(path.join(tmpdir(), 'kubelab-envtest-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const [servers, clients] = [createAuthority(Date.now()), createAuthority(Date.now())];
const serving = createSigned(
  servers,
  { subject: { commonName: 'localhost' }, use: 'server', altNames: ['127.0.0.1'] },
  Date.now(),
);
const DEFAULT = '/api/v1/namespaces/default';
const POD = { metadata: { name: 'web' }, spec: { containers: [{ name: 'web', image: 'nginx:1.27' }] } };
const FLAGS = [
  `--cert-dir=${folder}`,
  `--client-ca-file=${written('clients.crt', clients.certificate)}`,
  `--service-account-key-file=${written('apiserver.crt', serving.certificate)}`,
  `--service-account-signing-key-file=${written('apiserver.key', serving.key)}`,
  '--service-account-issuer=https://issuer.example/',
  '--allow-privileged=true',
  '--authorization-mode=RBAC',
  '--bind-address=127.0.0.1',
  '--disable-admission-plugins=ServiceAccount',
  '--service-cluster-ip-range=10.0.0.0/24',
];

test('without a choice, only the API server runs, as the flags say', async () => {
  const { admin, list } = await startServer();
  const created = await admin('POST', `${DEFAULT}/pods`, POD);
  expect([created.code, created.headers['warning']]).toEqual([201, undefined]);
  expect(created.text).not.toContain('serviceAccountName');
  expect(await list(`${DEFAULT}/services`)).toMatchObject([{ spec: { clusterIP: '10.0.0.1' } }]);
  for (const empty of [
    '/api/v1/nodes',
    '/api/v1/serviceaccounts',
    '/apis/storage.k8s.io/v1/storageclasses',
    '/apis/apps/v1/deployments',
    '/apis/coordination.k8s.io/v1/leases',
  ])
    expect(await list(empty), empty).toEqual([]);
});

test('users of the client authority get what RBAC allows, and other certificates are refused', async () => {
  const { admin, user } = await startServer();
  const ada = user('readers');
  expect((await ada('GET', `${DEFAULT}/pods`)).text).toContain('User \\"ada\\" cannot list resource');
  const grant = {
    roleRef: { kind: 'ClusterRole', name: 'cluster-admin' },
    subjects: [{ kind: 'Group', name: 'readers' }],
  };
  await admin('POST', '/apis/rbac.authorization.k8s.io/v1/clusterrolebindings', {
    metadata: { name: 'readers' },
    ...grant,
  });
  await expect.poll(async () => (await ada('GET', `${DEFAULT}/pods`)).code).toBe(200);
  expect((await user('system:masters', servers)('GET', `${DEFAULT}/pods`)).code).toBe(401);
});

test('tokens name the issuer of the flag, and the server accepts them', async () => {
  const { admin } = await startServer();
  await admin('POST', `${DEFAULT}/serviceaccounts`, { metadata: { name: 'robot' } });
  const token = /"token":\s*"([^"]+)"/.exec(
    (await admin('POST', `${DEFAULT}/serviceaccounts/robot/token`, { spec: {} })).text,
  )?.[1];
  expect(JSON.parse(Buffer.from(token?.split('.')[1] ?? '', 'base64url').toString())).toMatchObject({
    iss: 'https://issuer.example/',
  });
  const review = await admin('POST', '/apis/authentication.k8s.io/v1/tokenreviews', { spec: { token } });
  expect(JSON.parse(review.text)).toMatchObject({
    status: { authenticated: true, audiences: ['https://issuer.example/'] },
  });
});

test('the chosen controllers remove dependents and namespaces, and no other one runs', async () => {
  const { admin, list } = await startServer(['--controllers=garbagecollector,namespace-controller']);
  const owner = JSON.parse(
    (await admin('POST', '/api/v1/namespaces', { metadata: { name: 'owner' } })).text,
  ) as KubeObject;
  const ownerReferences = [{ apiVersion: 'v1', kind: 'Namespace', name: 'owner', uid: owner.metadata.uid }];
  expect((await admin('POST', `${DEFAULT}/secrets`, { metadata: { name: 'dependent', ownerReferences } })).code).toBe(
    201,
  );
  await admin('DELETE', '/api/v1/namespaces/owner');
  await expect.poll(() => list(`${DEFAULT}/secrets`)).toEqual([]);
  expect(await list('/api/v1/serviceaccounts')).toEqual([]);
});

test('with a node and the scheduler, a pod runs', async () => {
  const { admin, list } = await startServer(['--nodes=1', '--scheduler']);
  await admin('POST', `${DEFAULT}/pods`, POD);
  await expect
    .poll(() => list(`${DEFAULT}/pods`))
    .toMatchObject([{ spec: { nodeName: 'node-1' }, status: { phase: 'Running' } }]);
});

test('an ignored flag is named in the output and in the first response to a user', async () => {
  const { admin, lines } = await startServer([], ['--event-ttl=1m']);
  expect(lines).toContain("warning: kubelab's kube-apiserver ignores --event-ttl");
  expect((await admin('GET', '/api')).headers['warning']).toContain('ignores --event-ttl');
  expect((await admin('GET', '/api')).headers['warning']).toBeUndefined();
});

test('a second API server of one etcd says that it starts empty', async () => {
  const { etcd } = await startServer();
  expect((await startServer([], [], etcd)).lines.join('\n')).toContain('each API server starts empty');
});

test('the audit log goes to a real file, as its policy says', async () => {
  const rules = [{ level: 'Metadata', verbs: ['create'], users: ['ada'], omitStages: ['RequestReceived'] }];
  const policy = written('policy.json', JSON.stringify({ apiVersion: 'audit.k8s.io/v1', kind: 'Policy', rules }));
  const log = path.join(folder, 'logs/audit.log');
  const { admin } = await startServer([], [`--audit-policy-file=${policy}`, `--audit-log-path=${log}`]);
  await admin('POST', `${DEFAULT}/pods`, POD);
  expect(JSON.parse(readFileSync(log, 'utf8'))).toMatchObject({ level: 'Metadata', objectRef: { name: 'web' } });
});

const SERVER = ['--as', 'kube-apiserver', '--', ...FLAGS, '--etcd-servers=unused'];

test.each([
  ['name one folder', []],
  ['"gc" is not in the list of known controllers', [folder, '--controllers=gc']],
  ['does not simulate the controller route', [folder, '--controllers=route']],
  ['give each flag once', [folder, '--controllers=job', '--controllers=cronjob']],
  ['--nodes takes 0 to 5000', [folder, '--nodes=5001']],
  ['--nodes needs the controllers', [folder, '--nodes=1', '--controllers=*,-nodeipam']],
  ['--images needs --nodes', [folder, '--images=x']],
  ['unknown flag: --insecure-port', [...SERVER, '--insecure-port=0']],
  ['plugin "Nope" is unknown', [...SERVER, '--enable-admission-plugins=Nope']],
  ['needs --tls-cert-file', [...SERVER, '--cert-dir=']],
  ['--listen-client-urls takes one address', ['--as', 'etcd', '--', '--listen-client-urls=nonsense']],
])('fails with: %s', async (problem, words) => {
  const { code, lines } = run(words);
  expect([await code, lines.join('\n')]).toEqual([1, expect.stringContaining(problem)]);
});

function written(name: string, text: string): string {
  writeFileSync(path.join(folder, name), text);
  return path.join(folder, name);
}

function run(words: readonly string[]) {
  const lines: string[] = [];
  const print = (line: string): void => void lines.push(line);
  let signal = (_name: string): void => {};
  const onEnd = (act: () => void) => {
    signal = act;
    return () => {};
  };
  return { lines, code: envtest(words, { out: print, err: print }, { onEnd }), end: () => signal('SIGTERM') };
}

/** Runs a program on an unused port until the test ends. */
async function startOnPort(wordsFor: (port: number) => readonly string[]) {
  const probe = createServer().listen(0, '127.0.0.1');
  await once(probe, 'listening');
  const { port } = probe.address() as AddressInfo;
  await once(probe.close(), 'close');
  const { lines, code, end } = run(wordsFor(port));
  onTestFinished(async () => {
    end();
    expect(await code, lines.join('\n')).toBe(0);
  });
  return { port, lines };
}

async function startEtcd(): Promise<string> {
  const { port } = await startOnPort((free) => ['--as', 'etcd', '--', `--listen-client-urls=http://127.0.0.1:${free}`]);
  await expect.poll(async () => (await fetch(`http://127.0.0.1:${port}/health`)).status).toBe(200);
  return `http://127.0.0.1:${port}`;
}

async function startServer(choices: readonly string[] = [], flags: readonly string[] = [], usedEtcd?: string) {
  const etcd = usedEtcd ?? (await startEtcd());
  const words = ['--as', 'kube-apiserver', ...choices, '--', ...FLAGS, ...flags, `--etcd-servers=${etcd}`];
  const { port, lines } = await startOnPort((free) => [...words, `--secure-port=${free}`]);
  const client = (keys: https.AgentOptions) => (method: string, target: string, body?: object) =>
    ask(new https.Agent({ ca: servers.certificate, ...keys }), method, `https://127.0.0.1:${port}${target}`, { body });
  const user = (group: string, authority = clients) => {
    const { certificate, key } = createSigned(
      authority,
      { subject: { commonName: 'ada', organizations: [group] }, use: 'client' },
      Date.now(),
    );
    return client({ cert: certificate, key });
  };
  await expect.poll(async () => (await client({})('GET', '/healthz')).code).toBe(200);
  const admin = user('system:masters');
  const list = async (target: string) => (JSON.parse((await admin('GET', target)).text) as ObjectList).items;
  return { etcd, lines, user, admin, list };
}
