// Tests that a server is only assumed to work with a configuration file that the simulation does not check.
import { expect, test } from 'vitest';
import { applicationOf } from '../testing.ts';

const CONFIG_MAP = 'configMap: {name: m}}]';
const FILLED =
  'emptyDir: {}}], initContainers: [{name: i, image: busybox, volumeMounts: [{name: v, mountPath: /out}]}]';
const MYSQL = 'mysql, env: [{name: MYSQL_ROOT_PASSWORD, value: a}]';
const REDIS = 'redis, args: [/c/a.conf]';

function assumed(image: string, path: string, volume: string, text = ''): string {
  const application = applicationOf(
    `{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [{name: c, image: ${image}, volumeMounts: [{name: v, mountPath: ${path}}]}], volumes: [{name: v, ${volume}}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: m}, data: {a.conf: ${JSON.stringify(text)}}}
---
{apiVersion: v1, kind: Secret, metadata: {name: m}, stringData: {a.conf: port 6379}}`,
    { scope: 'cluster' },
  );
  return application.around
    .ofKind('Pod')
    .flatMap((pod) => application.assumptionsOf(pod).map((each) => each.text))
    .join('\n');
}

test.each([
  ['bitnami/nginx', '/opt/bitnami/nginx/conf/nginx.conf', CONFIG_MAP],
  ['haproxy', '/usr/local/etc/haproxy', CONFIG_MAP],
  ['haproxy, command: [sh, -c, "exec haproxy -f /lb.cfg"]', '/lb.cfg', CONFIG_MAP],
  ['httpd', '/usr/local/apache2/conf/extra', 'hostPath: {path: /a}}]'],
  [MYSQL, '/etc/mysql/conf.d', FILLED],
  [REDIS, '/c', FILLED],
  [REDIS, '/c', 'secret: {secretName: m}}]'],
])('%s is assumed with files at %s from %s', (image, path, volume) => {
  expect(assumed(image, path, volume)).toMatch(
    new RegExp(`ignores (?:the option -f and )?the configuration in ${path}`),
  );
});

test.each([
  [MYSQL, '/etc/mysql/conf.d', 'emptyDir: {}}]'],
  [MYSQL, '/var/lib/mysql', FILLED],
  ['bitnami/nginx', '/app', CONFIG_MAP],
  ['nginx', '/etc/nginx/conf.d', FILLED],
])('%s is not assumed with a volume at %s from %s', (image, path, volume) => {
  expect(assumed(image, path, volume)).toBe('');
});

test.each([
  'appendonly true',
  'maxmemory 2Gi',
  'maxmemory-policy lru',
  'port 6379 # usual',
  'save 60',
  'requirepass',
  'port: 6379',
])('Redis is assumed with the unusual line "%s"', (line) =>
  expect(assumed(REDIS, '/c', CONFIG_MAP, line)).toContain(`the directive ${line.split(/[ :]/)[0]},`),
);

test('Redis is not assumed with usual values', () => {
  const text =
    'appendonly yes\r\nmaxmemory 2mb\nmaxmemory-policy allkeys-lru\nsave ""\nsave 60 1\nbind * -::*\nrequirepass "a b"\nreplicaof a 6379';
  expect(assumed(REDIS, '/c', CONFIG_MAP, text)).toBe('');
});
