// Tests the Gateway API in one whole cluster: conditions, requests through the proxy, and the answers to "why?".
import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test } from 'vitest';
import { CERTIFICATE } from '../../../testing/fixtures/certificate.ts';
import { GatewayLab, reasons } from '../../../testing/fixtures/gateway-lab.ts';

let lab: GatewayLab;
let address = '';

const http = { name: 'http', protocol: 'HTTP', port: 80 };
const to = (name: string, more: object = {}): object => ({ backendRefs: [{ name, port: 80, ...more }] });
const prefix = (value: string): object => ({ path: { value } });

function route(key: string, hostnames: readonly string[], rules: readonly object[], parent: object = {}): void {
  lab.apply('HTTPRoute', key, { parentRefs: [{ name: 'main', namespace: 'default', ...parent }], hostnames, rules });
}

function gateway(name: string, listeners: readonly object[], more: object = {}): void {
  lab.apply('Gateway', name, { gatewayClassName: 'kubelab', listeners, ...more });
}

const ask = (host: string, path = '/', options = ''): string =>
  lab.answerTo(`-H 'Host: ${host}' ${options} '${address}${path}'`);

beforeAll(() => {
  lab = new GatewayLab();
  lab.run('kubectl create namespace team');
  for (const name of ['a', 'b', 'c']) lab.addBackend(name);
  lab.addBackend('far', 'team');
  lab.install('crds.yaml', 'controller.yaml');
  gateway('main', [http]);
  lab.run('sleep 30');
  address = lab.addressOf('main');
});

test('the lesson installs the same files as the sample', () => {
  for (const file of ['crds.yaml', 'controller.yaml']) {
    const [sample, lesson] = ['samples', 'lessons/36-gateway/files'].map((at) =>
      readFileSync(`walkthroughs/${at}/gateway-api/${file}`, 'utf8'),
    );
    expect(lesson).toBe(sample);
  }
});

test('a Gateway gets a proxy and an address, and answers 404 without routes', () => {
  expect(lab.run('kubectl get gtw')).toMatch(
    /^NAME +CLASS +ADDRESS +PROGRAMMED +AGE\nmain +kubelab +198\.51\.100\.\d+ +True/,
  );
  expect(lab.run('kubectl get deploy,svc main-proxy -o name')).toBe('deployment.apps/main-proxy\nservice/main-proxy');
  expect(ask('any.example')).toBe('404');
  expect(lab.run('kubelab why gtw/main')).toContain('Gateway main has the listener');
  expect(lab.run('kubelab why Gateway.gateway.networking.k8s.io/mian')).toContain('not found. Did you mean main?');
});

test('the CRDs reject a backend without a port', () => {
  const text =
    'apiVersion: gateway.networking.k8s.io/v1\nkind: HTTPRoute\nmetadata: {name: x}\nspec: {rules: [{backendRefs: [{name: a}]}]}';
  expect(lab.run(`echo '${text}' | kubectl create -f -`)).toContain('Must have port for Service reference');
});

