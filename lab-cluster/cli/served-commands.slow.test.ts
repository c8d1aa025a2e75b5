// Tests the commands that act on a served cluster: `kubelab machine`, `kubelab packet`, and `kubelab why` about what
// only the trace knows.
import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { ServedLab } from '../testing/fixtures/served-lab.ts';
import { parseArguments } from './arguments.ts';
import { runOnServedCluster } from './served-cluster.ts';

let lab: ServedLab;
const CORE = '/api/v1/namespaces/default';
const POLICIES = '/apis/networking.k8s.io/v1/namespaces/default/networkpolicies';

async function create(path: string, body: object): Promise<void> {
  expect((await lab.request('POST', path, { body })).code).toBe(201);
}

const skip = (seconds: number): Promise<unknown> => lab.call('skip', { ms: seconds * 1000 });

function loop(name: string, image: string, command: string): Promise<void> {
  const containers = [{ name: 'c', image, command: ['sh', '-c', `while true; do ${command}; sleep 20; done`] }];
  return create(`${CORE}/pods`, {
    metadata: { name, labels: { app: name } },
    spec: { nodeName: 'node-2', containers },
  });
}

/** The exit code, then all that the command printed. */
async function kubelab(line: string): Promise<string> {
  const args = parseArguments([...line.split(' '), '--kubeconfig', lab.kubeconfig]);
  if (args.command === 'wrong') return `1 ${args.problem}`;
  const lines: string[] = [];
  const output = { out: (text: string) => void lines.push(text), err: (text: string) => void lines.push(text) };
  if (!('context' in args) || args.command === 'save' || args.command === 'check' || args.command === 'what-if')
    throw new Error(`no test for ${line}`);
  const code = await runOnServedCluster(args, output);
  return `${code} ${lines.join('\n')}`;
}

async function startCluster(): Promise<void> {
  lab = new ServedLab();
  await lab.start();
  const containers = [{ name: 'c', image: 'nginx' }];
  await create(`${CORE}/pods`, {
    metadata: { name: 'web', labels: { app: 'web' } },
    spec: { nodeName: 'node-1', containers },
  });
  await create(`${CORE}/services`, {
    metadata: { name: 'web' },
    spec: { type: 'LoadBalancer', selector: { app: 'web' }, ports: [{ port: 80 }] },
  });
  await loop('client', 'busybox', 'wget -qO /dev/null -T 2 web');
  await skip(90);
}

beforeAll(startCluster);
afterAll(() => lab.stop());

test('kubelab flow prints the latest packet, a read of kubectl, and the list', async () => {
  await kubelab(`packet svc/web --picture ${lab.kubeconfig}.svg`);
  expect(readFileSync(`${lab.kubeconfig}.svg`, 'utf8')).toContain('Request to web');
  expect(await kubelab(`flow --sequence ${lab.kubeconfig}.svg`)).toMatch(
    /^0 +● a request to web\n.*├─ The load balancer.*Wrote the sequence/s,
  );
  expect(readFileSync(`${lab.kubeconfig}.svg`, 'utf8')).toContain('Sequence diagram: a request to web');
  expect(await kubelab(`flow --sequence ${lab.kubeconfig}`)).toMatch(/^1 error: .* is not an SVG image/);
  await lab.request('GET', `${CORE}/pods`, {
    headers: { 'Kubectl-Command': 'kubectl get', 'Kubectl-Session': '0f8f-4c' },
  });
  expect(await kubelab('flow list')).toMatch(/change +create Pod web\n.*read +get pods$/s);
});

describe('kubelab packet', () => {
  test('prints the path with its rules, and what assigned each address', async () => {
    const text = await kubelab('packet svc/web --from pod/client');
    expect(text).toMatch(
      /^0 Request to Service default\/web from pod default\/client: Pod default\/web on node-1 answered/,
    );
    expect(text).toMatch(/-j DNAT --to-destination 10\.244\.\d+\.\d+:80/);
    expect(text).toMatch(/pod default\/web, assigned by CNI on node-1/);
    expect(await kubelab('packet service/web')).toMatch(/^0 .* from the internet[^]*→ load balancer/);
    expect(await kubelab('packet pod/web --from node/node-3 --port 81')).toMatch(
      /^1 .*Nothing in pod default\/web listens on port 81/,
    );
  });

  test.each([
    ['packet svc/wep', 'services "wep" not found. Did you mean web?'],
    ['packet svc/web --from pod/clien', 'Did you mean client?'],
    [
      'packet deploy/web',
      'packets go to a Service, a Pod, an Ingress, an HTTPRoute or a URL, not to the kind Deployment',
    ],
    ['packet svc/web --from svc/web', '--from takes a Pod or a Node, not the kind Service'],
    ['packet svc/web --from client', '--from takes pod/NAME, node/NAME or outside'],
    ['packet svc/web --port http', '--port takes 1 to 65535, not "http"'],
    ['machine node-1', 'name a node and one of these actions'],
    ['machine off node-1', 'not "node-1"'],
    ['machine node-9 off', 'no machine is named "node-9"'],
    ['machine laptop unplug', 'no machine is named "laptop"'],
    ['machine control-plane off', 'control-plane stays on'],
  ])('rejects %s', async (line, problem) => {
    const text = await kubelab(line);
    expect(text).toContain(problem);
    expect(text[0]).toBe('1');
  });
});

