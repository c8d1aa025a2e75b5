// Tests how orders reach their targets, and what their records show and hide.
import { beforeAll, expect, test } from 'vitest';
import type { PacketOrder } from '../../components/network/packet-walk-types.ts';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { apply, workload } from '../../testing/fixtures/flow-scenarios.ts';
import { nginx, policy, service, startScenario } from '../../testing/fixtures/request-scenarios.ts';
import { fingerprintOf } from '../../testing/sessions/random-session.ts';
import type { Cluster } from '../cluster-types.ts';
import { completeWalk, failedWalk } from '../observe/observe-request.ts';
import { inputEntry, inputIn } from '../time/session-format.ts';
import { requestAction, type SentRequest } from './request-action.ts';

let cluster: Cluster;
let shell: ScriptRunner;

function send(order: PacketOrder) {
  let sent: SentRequest | undefined;
  cluster.act(requestAction(order), (result) => (sent = result));
  while (sent === undefined) cluster.step();
  const { flow } = completeWalk(cluster, sent.walk);
  return { ...sent, flow, path: flow?.path };
}

beforeAll(() => {
  const objects = apply(
    ...['web', 'front', 'orders', 'blog', 'circle', 'mute'].map((name) => service(name, 'port: 80')),
    service('peers', 'port: 80', 'clusterIP: None', 'web'),
    service('cache', 'port: 6379'),
    nginx('web', 80, 'return 200 "$request_method $host$request_uri";'),
    nginx('front', 80, 'proxy_pass http://orders;'),
    nginx('circle', 80, 'if ($uri ~ "x{45}") { return 500; } proxy_pass http://circle/x;'),
    workload('Deployment', 'cache', 'image: redis'),
    workload('Deployment', 'blog', 'image: wordpress, envFrom: [{secretRef: {name: blog}}]'),
    workload('Deployment', 'mute', 'image: wordpress'),
    policy('mute', 'policyTypes: [Egress]'),
  );
  const setup = `kubectl apply -f ingress-nginx.yaml; kubectl create secret generic blog --from-literal=WORDPRESS_DB_HOST=hidden-host:3306
${objects}kubectl run box --image=busybox -- sleep 9999; kubectl run plain --image=nginx; sleep 20
kubectl create ingress door --class=nginx --rule='site.test/shop*=web:80' --rule='*.safe.test/*=web:80,tls' --rule='front.test/*=front:80'`;
  ({ cluster, shell } = startScenario({ setup }));
});

test.each<[PacketOrder, string, string | undefined]>([
  [{ entrance: 'ingresses/default/door' }, 'http://site.test/shop', 'GET site.test/shop'],
  [{ entrance: 'ingresses/default/door', host: 'www.safe.test' }, 'https://www.safe.test/', 'GET www.safe.test/'],
  [
    { url: 'https://a.safe.test/b?c=d', method: 'POST', body: 'x' },
    'https://a.safe.test/b?c=d',
    'POST a.safe.test/b?c=d',
  ],
  [{ url: 'http://web/a b', fromPod: 'default/box' }, 'http://web/a%20b', 'GET web/a%20b'],
  [{ entrance: 'services/default/web', browser: 'page' }, 'http://web.default/', 'GET web.default/'],
  [{ url: 'http://peers/a', browser: 'page' }, 'http://peers/a', 'GET peers/a'],
  [{ service: 'default/cache', fromPod: 'default/box' }, 'tcp://cache.default:6379', undefined],
])('the order %j asks for %s', (order, url, body) => {
  const sent = send(order);
  expect([sent.url, sent.response?.body, sent.path?.failure]).toEqual([url, body, undefined]);
  expect(sent.flow?.steps.at(-1)?.caveat?.includes('started inside the cluster')).toBe(order.browser && true);
  expect(send(sent.path?.again ?? {}).url).toBe(url);
});

test.each<[PacketOrder, string]>([
  [{ url: 'http://nowhere.test' }, 'unknownHost'],
  [{ url: 'http://localhost:8080' }, 'unknownHost'],
  [{ url: 'ftp://site.test' }, 'badUrl'],
  [{ url: 'http://web' }, 'internal'],
  [{ entrance: 'ingresses/default/absent' }, 'noTarget'],
  [{ service: 'default/web', port: 81 }, 'noPort'],
])('the order %j cannot be sent, and has a cause', (order, type) => {
  const { walk, path } = send(order);
  expect([walk.end?.type, path?.failure?.call]).toEqual([type, 0]);
});

test('a style or image of a page is no action', () => {
  const before = cluster.actions(5).filter(({ kind }) => kind !== 'cluster');
  expect(send({ url: 'http://site.test/shop/a.css', browser: 'resource' }).response?.status).toBe(200);
  expect(cluster.actions(5).filter(({ kind }) => kind !== 'cluster')).toEqual(before);
});

test('a record has at most 40 calls, and counts the others', () => {
  const { path } = send({ service: 'default/circle', fromPod: 'default/box' });
  expect([path?.calls.length, path?.omittedCalls, path?.failure?.call]).toEqual([40, 6, 39]);
});