describe('matches', () => {
  beforeAll(() => {
    route(
      'old',
      ['m.example'],
      [
        { matches: [prefix('/')], ...to('a') },
        { matches: [prefix('/v2/'), { path: { type: 'Exact', value: '/v2/deep/exact' } }], ...to('b') },
        { matches: [prefix('/v2/deep'), { queryParams: [{ name: 'q', value: '1' }] }], ...to('c') },
        { matches: [{ headers: [{ name: 'Version', value: 'two' }] }], ...to('b') },
        { matches: [{ method: 'POST' }, { path: { type: 'RegularExpression', value: '/id/[0-9]+' } }], ...to('c') },
      ],
    );
    route('also', ['m.example', '*.example'], [to('c')]);
  });

  test.each([
    ['/', '', 'a'],
    ['/v2', '', 'b'],
    ['/v2x', '', 'a'],
    ['/v2/deep/x', '', 'c'],
    ['/v2/deep/exact', '', 'b'],
    ['/?q=1', '', 'c'],
    ['/?q=2&q=1', '', 'a'],
    ['/?q=1', '-H "version: two"', 'b'],
    ['/', '-H "version: two" -X POST', 'c'],
    ['/v2', '-X POST', 'b'],
    ['/id/12', '', 'c'],
    ['/id/12x', '', 'a'],
  ])('send %s %s to %s', (path, options, backend) => {
    expect(ask('M.example:80', path, options)).toBe(backend);
  });

  test('with a wildcard cover several labels, but not the bare domain', () => {
    expect([ask('x.y.example'), ask('example')]).toEqual(['c', '404']);
    expect(lab.gateway('main').status?.listeners?.[0]?.attachedRoutes).toBe(2);
    lab.run('kubectl delete httproute also; sleep 1');
    expect(ask('x.y.example')).toBe('404');
  });
});

test('weights share the requests, and the share of a missing Service gets 500', () => {
  const weights = { a: 3, b: 1, c: 0, gone: 1 };
  route(
    'split',
    ['w.example'],
    [{ backendRefs: Object.entries(weights).map(([name, weight]) => ({ name, port: 80, weight })) }],
  );
  expect(Array.from({ length: 5 }, () => ask('w.example')).sort()).toEqual(['500', 'a', 'a', 'a', 'b']);
  expect(lab.reasonsOfRoute('default/split')).toEqual(['Accepted BackendNotFound']);
  expect(lab.why('httproutes', 'default/split')).toBe(
    'HTTPRoute split answers with 500: Service default/gone does not exist (BackendNotFound).',
  );
});

test('a Service without pods gives 503, and a slow backend 504', () => {
  lab.run('kubectl create service clusterip empty --tcp=80');
  route(
    'poor',
    ['p.example'],
    [to('empty'), { matches: [prefix('/slow')], timeouts: { request: '500ms' }, ...to('a') }],
  );
  expect([ask('p.example'), ask('p.example', '/slow?delay=1s'), ask('p.example', '/slow')]).toEqual([
    '503',
    '504',
    'a',
  ]);
  expect(lab.why('httproutes', 'default/poor')).toMatch(
    /^HTTPRoute poor has a backend that fails: Service empty .*app=empty/,
  );
});

test('a pod that refuses the connection gives 502', () => {
  lab.run('kubectl expose pod c --name=closed --port=80 --target-port=81');
  route('poor', ['p.example'], [to('closed')]);
  expect(ask('p.example')).toBe('502');
  expect(lab.why('httproutes', 'default/poor')).toMatch(/Service closed reaches no server: it sends to port 81/);
});

