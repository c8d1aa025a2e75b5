// Tests the links from the ports of a Service to what its pods listen on.
import { expect, test } from 'vitest';
import { PROXY_OF } from '../../../api/gateway/types.ts';
import { brokenLines, editLines, linkLines, manifest, service, workload } from './testing.ts';

const OWN = 'image: example/api';
const AT = 'spec.ports[0].targetPort:';
const to = (target: number | string): string => service('web', `{port: 80, targetPort: ${target}}`);
const mounted = (image: string, path: string, file: string, text: string): string[] => [
  workload('web', `image: ${image}, volumeMounts: [{name: c, mountPath: ${path}}]`, {
    pod: 'volumes: [{name: c, configMap: {name: c}}]',
  }),
  manifest('ConfigMap', 'c', `data: {${file}: "${text}"}`),
];

test.each([
  [8111, 'image: "nginx:alpine"', 'nginx listens on 80'],
  [80, 'image: python, command: [python3, -m, http.server, "5000"]', 'http.server listens on 5000'],
  [80, 'image: hashicorp/http-echo, args: [-text=hi]', 'http-echo listens on 5678'],
  [5678, 'image: hashicorp/http-echo, args: ["-listen=:8080"]', 'http-echo listens on 8080'],
  [8080, 'image: gcr.io/google-samples/hello-app, env: [{name: PORT, value: "9000"}]', 'hello-app listens on 9000'],
  [6380, 'image: redis, args: [--appendonly, "yes"], ports: [{containerPort: 6380}]', 'redis listens on 6379'],
])('port %s is closed in a container with %s', (port, container, fact) => {
  expect(brokenLines([to(port), workload('web', container)])).toEqual([
    `port-not-listening fails ${AT} it sends to port ${port}, but ${fact}`,
  ]);
});

test("the Service of a Gateway's proxy may have any port", () => {
  const spec = 'spec: {selector: {app: web}, ports: [{port: 80}]}';
  const brokenWith = (annotations: string) =>
    brokenLines([
      `{apiVersion: v1, kind: Service, metadata: {name: web, annotations: {${annotations}}}, ${spec}}`,
      workload('web', 'image: "kubelab/gateway-proxy:1"'),
    ]).length;
  expect([brokenWith(''), brokenWith(`${PROXY_OF}: default/public`)]).toEqual([1, 0]);
});

test('the quick fix names the port of the program', () => {
  expect(editLines([to(8111), workload('web')])).toEqual(['set spec.ports[0].targetPort 80']);
});

test.each([
  ['an unknown image that declares nothing', OWN, ''],
  [
    'an unknown image whose variable has the port',
    `${OWN}, ports: [{containerPort: 1}], env: [{name: ADMIN, value: ":9000"}]`,
    '',
  ],
  ['a known image with variables from elsewhere', 'image: redis, envFrom: [{configMapRef: {name: elsewhere}}]', ''],
  [
    'nginx with a configuration from elsewhere',
    'image: nginx, volumeMounts: [{name: c, mountPath: /etc/nginx/conf.d}]',
    'volumes: [{name: c, configMap: {name: c}}]',
  ],
  ["a pod in its node's network", 'image: registry.k8s.io/pause, ports: [{containerPort: 9000}]', 'hostNetwork: true'],
])('%s may listen on any port', (_, container, pod) => {
  expect(brokenLines([to(9000), workload('web', container, { pod })])).toEqual([]);
});

test('the mounted configuration of nginx replaces its port', () => {
  const web = mounted('nginx', '/etc/nginx/conf.d', 'web.conf', 'server { listen 8080; }');
  expect(brokenLines([to(8080), ...web])).toEqual([]);
  expect(editLines([to(80), ...web])).toEqual(['set spec.ports[0].targetPort 8080']);
});

test('an unknown program probably listens where it declares, or where its settings say', () => {
  const declaring = `${OWN}, ports: [{containerPort: 8080}]`;
  expect(brokenLines([to(80), workload('web', declaring)])).toEqual([
    `port-not-declared may-fail ${AT} it sends to port 80, but its pods declare only port 8080`,
  ]);
  expect(brokenLines([to(8080), workload('web', `${declaring}, env: [{name: PORT, value: "3000"}]`)])).toEqual([
    `port-not-declared may-fail ${AT} it sends to port 8080, but the settings of its pods name only port 3000`,
  ]);
});

