// Tests requests from their client to their end, on one whole cluster: the calls of each, and the counts on the lines
// that they take.
import { beforeAll, expect, test } from 'vitest';
import { diagramOf } from '../../manifests/application/diagram/diagram.ts';
import { completeWalk } from '../../cluster/observe/observe-request.ts';
import type { PacketWalk } from '../../components/network/packet-walk-types.ts';
import { applySample } from '../../testing/fixtures/apply-sample.ts';
import { GatewayLab } from '../../testing/fixtures/gateway-lab.ts';
import { TrafficLab } from '../../testing/fixtures/traffic-lab.ts';

let shell: GatewayLab;
let lab: TrafficLab;
let last: PacketWalk | undefined;
let controller = '';

const plain = (text: string): string => text.replace(/\b\d+(\.\d+){3}/g, 'IP');

/** A namespace with nginx behind the Service `web`, the Service `empty`, and the pod `client`. */
function addShop(namespace: string): void {
  const commands = [
    'create deployment web --image nginx:1.27 --replicas 2',
    'expose deployment web --port 80',
    'create service clusterip empty --tcp 80',
    'run client --image curlimages/curl --command -- sleep 9999',
  ];
  shell.run(
    `kubectl create namespace ${namespace}; ${commands.map((each) => `kubectl -n ${namespace} ${each}`).join('; ')}; sleep 10`,
  );
}

function follow(command: string): readonly string[] {
  shell.run(`${command}; sleep 0.2`);
  const calls = (last && completeWalk(lab.cluster, last).flow?.path?.calls) ?? [];
  return calls.map(({ name, answer }) => `${name}: ${answer.status ?? answer.kind}`);
}

const counts = (namespace: string): readonly string[] =>
  Object.entries(lab.lines(namespace))
    .map(([line, { total, failed, failure }]) => `${line}: ${total}${failed === 0 ? '' : `, ${failed} ${failure}`}`)
    .sort();

beforeAll(() => {
  shell = new GatewayLab();
  lab = new TrafficLab(shell.cluster);
  lab.cluster.onPacket((walk) => (last = walk));
  applySample(lab, 'ingress-nginx.yaml');
  lab.run(30);
  controller = shell.run(
    'kubectl -n ingress-nginx get svc ingress-nginx-controller -o jsonpath={.status.loadBalancer.ingress[0].ip}',
  );
});

test('requests of a shell count with the status that they got', () => {
  addShop('direct');
  const curl = (url: string): readonly string[] => follow(`kubectl -n direct exec client -- curl -s -m 1 ${url}`);
  expect(['web', 'web/none', 'empty', 'empty.direct'].flatMap(curl)).toEqual([
    'web: 200 OK',
    'web: 404 Not Found',
    'empty: refused',
    'empty: refused',
  ]);
  expect(counts('direct')).toEqual([
    'pods/client → services/empty: 2, 2 refused',
    'pods/client → services/web: 2, 1 status 404',
    'services/web → deployments/web: 2, 1 status 404',
  ]);
  expect(curl('https://web:80')).toEqual(['web: error']);
  expect(counts('direct')[1]).toMatch(/^pods\/client → services\/web: 3, 2 /);
});

test('a name that does not resolve makes no line if the user typed it', () => {
  addShop('slip');
  shell.run('kubectl -n slip exec client -- nslookup other');
  expect(follow('kubectl -n slip exec client -- curl -s wbe')).toEqual(['wbe: unresolved']);
  expect(counts('slip')).toEqual([]);
  shell.run('kubectl -n slip exec client -- curl -s web');
  expect(counts('slip')).toEqual(['pods/client → services/web: 1', 'services/web → deployments/web: 1']);
});