test('filters redirect, rewrite, change headers, mirror and answer preflight requests', () => {
  const path = { type: 'ReplacePrefixMatch', replacePrefixMatch: '/' };
  const changes = { set: [{ name: 'A', value: 'set' }], add: [{ name: 'B', value: 'added' }], remove: ['c'] };
  const filters = [
    { type: 'URLRewrite', urlRewrite: { hostname: 'inner.example', path } },
    { type: 'RequestHeaderModifier', requestHeaderModifier: changes },
    {
      type: 'ResponseHeaderModifier',
      responseHeaderModifier: { add: [{ name: 'X-Done', value: 'yes\r\nX-Split: 1' }] },
    },
    { type: 'RequestMirror', requestMirror: { backendRef: { name: 'b', port: 80 } } },
    { type: 'CORS', cors: { allowOrigins: ['https://*.example.com'], allowMethods: ['PUT'] } },
  ];
  const redirect = { type: 'RequestRedirect', requestRedirect: { scheme: 'https', statusCode: 301, path } };
  route(
    'filters',
    ['f.example'],
    [
      { matches: [prefix('/old')], filters: [redirect] },
      { matches: [prefix('/api')], filters, ...to('a') },
    ],
  );
  const curl = (rest: string): string => lab.run(`curl -si -H 'Host: f.example' ${rest}; sleep 1`);
  expect(curl(`${address}/old/x?y=1`)).toMatch(/^HTTP\/1.1 301 .*Location: https:\/\/f.example\/x\?y=1\r/s);
  const [head, body = ''] = curl(`-H 'A: 1' -H 'B: 1' -H 'C: 1' ${address}/api/a%2Fb?k=v`).split('\r\n\r\n');
  expect(head).toContain('X-Done: yes  X-Split: 1');
  expect(JSON.parse(body)).toMatchObject({
    path: '/a%2Fb?k=v',
    host: 'inner.example',
    headers: { A: ['set'], B: ['1', 'added'] },
  });
  expect(body).not.toContain('"C"');
  expect(lab.run('kubectl logs b')).toContain('/a%2Fb?k=v');
  const preflight = (origin: string): string =>
    curl(`-X OPTIONS -H 'Origin: ${origin}' -H 'Access-Control-Request-Method: PUT' ${address}/api`);
  expect(preflight('https://shop.example.com')).toContain('Access-Control-Allow-Methods: PUT');
  expect(preflight('https://shop.test')).not.toContain('Access-Control');
});

test('a Service of another namespace needs a ReferenceGrant there', () => {
  route('across', ['x.example'], [to('far', { namespace: 'team' })]);
  expect([ask('x.example'), ...lab.reasonsOfRoute('default/across')]).toEqual(['500', 'Accepted RefNotPermitted']);
  const from = [{ group: 'gateway.networking.k8s.io', kind: 'HTTPRoute', namespace: 'default' }];
  lab.apply('ReferenceGrant', 'team/grant', { from, to: [{ group: '', kind: 'Service', name: 'other' }] });
  expect(ask('x.example')).toBe('500');
  lab.apply('ReferenceGrant', 'team/grant', { from, to: [{ group: '', kind: 'Service' }] });
  expect([ask('x.example'), ...lab.reasonsOfRoute('default/across')]).toEqual(['far', 'Accepted ResolvedRefs']);
});

test('a listener takes only the routes that name it, that it allows, and that share a host name with it', () => {
  const allowedRoutes = { namespaces: { from: 'Selector', selector: { matchLabels: { open: 'yes' } } } };
  gateway('main', [http, { ...http, name: 'team', hostname: '*.team.example', allowedRoutes }]);
  route('team/guest', ['a.team.example'], [to('far')]);
  expect(lab.why('httproutes', 'team/guest')).toContain(
    'no listener of Gateway default/main allows HTTPRoutes of the namespace team',
  );
  lab.run('kubectl label namespace team open=yes; sleep 1');
  route('hidden', ['b.team.example'], [to('a')], { sectionName: 'http' });
  expect([ask('a.team.example'), ask('b.team.example')]).toEqual(['far', '404']);
  route('team/guest', ['elsewhere.example'], [to('far')]);
  route('hidden', [], [to('a')], { sectionName: 'http', port: 81 });
  route('pattern', [], [{ matches: [{ path: { type: 'RegularExpression', value: '(' } }] }]);
  expect(['team/guest', 'default/hidden', 'default/pattern'].flatMap((key) => lab.reasonsOfRoute(key))).toEqual(
    ['NoMatchingListenerHostname', 'NoMatchingParent', 'UnsupportedValue'].map((reason) => `${reason} ResolvedRefs`),
  );
  route('hidden', [], [to('a')], { name: 'mian' });
  expect(lab.reasonsOfRoute('default/hidden')).toEqual([]);
  expect(lab.why('httproutes', 'default/hidden')).toMatch(/there is no Gateway default\/mian; main exists/);
});