test('a mounted ConfigMap from elsewhere may open a port that the pod does not declare', () => {
  const files = mounted(`example/api, ports: [{containerPort: 8080}]`, '/config', 'level', 'info');
  expect(editLines([to(80), ...files])).toEqual(['set spec.ports[0].targetPort 8080']);
  expect(brokenLines([to(80), ...files.slice(0, 1)])).toEqual([]);
});

test('a closed port for HTTPS beside a working port counts only in a cluster, and has no quick fix', () => {
  const files = [service('web', '{name: http, port: 80}, {name: https, port: 443}'), workload('web')];
  expect(brokenLines(files)).toEqual([]);
  expect(brokenLines(files, { scope: 'cluster' })).toEqual([
    'port-not-listening may-fail spec.ports[1].targetPort: it sends to port 443, but nginx listens on 80',
  ]);
  expect(editLines(files, { scope: 'cluster' })).toEqual([]);
});

test('a named port must exist', () => {
  const files = [to('https'), workload('web', 'image: nginx, ports: [{name: http, containerPort: 80}]')];
  expect(brokenLines(files)).toEqual([
    `missing-port-name fails ${AT} its targetPort is https, and no container of its pods has a port with that name; http exists`,
  ]);
  expect(editLines(files)).toEqual(['set spec.ports[0].targetPort "http"']);
});

test.each([
  [5000, 'fails', 'image: python, command: [python3, -m, http.server, "5000", --bind, 127.0.0.1]'],
  [8000, 'fails', `${OWN}, command: [sh, -c, "python manage.py migrate && python manage.py runserver"]`],
  [9000, 'fails', `${OWN}, command: [gunicorn, -b, "127.0.0.1:9000", app]`],
  [27_017, 'fails', 'image: "mongo:7", command: [mongod, --auth]'],
  [5000, 'may-fail', `${OWN}, command: [flask, run]`],
  [3000, 'may-fail', `${OWN}, ports: [{containerPort: 3000}], env: [{name: HOST, value: 127.0.0.1}]`],
])('port %s is only on the loopback address (%s) with %s', (port, outcome, container) => {
  expect(brokenLines([to(port), workload('web', container)])).toEqual([
    `loopback-only ${outcome} ${AT} the container main listens on port ${port} only at 127.0.0.1, which other pods cannot reach`,
  ]);
});

test('a mounted file can bind the loopback address', () => {
  const because = 'the container main listens on port 6379 only at 127.0.0.1, which other pods cannot reach';
  expect(brokenLines([to(6379), ...mounted('redis', '/etc/redis', 'redis.conf', 'bind 127.0.0.1')])).toEqual([
    `loopback-only may-fail ${AT} ${because}`,
  ]);
});

test('a proxy in the pod may open the port of a program on the loopback address', () => {
  const containers = `${OWN}, args: ["--web.listen-address=127.0.0.1:9100"]}, {name: proxy, ${OWN}, ports: [{containerPort: 9100}]`;
  expect(brokenLines([to(9100), workload('web', containers)])).toEqual([]);
});

test('a web server does not answer UDP', () => {
  expect(editLines([service('web', '{port: 80, protocol: UDP}'), workload('web')])).toEqual([
    'set spec.ports[0].protocol "TCP"',
  ]);
});

test.each([
  ['{port: 80, protocol: UDP}', '{containerPort: 80}', ['wrong-protocol may-fail']],
  ['{port: 80, protocol: UDP}', '{containerPort: 80, protocol: UDP}', []],
  ['{name: a, port: 53, protocol: UDP}, {name: b, port: 53}', '{containerPort: 53}', []],
])('a Service with %s, in front of an unknown image with %s', (ports, declared, mistakes) => {
  const lines = brokenLines([service('web', ports), workload('web', `${OWN}, ports: [${declared}]`)]);
  expect(lines.map((line) => line.split(' ', 2).join(' '))).toEqual(mistakes);
});

test('a port may have one Service for each protocol, and a lone one for UDP gets no quick fix', () => {
  const files = [
    service('web', '{port: 6881, protocol: UDP}'),
    workload('web', `${OWN}, ports: [{containerPort: 6881}]`),
  ];
  expect(editLines(files)).toEqual([]);
  expect(brokenLines([...files, service('web-tcp', '{port: 6881}', 'selector: {app: web}')])).toEqual([]);
});

test('the port of a headless Service may be a placeholder', () => {
  const headless = service('web', '{port: 1234}', 'clusterIP: None, selector: {app: web}');
  expect(linkLines([headless, workload('web')]).at(-1)).toBe('unknown: its pods do not declare port 1234');
});