test('a drill shows what happened, without the cause or the name that was meant', () => {
  const order = { url: 'http://ingress-nginx-controller', fromPod: 'default/box' };
  expect(send(order).path?.calls[0].lookup?.meant).toBeDefined();
  cluster.faults.hidesCauses = true;
  const { path, flow } = send(order);
  cluster.faults.hidesCauses = false;
  expect([path?.failure, path?.calls[0].lookup?.meant, flow?.steps.at(-1)?.isFailed]).toEqual([
    undefined,
    undefined,
    true,
  ]);
});

test('reports a lost request again when its command gives up', () => {
  const exitCodes: (number | undefined)[] = [];
  cluster.onPacket((walk) => exitCodes.push(completeWalk(cluster, walk).flow?.path?.client.exitCode));
  shell.run('kubectl exec box -- nc -zw2 web 81');
  cluster.onPacket(() => {});
  expect(exitCodes).toEqual([undefined, 1]);
});

test('hides a host name that a server has from a Secret', () => {
  const { flow, path } = send({ service: 'default/blog', fromPod: 'default/box' });
  expect(path?.failure).toMatchObject({ call: 1, station: 'lookup' });
  expect(JSON.stringify(flow)).not.toContain('hidden-host');
});

test.each([2, 20])('has the dropped DNS query of a server once, for a client that waits %i s', (seconds) => {
  const { stdout } = shell.run(`kubectl exec box -- wget -T${seconds} -qO- mute; sleep 6; kubelab flow --format json`);
  expect(JSON.parse(stdout)).toMatchObject({ cause: { blames: 'policy', tier: 'mysql' }, steps: { length: 3 } });
});

test('finds a failed request of steady traffic by the objects on its way, and lists it', () => {
  const { stdout } = shell.run('kubelab traffic start ingress/door; sleep 1; kubelab traffic stop; kubelab flow list');
  const objects = [
    'ingresses/default/door',
    'deployments/default/front',
    'services/default/orders',
    'services/default/web',
  ];
  expect(objects.map((object) => failedWalk(cluster, object)?.flow?.path?.calls.at(-1)?.name)).toEqual([
    'orders',
    'orders',
    'orders',
    undefined,
  ]);
  const [, id] = /^(\d+) .* failed request to http:\/\/front.test\/: status 502 \(3 times\)$/m.exec(stdout) ?? [];
  expect(shell.run(`kubelab flow ${id}`).output, stdout).toContain('Service orders');
});

test.each([
  ['wget -qO- front', /└─ ✗ Service orders /],
  ['ping -c 1 -W 2 web', /└─ ✗ .*ICMP/],
  ["sh -c 'wget -qO- orders; wget -qO- absent'", /^(?![^]*orders)[^]*└─ ✗ .*absent/],
])('the flow of "%s" ends with its own cause', (command, ending) => {
  expect(shell.run(`kubectl exec box -- ${command} >/dev/null; kubelab flow`).stdout).toMatch(ending);
});

test.each([
  ['ingress/door', 0],
  ['ingress/door --path /absent', 1],
  ['ingress/door --host front.test', 1],
  ['service/ingress-nginx/ingress-nginx-controller', 0],
  ['service/kubernetes --from node/node-1', 0],
  ['service/kube-system/kube-dns --from pod/box', 0],
  ['pod/plain --from pod/box --path /absent', 1],
])('kubelab packet %s exits with %i, and draws the same picture as kubelab flow', (words, code) => {
  const { exitCode, output } = shell.run(`rm -f *.svg; kubelab packet ${words} --picture sent.svg`);
  expect(exitCode, output).toBe(code);
  shell.run('kubelab flow --picture again.svg');
  expect(shell.readFile('sent.svg')).toContain('<svg');
  expect(shell.readFile('again.svg')).toBe(shell.readFile('sent.svg'));
});

test('a saved order asks the server again', () => {
  const action = requestAction({
    toPod: 'default/web',
    fromNode: 'node-1',
    method: 'POST',
    body: '\xff',
    headers: [['A', 'b']],
    count: 2,
  });
  const saved: unknown = JSON.parse(JSON.stringify(inputEntry({ eventCount: 0, atUs: 0, input: action })));
  const [first, second] = [action, inputIn(saved, 0).input].map((input) => {
    const own = bootedCluster({ workers: 1 });
    const runner = new ScriptRunner(own);
    runner.run('kubectl run web --image=nginx; sleep 15');
    own.apply(input);
    expect(runner.run('sleep 1; kubectl logs web | grep -c POST').stdout).toBe('2\n');
    return fingerprintOf(own);
  });
  expect(second).toBe(first);
});

test('a request to an Ingress on minikube takes the host port of the add-on, and names the pod', async () => {
  const runner = new ScriptRunner(bootedCluster({ workers: 1 }), {
    canWait: true,
    clusterOptions: { workers: 1, addons: true },
  });
  const { exitCode, output } = await runner.runWaiting(`minikube start; minikube addons enable ingress
kubectl create deployment site --image=nginx:1.27; kubectl expose deployment site --port 80; sleep 40
kubectl create ingress door --class nginx --rule 'site.test/*=site:80'; sleep 20; kubelab packet ingress/door`);
  expect(exitCode, output).toBe(0);
  expect(output).toMatch(/picked site-.*200 OK[^]*forwards host port 80/);
});