test('an HTTPS listener works when its Secret exists, and only for its host', () => {
  gateway('main', [
    http,
    {
      name: 'tls',
      protocol: 'HTTPS',
      port: 443,
      hostname: 'tls.example',
      tls: { certificateRefs: [{ name: 'cert' }] },
    },
  ]);
  route('secure', ['tls.example'], [to('b')]);
  expect(lab.why('gateways', 'default/main')).toContain(
    'only partly works: its listener tls is invalid: Secret default/cert does not exist',
  );
  const stringData = { 'tls.crt': CERTIFICATE, 'tls.key': 'key' };
  lab.applyText(JSON.stringify({ apiVersion: 'v1', kind: 'Secret', metadata: { name: 'cert' }, stringData }));
  lab.run('sleep 10');
  const at = (host: string): string => `--resolve ${host}:443:${address} https://${host}/`;
  expect([lab.answerTo(at('tls.example')), lab.answerTo(at('other.example'))]).toEqual(['b', '000']);
  expect(lab.run(`curl -svk ${at('tls.example')} 2>&1`)).toContain('subject: C=DE; O=Example; CN=tls.example');
});

test('a Gateway whose listeners are all invalid gets no proxy, and one of an unknown class waits', () => {
  gateway('bad', [
    { ...http, protocol: 'TCP', port: 90 },
    { ...http, name: 'one' },
    { ...http, name: 'two', protocol: 'HTTPS' },
  ]);
  const { conditions, listeners = [] } = lab.gateway('bad').status ?? {};
  expect([reasons(conditions), ...listeners.map((each) => reasons(each.conditions))]).toEqual([
    'ListenersNotValid Invalid',
    'UnsupportedProtocol Invalid ResolvedRefs NoConflicts',
    'PortUnavailable Invalid ResolvedRefs ProtocolConflict',
    'PortUnavailable Invalid InvalidCertificateRef ProtocolConflict',
  ]);
  expect(lab.run('kubectl get deployments -o name')).not.toContain('bad');
  gateway('lost', [http], { gatewayClassName: 'other' });
  expect(reasons(lab.gateway('lost').status?.conditions)).toBe('Pending Pending');
  expect(lab.why('gateways', 'default/lost')).toContain('there is no GatewayClass other');
  lab.apply('GatewayClass', 'other', { controllerName: 'example.com/none' });
  expect(lab.why('gateways', 'default/lost')).toContain('no controller named example.com/none has accepted it');
});

test('a Gateway leaves a Service with the name of its proxy alone', () => {
  lab.run('kubectl create service clusterip clash-proxy --tcp=81');
  gateway('clash', [http]);
  expect(lab.why('gateways', 'default/clash')).toContain(
    "the name of the proxy's Service, default/clash-proxy, is in use",
  );
  lab.run('kubectl delete gateway clash; sleep 2');
  expect(lab.run('kubectl get svc,deploy -o name | grep clash')).toBe('service/clash-proxy');
});

test('the proxy keeps its routes without the controller, and gets them again after its own restart', () => {
  const scale = (replicas: number): string =>
    lab.run(`kubectl -n gateway-system scale deploy gateway-controller --replicas=${replicas}; sleep 8`);
  scale(0);
  route('old', ['m.example'], [to('b')]);
  expect(ask('m.example')).toBe('a');
  expect(lab.why('httproutes', 'default/old')).toContain('has not seen its newest version');
  scale(1);
  expect(ask('m.example')).toBe('b');
  lab.run('kubectl exec deploy/main-proxy -- kill 1; sleep 20');
  expect(lab.run('kubectl get pods -l gateway.networking.k8s.io/gateway-name=main')).toMatch(/1\/1 +Running +1 /);
  expect(ask('m.example')).toBe('b');
});

test('the controller writes nothing while nothing changes', () => {
  const versions = (): string => lab.run('kubectl get gateway-api,deploy,svc -A -o jsonpath={..resourceVersion}');
  const before = versions();
  lab.run('sleep 60');
  expect(versions()).toBe(before);
  expect(lab.cluster.idle).toBe(true);
});