test('an assumed call to a missing Service fails only if its name is a mistake', () => {
  addShop('guess');
  const settings = '--env A_URL=http://web --env B_URL=http://wbe --env C_URL=http://optional';
  shell.run(
    `kubectl -n guess run own --image example/own:1 --port 80 --expose ${settings}; sleep 10; kubectl -n guess exec client -- curl own`,
  );
  expect(counts('guess').filter((line) => line.startsWith('pods/own'))).toEqual([
    'pods/own → services/wbe: 1, 1 unknown host',
    'pods/own → services/web: 1',
  ]);
  const toWeb = (): unknown[] =>
    diagramOf(lab.cluster.parts.application.at())
      .lines.filter(({ role, to }) => role === 'calls' && to === 'services/guess/web')
      .map(({ from, evidence, isAssumed }) => [from, evidence, isAssumed]);
  shell.run('kubectl -n guess exec client -- curl web');
  expect(toWeb(), 'only a real call is observed').toEqual([
    ['pods/guess/client', 'seen', undefined],
    ['pods/guess/own', 'named', true],
  ]);
});

test('a request through an Ingress is followed to the pod, and has the verdict that the client got', () => {
  addShop('entry');
  shell.run(
    "kubectl -n entry create ingress shop --class nginx --rule 'shop.example.com/*=web:80' --rule 'shop.example.com/e*=empty:80'; sleep 2",
  );
  const curl = (host: string, path = '/'): readonly string[] =>
    follow(`curl -s -H 'Host: ${host}' ${controller}${path}`);
  expect(curl('shop.example.com')).toEqual(['ingress: 200 OK', 'web: 200 OK']);
  expect(curl('shop.example.com', '/e')).toEqual(['ingress: 503 Service Temporarily Unavailable']);
  expect(curl('other.example.com')).toEqual(['ingress: 404 Not Found']);
  expect(plain(shell.run('kubelab traffic start ingress/shop -n entry; sleep 1.95; kubelab traffic stop'))).toEqual(
    'A client outside the cluster sends 10 requests a second to http://shop.example.com/, http://shop.example.com/e at IP:80.\nStop it with: kubelab traffic stop\nTraffic to shop has stopped.',
  );
  expect(counts('entry')).toEqual([
    'deployments/ingress-nginx-controller → ingresses/shop: 22, 11 status 503',
    'ingresses/shop → services/empty: 11, 11 status 503',
    'ingresses/shop → services/web: 11',
    'services/web → deployments/web: 11',
  ]);
});

test('a request through a Gateway is followed to the pod, and to the Service that this pod calls', () => {
  addShop('gate');
  shell.install('crds.yaml', 'controller.yaml');
  const site = 'server { listen 80; location / { proxy_pass http://web; } }';
  const script = `echo "${site}" > /etc/nginx/conf.d/default.conf; exec nginx -g "daemon off;"`;
  shell.run(`kubectl -n gate run front --image nginx:1.27 --port 80 --expose --command -- sh -c '${script}'`);
  shell.apply('Gateway', 'gate/main', {
    gatewayClassName: 'kubelab',
    listeners: [{ name: 'http', protocol: 'HTTP', port: 80 }],
  });
  shell.apply('HTTPRoute', 'gate/shop', {
    parentRefs: [{ name: 'main' }],
    rules: [{ backendRefs: [{ name: 'front', port: 80 }] }],
  });
  shell.run('sleep 30');
  expect(follow('curl -s $(kubectl -n gate get gtw main -o jsonpath={.status.addresses[0].value})')).toEqual([
    'gateway: 200 OK',
    'front: 200 OK',
    'web: 200 OK',
  ]);
  shell.run('kubelab traffic start httproute/gate/shop --rate 2; sleep 1.9; kubelab traffic stop httproute/gate/shop');
  expect(counts('gate')).toEqual([
    'gateways/main → httproutes/shop: 5',
    'httproutes/shop → services/front: 5',
    'outside → gateways/main: 5',
    'pods/front → services/web: 5',
    'services/front → pods/front: 5',
    'services/web → deployments/web: 5',
  ]);
});
