// Tests how kubectl uses its connection: credentials, answers that are no Status, faults of the network, and retries.
// The test stands between kubectl and a cluster that it never changes.
import { beforeAll, expect, test } from 'vitest';
import { type ApiRequest, TLS_FAILURE } from '../../../api/shared/requests/request.ts';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import { certify, templateOf, validityFrom } from '../../../components/kubeadm/pki/certify.ts';
import { clusterPkiOf } from '../../../components/kubeadm/pki/cluster-pki.ts';
import { clientProfile } from '../../../components/kubeadm/pki/profiles.ts';
import { createDirectLink } from '../../../features/computer/direct-link.ts';
import { ScriptRunner } from '../../../features/computer/script-runner.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';
import type { RequestResult } from '../cluster-link.ts';

let cluster: Cluster;
beforeAll(() => {
  cluster = bootedCluster({ workers: 1 });
});

/** `answer` replaces the answer to each request except those of discovery. Without one, the request gets none. */
function run(
  script: string,
  answer?: object | string,
): { readonly output: string; readonly requests: readonly ApiRequest[] } {
  const direct = createDirectLink(cluster);
  const requests: ApiRequest[] = [];
  const send: typeof direct.send = (request, done) => {
    if (request.path === '/api' || request.path === '/apis') return direct.send(request, done);
    requests.push(request);
    if (answer !== undefined) done(answer as RequestResult);
  };
  return { output: new ScriptRunner(cluster, { link: { ...direct, send } }).run(script).output, requests };
}

const plain = (code: number): object => ({ code, raw: { contentType: 'text/plain', text: 'no\n' } });
const status = (code: number, fields: object): object => ({ code, body: { kind: 'Status', code, ...fields } });
const invalid = (details: object): object => status(422, { reason: 'Invalid', message: 'bad', details });
const CAUSES = [
  { field: 'a', message: 'one' },
  { field: 'b', message: 'two' },
];
const REFUSED =
  'The connection to the server kube-apiserver:6443 was refused - did you specify the right host or port?';

test.each([
  [plain(400), 'Error from server (BadRequest): the server rejected our request for an unknown reason'],
  [
    plain(401),
    'error: You must be logged in to the server (the server has asked for the client to provide credentials)',
  ],
  [plain(403), 'Error from server (Forbidden): no'],
  [plain(405), 'Error from server (MethodNotAllowed): the server does not allow this method on the requested resource'],
  [
    plain(502),
    'Error from server (InternalError): an error on the server ("no") has prevented the request from succeeding',
  ],
  [plain(503), 'Error from server (ServiceUnavailable): the server is currently unable to handle the request'],
  [status(500, { message: 'etcd is away' }), 'Error from server: etcd is away'],
  [invalid({}), 'The request is invalid: bad'],
  [invalid({ causes: CAUSES.slice(1) }), 'The request is invalid: b: two'],
  [invalid({ kind: 'Pod', name: 'a' }), 'The Pod "a" is invalid: bad'],
  [invalid({ kind: 'Pod', causes: [...CAUSES, ...CAUSES] }), 'The Pod "" is invalid: \n* a: one\n* b: two'],
  [status(TLS_FAILURE, { message: 'tls: bad certificate' }), 'Unable to connect to the server: tls: bad certificate'],
  ['refused', REFUSED],
  ['reset', 'Unable to connect to the server: unexpected EOF'],
  [undefined, 'Unable to connect to the server: context deadline exceeded'],
])('prints the answer %j as an error', (answer, line) => {
  expect(run('kubectl get --raw /a --request-timeout=2', answer).output).toBe(`${line}\n`);
});

test('names the request in an error that a command wraps', () => {
  expect(run("kubectl create cm a --field-manager='a b'", 'reset').output).toBe(
    'error: failed to create configmap: Post "https://kube-apiserver:6443/api/v1/namespaces/default/configmaps?fieldManager=a+b&fieldValidation=Strict": unexpected EOF\n',
  );
});

