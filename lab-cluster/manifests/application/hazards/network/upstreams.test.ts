// Tests the warnings about an nginx that passes requests to a closed port of its own pod, or with TLS to a plain one.
import { expect, test } from 'vitest';
import { manifest, service, workload } from '../../links/testing.ts';
import { applicationOf } from '../../testing.ts';

const NGINX = 'image: nginx:1.28, volumeMounts: [{name: c, mountPath: /etc/nginx/conf.d}]';
const passing = (target: string): string => `server { listen 80; location /api/ { proxy_pass http://${target}/; } }`;
const LOCAL = passing('localhost:3000');

function mistakes(configuration: string, { container = '', pod = '', labels = 'app: web', more = '' } = {}): string[] {
  const web = workload('web', NGINX + container, { labels, pod: `volumes: [{name: c, configMap: {name: c}}], ${pod}` });
  const files = [web, manifest('ConfigMap', 'c', `data: {default.conf: "${configuration}"}`), more];
  const { around, mistakesOf } = applicationOf(files.filter(Boolean).join('\n---\n'));
  return around.objects.flatMap((object) => mistakesOf(object)).map(({ name, outcome }) => `${name} ${outcome}`);
}

test.each([LOCAL, `upstream api { server 127.0.0.1:3000; } ${passing('api')}`])('%s fails', (configuration) => {
  expect(mistakes(configuration)).toEqual(['port-not-listening fails']);
});

test('an address that was meant for a Service is reported once', () => {
  expect(mistakes(LOCAL, { more: service('api', '{port: 3000}', '') })).toEqual(['localhost-for-service fails']);
});

test.each([
  ['nginx itself', `${LOCAL} server { listen 127.0.0.1:3000; }`, {}],
  ['an unknown container', LOCAL, { container: '}, {name: app, image: example/app' }],
  ['a program of the node', LOCAL, { pod: 'hostNetwork: true' }],
  ['an injected container', LOCAL, { labels: 'sidecar.example.com/inject: api' }],
  ['a second server', `upstream api { server 127.0.0.1:3000; server 127.0.0.1:80; } ${passing('api')}`, {}],
  ['another location', LOCAL.replace('listen 80;', '$& error_page 502 = @files; location @files { }'), {}],
])('%s may take the requests', (_, configuration, parts) => {
  expect(mistakes(configuration, parts)).toEqual([]);
});

test('an upstream that gets no requests may be closed', () => {
  expect(mistakes('upstream api { server 127.0.0.1:3000; } server { listen 80; }')).toEqual([]);
});

const probed = (name: string): string =>
  `image: example/api, ports: [{name: ${name}, containerPort: 80}], readinessProbe: {httpGet: {port: 80}}`;

test.each([
  ['image: nginx:1.28', ['wrong-protocol fails']],
  [probed('http'), ['wrong-protocol may-fail']],
  [probed('web'), []],
  ['image: example/api, ports: [{name: http, containerPort: 80}]', []],
])('HTTPS to a container with %s gives %j', (container, expected) => {
  const more = [workload('api', container), service('api', '{port: 8080, targetPort: 80}')].join('\n---\n');
  expect(mistakes(passing('api:8080').replace('http:', 'https:'), { more })).toEqual(expected);
  expect(mistakes(passing('api:8080'), { more })).toEqual([]);
});