describe('kubelab why', () => {
  test('names the policy that drops the requests of a program, at its pod and the Service, until it is deleted', async () => {
    await create(POLICIES, { metadata: { name: 'closed' }, spec: { podSelector: { matchLabels: { app: 'web' } } } });
    await skip(30);
    expect(await kubelab('why svc/web')).toMatch(
      /^0 Service web did not answer the last request from pod default\/client: NetworkPolicy closed/,
    );
    expect(await kubelab('why pod/client')).toMatch(/^0 Pod client cannot reach web: NetworkPolicy closed/);
    expect(await kubelab('why pod/web')).toMatch(/^0 Pod web is running and ready/);
    await lab.request('DELETE', `${POLICIES}/closed`);
    expect(await kubelab('why pod/client')).toContain('is running and ready');
  });

  test('names the policy that drops DNS queries', async () => {
    await create(POLICIES, {
      metadata: { name: 'mute' },
      spec: { podSelector: { matchLabels: { app: 'client' } }, policyTypes: ['Egress'] },
    });
    await skip(60);
    expect(await kubelab('why pod/client')).toContain('cannot reach web: NetworkPolicy mute dropped the DNS query');
    await lab.request('DELETE', `${POLICIES}/mute`);
  });

  test('names what the program of a pod is forbidden to do', async () => {
    const token = '$(cat /var/run/secrets/kubernetes.io/serviceaccount/token)';
    await loop(
      'reader',
      'curlimages/curl',
      `curl -sk -H "Authorization: Bearer ${token}" https://kubernetes${CORE}/secrets`,
    );
    await skip(120);
    expect(await kubelab('why pod/reader')).toContain(
      'ServiceAccount default may not list secrets in the namespace default',
    );
    expect(await kubelab('why pod/client')).toContain('is running and ready');
  });
});

describe('kubelab machine', () => {
  test.each([
    ['off', 'on', 'is NotReady: the machine node-3 is switched off'],
    ['unplug', 'plug-in', 'is NotReady: the machine node-3 is unplugged'],
    ['fill-disk', 'free-disk', 'takes no new pods: DiskPressure'],
  ])('%s breaks a node, and %s brings it back', async (action, opposite, state) => {
    expect(await kubelab(`machine node-3 ${action}`)).toMatch(/^0 node-3 .*\. /);
    expect(await kubelab(`machine node/node-3 ${action}`)).toMatch(/^0 node-3 (?:is already|already has) .*\.$/);
    await skip(60);
    expect(await kubelab('why node/node-3')).toContain(state);
    await kubelab(`machine node-3 ${opposite}`);
    await skip(330);
    expect(await kubelab('why node/node-3')).toMatch(/Node node-3 has \d+ active pods?\./);
  });
});

test('only the administrator calls lab methods over HTTPS, and only those of the commands', async () => {
  const body = { machine: 'node-1', change: 'switchOff' };
  expect((await lab.request('POST', '/kubelab/v1/setMachine', { body, isAnonymous: true })).code).toBe(403);
  expect((await lab.request('GET', '/kubelab/v1/setMachine')).code).toBe(405);
  expect((await lab.request('POST', '/kubelab/v1/unserve', { body: {} })).code).toBe(404);
  for (const wrong of ['{', '[]', { ...body, change: 'constructor' }])
    expect((await lab.request('POST', '/kubelab/v1/setMachine', { body: wrong })).code).toBe(400);
});

test('why names CoreDNS and kube-proxy if requests fail without them', async ({ onTestFinished }) => {
  // The other tests need the add-ons.
  onTestFinished(() => lab.stop().then(startCluster));
  const system = '/apis/apps/v1/namespaces/kube-system';
  await lab.request('DELETE', `${system}/deployments/coredns`);
  await skip(60);
  expect(await kubelab('why pod/client')).toContain(
    'the DNS query got no answer, because Service kube-dns has no ready pod',
  );
  await lab.request('DELETE', `${system}/daemonsets/kube-proxy`);
  await skip(10);
  await create(`${CORE}/services`, {
    metadata: { name: 'late' },
    spec: { selector: { app: 'web' }, ports: [{ port: 80 }] },
  });
  await skip(5);
  await kubelab('packet svc/late --from node/node-1');
  expect(await kubelab('why svc/late')).toMatch(/no rule on node-1, because kube-proxy does not run there/);
});

test('kubelab component stops and starts a process, but not the API server', async () => {
  expect(await kubelab('component kube-scheduler stop')).toMatch(/^0 kube-scheduler is stopped\. Start it/);
  expect(await kubelab('component kube-scheduler stop')).toBe('0 kube-scheduler is already stopped.');
  expect(await kubelab('component kube-scheduler start')).toBe('0 kube-scheduler is started.');
  expect(await kubelab('component kubelet stop')).toBe(
    '1 error: no component is named "kubelet". Did you mean kubelet/node-1?',
  );
  expect(await kubelab('component kube-apiserver stop')).toMatch(/^1 error: kube-apiserver keeps running/);
});

test('kubelab fault applies and repairs a fault, and one that closes its own port only with an end', async () => {
  expect(await kubelab('fault apply expire-certificate admin')).toMatch(
    /^0 Fault \d+: the certificate of the administrator has expired/,
  );
  expect((await lab.request('GET', `${CORE}/pods`)).code).toBe(401);
  expect(await kubelab('fault repair expire-certificate')).toContain('1 request got 401 Unauthorized (kubectl)');
  expect(await kubelab('fault apply switch-off control-plane')).toMatch(
    /^1 error: this fault closes the API server's port.*--for 60s/,
  );
});