test('version and cluster-info print what they know before the error', () => {
  expect(run('kubectl version | cut -d: -f1', 'refused').output).toBe(
    `${REFUSED}\nClient Version\nKustomize Version\n`,
  );
  expect(run('kubectl cluster-info', 'refused').output).toBe(
    `\nTo further debug and diagnose cluster problems, use 'kubectl cluster-info dump'.\n${REFUSED}\n`,
  );
});

test('cluster-info links to the first port of each Service of the cluster', () => {
  const items = [{ port: 443 }, { port: 8443, name: 'https' }, { port: 80 }].map((port, at) => ({
    metadata: { name: `s${at}` },
    spec: { ports: [port] },
  }));
  const { output } = run("kubectl cluster-info -n shop | grep -o 'shop/.*'", { code: 200, body: { items } });
  expect(output).toBe('shop/services/https:s0:/proxy\nshop/services/https:s1:https/proxy\nshop/services/s2/proxy\n');
});

test('sends a throttled request ten more times, each after the time that the server names', () => {
  const throttled = {
    ...status(429, { reason: 'TooManyRequests', message: 'later', details: { retryAfterSeconds: 2 } }),
    headers: { 'retry-after': '2' },
  };
  const { output, requests } = run('kubectl get --raw /a; echo $SECONDS', throttled);
  expect([output, requests.length]).toEqual(['Error from server (TooManyRequests): later\n20\n', 11]);
});

test('prints each warning once, and counts them with --warnings-as-errors', () => {
  expect(run('kubectl get --raw /a --warnings-as-errors', { code: 200, warnings: ['a', 'b', 'a'] }).output).toBe(
    'Warning: a\nWarning: b\nerror: 2 warnings received\n',
  );
});

test.each([
  [{ items: [{ metadata: { name: 'a' } }, 5] }, 'NAME   AGE\na      <unknown>\n'],
  [{ items: null }, 'No resources found in default namespace.\n'],
  [
    { kind: 'Table', columnDefinitions: [{ name: 'Note', priority: 0 }], rows: [{ cells: ['one\ntwo'] }] },
    'NOTE\none...\n',
  ],
  ['text', 'error: the server sent a response that is no Kubernetes object\n'],
])('get copes with the body %j of an aggregated server', (body, output) => {
  expect(run('kubectl get pods', { code: 200, body }).output).toBe(output);
});

test.each([
  ['config set-cluster kubelab --server=https://control-plane:1/', 'control-plane:1'],
  ['config unset current-context', 'localhost:8080'],
])('sends nothing after kubectl %s, because only the simulated server exists', (words, host) => {
  const { output, requests } = run(`kubectl ${words} >/dev/null; kubectl get --raw /a`);
  expect([output, requests]).toEqual([`${REFUSED.replace('kube-apiserver:6443', host)}\n`, []]);
});

test('creates the kubeconfig again after the user has deleted it', () => {
  expect(run('rm -r ~/.kube; kubectl config current-context').output).toBe('kubernetes-admin@kubelab\n');
});

test.each([
  ['echo "- a" > own', '--kubeconfig=own', 'error loading config file "own": the file must be a map of fields'],
  ['echo "users: a" > own', '--kubeconfig=own', 'error loading config file "own": users must be a list'],
  [
    'echo a > own; kubectl config set-credentials a > log',
    '--user=a --client-certificate=own --client-key=own',
    'tls: failed to find any PEM data in certificate input',
  ],
  ['true', '--cluster=nope', 'cluster "nope" does not exist'],
])('rejects the settings of "%s" with %s', (script, flag, problem) => {
  expect(run(`${script}; kubectl get --raw /a ${flag}`).output).toBe(`error: ${problem}\n`);
});