test('a selector that takes in a workload without the port is too broad, unless the port has a name', () => {
  const workloads = [
    workload('web', 'image: nginx, ports: [{name: http, containerPort: 80}]', { labels: 'app: web, role: server' }),
    workload('helper', 'image: busybox, command: [sleep, "600"]', { labels: 'app: web, role: helper' }),
  ];
  expect(brokenLines([to(80), ...workloads])).toEqual([
    'selector-too-broad fails spec.selector: it also selects the pods of Deployment helper, which do not listen on port 80',
  ]);
  expect(editLines([to(80), ...workloads])).toEqual(['set spec.selector.role "server"']);
  expect(brokenLines([to('http'), ...workloads])).toEqual([]);
});

test('a selector is never narrowed to the zone in which a pod happens to run', () => {
  const workloads = [
    workload('web', 'image: nginx', { labels: 'app: web, topology.kubernetes.io/zone: a' }),
    workload('helper', 'image: busybox, command: [sleep, "600"]', { labels: 'app: web, role: helper' }),
  ];
  expect(brokenLines([to(80), ...workloads])).toEqual([expect.stringMatching(/^selector-too-broad/)]);
  expect(editLines([to(80), ...workloads])).toEqual([]);
});

const database = (name: string, password: string, more = ''): string =>
  workload(name, `image: "postgres:16", env: [{name: POSTGRES_PASSWORD, value: ${password}}], ${more}`, {
    labels: `app: web, of: ${name}`,
  });

test('a selector that takes in a database with another password is too broad', () => {
  const files = [to(5432), database('billing', 'one'), database('web', 'two')];
  const cause =
    'spec.selector: it selects the pods of Deployment web and of Deployment billing, which differ in POSTGRES_PASSWORD';
  expect(brokenLines(files)).toEqual([`selector-too-broad may-fail ${cause}`]);
  expect(brokenLines(files, { scope: 'cluster' })).toEqual([`selector-too-broad fails ${cause}`]);
  expect(editLines(files)).toEqual(['set spec.selector.of "web"']);
  expect(editLines([to(5432), database('billing', 'one'), database('orders', 'two')])).toEqual([]);
});

test.each([
  ['has the same password', database('copy', 'one')],
  ['may be a replica', database('copy', 'two', 'args: [-c, hot_standby=on]')],
  ['is another version of the manifest', database('web', 'two')],
])('a selector may take in a second database that %s', (_, second) => {
  expect(brokenLines([to(5432), database('web', 'one'), second])).toEqual([]);
});

test('env starts another program, which may listen anywhere', () => {
  expect(
    brokenLines([to(9000), workload('web', `${OWN}, command: [/usr/bin/env, serve], ports: [{containerPort: 9000}]`)]),
  ).toEqual([]);
  expect(
    brokenLines([to(9000), workload('web', `${OWN}, command: [env, serve], ports: [{containerPort: 1}]`)]),
  ).toEqual([`port-not-declared may-fail ${AT} it sends to port 9000, but its pods declare only port 1`]);
});

test('nginx serves UDP if its configuration says so', () => {
  const web = mounted('nginx', '/etc/nginx', 'nginx.conf', 'stream { server { listen 514 udp; } }');
  expect(brokenLines([service('web', '{port: 514, protocol: UDP}'), ...web])).toEqual([]);
});

test('a Service without a selector does not reach the workload with its name', () => {
  expect(brokenLines([service('web', '{port: 80}', ''), workload('web')])).toEqual([
    'service-without-selector may-fail spec.selector: it has no selector, so it does not reach the pods of Deployment web',
  ]);
});

test('nginx does not answer UDP on its port for HTTP', () => {
  expect(brokenLines([service('web', '{port: 80, protocol: UDP}'), workload('web')])).toEqual([
    'wrong-protocol fails spec.ports[0].protocol: it sends UDP to port 80, but that port of its pods is for TCP',
  ]);
});

test('a command in the text that echo prints is not a call', () => {
  const caller = (script: string): string => workload('agent', `${OWN}, command: [sh, -c, "${script}"]`);
  expect(brokenLines([caller("echo 'Start it; curl web:81'; serve"), to(80)])).toEqual([]);
  expect(brokenLines([caller("echo 'Start it'; curl web:81; serve"), to(80)])).toEqual([
    'missing-service-port fails command[2]: the command of the container main has port 81, which Service web does not have; it has 80',
  ]);
});