test.each([
  ['ca', '--token=t', { user: { name: 'ann', groups: ['dev', 'ops'] } }],
  ['etcd/ca', '--token=t', { authorization: 'Bearer t', hasUnknownCertificate: true }],
  ['etcd/ca', '', { authorization: '', hasUnknownCertificate: true }],
] as const)('a certificate from %s with the flags "%s" gives the credentials %j', (issuer, flags, expected) => {
  const pki = clusterPkiOf(cluster.parts.machines.laptop);
  const key = pki.key('ann');
  const pem = certify(
    templateOf(clientProfile('ann', ['dev', 'ops'])),
    key,
    validityFrom(cluster.dateMs),
    pki.authority(issuer),
  );
  const setUp = `echo '${pem}${key}' > own; kubectl config set-credentials ann --client-certificate=own --client-key=own`;
  const [request] = run(`${setUp}; kubectl get --raw /a --user=ann ${flags}`, { code: 200 }).requests;
  const { user, headers, hasUnknownCertificate } = request ?? {};
  expect({ user, authorization: headers?.['authorization'], hasUnknownCertificate }).toEqual(expected);
});

test('a kubeconfig without an authority still reaches the usual server, with a warning', () => {
  const { output, requests } = run(
    'kubectl config unset clusters.kubelab.certificate-authority-data > log; kubectl get --raw /a',
    plain(200),
  );
  expect(output).toMatch(/^Warning: the kubeconfig names no certificate authority/);
  expect(requests).toHaveLength(1);
});

test('a user without credentials is anonymous, and the log hides a token', () => {
  const user = 'kubectl config set-credentials none; kubectl get --raw /a --user=none';
  expect(run(user, { code: 200 }).requests).toMatchObject([{ headers: { authorization: '' } }]);
  expect(run(`${user} --token=secret -v=7 2>&1 | grep Auth`, { code: 200 }).output).toContain(
    '\n\tAuthorization: Bearer <masked>\n',
  );
});

test('the help of commands, which is our own, has the layout of a stock kubectl', async () => {
  const script = [
    '',
    'help create secret',
    'rollout status -h',
    'create deploy --help',
    'options',
    'auth',
    'completion bash',
  ]
    .map((words) => `echo '$ kubectl ${words}'; kubectl ${words}; echo "? $?"`)
    .join('\n');
  await expect(run(script).output).toMatchFileSnapshot(`${import.meta.dirname}/../testdata/help.txt`);
});

test.each([
  ['get -o j', 'json jsonpath= :4'],
  ['get --output=custom', 'custom-columns= :6'],
  ['get --h', '--help :4'],
  ['delete -i', '-i :4'],
  ['help cord', 'cordon :4'],
  ['opt', ':4'],
  ['auth can-i wat', 'watch :4'],
  ['auth can-i get wat', ':4'],
  ['explain pods po', ':4'],
  ['exec web -- --h', ':4'],
  ['cp s', ':0'],
  ['get --nope p', ':4'],
])('completes "%s"', (words, offers) => {
  expect(run(`kubectl __complete ${words} | cut -f1 | xargs`).output).toBe(`${offers}\n`);
});

test.each([
  [`patch --local -f a.json --type=json -p '{}'`, 'a JSON patch must be a list of operations'],
  [`patch --local -f a.json --type=merge -p '[]'`, 'a merge patch must be a map of fields'],
  ['label --local -f b.json a=b', `unable to decode "b.json": Object 'Kind' is missing in '{}'`],
])('kubectl %s fails without a request', (words, problem) => {
  const files = `echo '{"apiVersion":"v1","kind":"Pod"}' > a.json; echo '{}' > b.json`;
  expect(run(`${files}; kubectl ${words}`)).toEqual({ output: `error: ${problem}\n`, requests: [] });
});

test.each(['little', 'big'])('reads a manifest in %s-endian UTF-16 with CRLF, as PowerShell writes it', (order) => {
  const bytes = Buffer.from(
    '\ufeffapiVersion: v1\r\nkind: ConfigMap\r\nmetadata: {name: a}\r\ndata: {a: größe}\r\n',
    'utf16le',
  );
  const encoded = (order === 'big' ? bytes.swap16() : bytes).toString('base64');
  expect(
    run(`echo ${encoded} | base64 -d > a.yaml; kubectl create -f a.yaml --dry-run=client -o jsonpath={.data.a}`).output,
  ).toBe('größe');
});
