// Tests that a known program is only assumed to work with settings that its simulation doesn't read, also after a
// reload.
import { beforeAll, describe, expect, test } from 'vitest';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import { apply, workload } from '../../../testing/fixtures/flow-scenarios.ts';
import { finishReload, resumed } from '../../../testing/fixtures/reload.ts';
import { service, startScenario } from '../../../testing/fixtures/request-scenarios.ts';

/** The fields of a pod from its image on, and a part of its only assumption. */
type Case = readonly [fields: string, assumed?: string];

const OPTIONS = { seed: 1, workers: 1 };
const FILLER =
  '{name: i, image: busybox, command: [sh, -c, "echo port 6379 > /out/a.conf"], volumeMounts: [{name: v, mountPath: /out}]}';
const FILLED = `emptyDir: {}}], initContainers: [${FILLER}]`;
const EMPTY = 'emptyDir: {}}]';
const MYSQL = 'mysql, env: [{name: MYSQL_ROOT_PASSWORD, value: a}]';
const REDIS = 'redis, args: [/c/a.conf]';
const FILES = {
  empty: '',
  usual:
    'appendonly yes\r\nmaxmemory 2mb\nmaxmemory-policy allkeys-lru\nsave ""\nsave 60 1\nbind * -::*\nrequirepass "a b"',
  daemon: '# a\ndaemonize yes',
  threads: 'io-threads 2',
  proxy: 'server { gzip on; location / { client_max_body_size 1m; } }',
  site: 'server { gzip on; }',
  map: 'map $http_x_token $ok { default 0; auth_9fK2 1; } server { gzip on; }',
  types: 'server { types { auth_9fK2 a; } }',
  secretnginx: 'server { proxy_read_timeout 5s; }',
  secretredis: 'bluequince 7',
};

function plain(image: string): string {
  return `${image}}]`;
}

function mounting(image: string, path: string, volume: string): string {
  return `${image}, volumeMounts: [{name: v, mountPath: ${path}}]}], volumes: [{name: v, ${volume}`;
}

function file(name: keyof typeof FILES): string {
  return `configMap: {name: ${name}}}]`;
}

const CASES: readonly Case[] = [
  [plain('postgres, env: [{name: POSTGRES_PASSWORD, value: x}, {name: TZ, value: UTC}]')],
  [
    plain('postgres, env: [{name: POSTGRES_PASSWORD, value: x}, {name: POSTGRES_INITDB_WALDIR, value: /wal}]'),
    'ignores the variable POSTGRES_INITDB_WALDIR,',
  ],
  [plain('mariadb, envFrom: [{configMapRef: {name: variables}}]'), 'ignores the variable MARIADB_ROOT_HOST,'],
  [plain('grafana/grafana, env: [{name: GF_A, value: a}, {name: GF_B, value: b}]'), 'the variables GF_A and GF_B,'],
  [
    plain('bitnami/redis, env: [{name: REDIS_PASSWORD, value: a}, {name: REDIS_EXTRA_FLAGS, value: a}]'),
    'the variable REDIS_EXTRA_FLAGS,',
  ],
  // The Service of the same name gives it variables that begin with RABBITMQ_.
  [plain('rabbitmq')],
  [
    mounting('grafana/grafana', '/etc/grafana/provisioning/datasources', file('empty')),
    'the configuration in /etc/grafana/provisioning/datasources,',
  ],
  [mounting('haproxy', '/usr/local/etc/haproxy', file('empty')), 'the configuration in /usr/local/etc/haproxy,'],
  [mounting('httpd', '/usr/local/apache2/conf/extra', 'hostPath: {path: /a}}]'), 'in /usr/local/apache2/conf/extra,'],
  [mounting(MYSQL, '/etc/mysql/conf.d', FILLED), 'the configuration in /etc/mysql/conf.d,'],
  [mounting(MYSQL, '/etc/mysql/conf.d', EMPTY)],
  [mounting('grafana/grafana', '/etc/a', EMPTY)],
  [mounting('bitnami/nginx', '/app', file('site'))],
  [mounting('nginx', '/etc/nginx/conf.d', file('site'))],
  [mounting('nginx', '/etc/nginx/conf.d', file('proxy')), 'ignores the directive client_max_body_size,'],
  [mounting('nginx', '/etc/nginx/conf.d', file('map'))],
  [mounting('nginx', '/etc/nginx/conf.d', file('types'))],
  [mounting('nginx', '/etc/nginx/conf.d', file('secretnginx')), 'ignores the directive ***,'],
  [mounting(REDIS, '/c', file('secretredis')), 'ignores the directive ***,'],
  [mounting(REDIS, '/c', file('usual'))],
  [mounting(REDIS, '/c', file('daemon')), 'ignores the directive daemonize,'],
  [mounting(REDIS, '/c', file('threads')), 'ignores the directive io-threads,'],
  [mounting('redis, command: [sh, -c, "exec redis-server /c/a.conf"]', '/c', file('daemon')), 'directive daemonize,'],
  [mounting(REDIS, '/c', FILLED), 'ignores the configuration in /c/a.conf,'],
  [mounting(REDIS, '/c', 'secret: {secretName: login}}]'), 'redis ignores the configuration in /c/a.conf, and kubelab'],
  [plain('grafana/grafana, resources: {limits: {memory: 200Mi}}')],
  [
    plain(
      'grafana/grafana, readinessProbe: {httpGet: {port: 3000, path: /health}}, resources: {limits: {memory: 150Mi}}',
    ),
    'needs at most 150Mi of memory and passes its probes at /health',
  ],
  [plain('tomcat, securityContext: {runAsUser: 5}'), 'tomcat can run as user 5'],
  [plain('busybox, args: [sleep, "900"], resources: {limits: {memory: 5Mi}}'), 'needs at most 5Mi of memory'],
  [mounting('cassandra', '/a', EMPTY), 'does not simulate the data of cassandra'],
  [mounting('cassandra', '/var/lib/cassandra', 'hostPath: {path: /data}}]')],
  [plain('cassandra, command: [sleep, "900"]')],
];

function object(kind: string, name: string, fields: string): string {
  return `{apiVersion: v1, kind: ${kind}, metadata: {name: ${name}}, ${fields}}`;
}

function job(name: string, container: string): string {
  const template = `{spec: {restartPolicy: Never, containers: [{name: c, ${container}}]}}`;
  return `{apiVersion: batch/v1, kind: Job, metadata: {name: ${name}}, spec: {backoffLimit: 0, template: ${template}}}`;
}

const clusters = new Map<string, Cluster>();

beforeAll(() => {
  const settings = apply(
    ...Object.entries(FILES).map(([name, text]) =>
      object('ConfigMap', name, `data: {a.conf: ${JSON.stringify(text)}}`),
    ),
    object('ConfigMap', 'variables', 'data: {MARIADB_ROOT_PASSWORD: x, MARIADB_ROOT_HOST: localhost}'),
    object('Secret', 'login', 'stringData: {a.conf: "masteruser greenpear"}'),
    object('Secret', 'words', 'stringData: {nginx: proxy_read_timeout, redis: bluequince}'),
    object('Service', 'rabbitmq', 'spec: {ports: [{port: 5672}]}'),
  );
  const workloads = apply(
    ...CASES.map(([fields], at) => object('Pod', `p${at}`, `spec: {containers: [{name: c, image: ${fields}}`)),
    object(
      'Pod',
      'by-script',
      `spec: {containers: [{name: c, image: ${mounting('haproxy, command: [sh, -c, "exec haproxy -f /lb.cfg"]', '/lb.cfg', file('empty'))}}`,
    ),
    workload('Deployment', 'charts', 'image: grafana/grafana, env: [{name: GF_A, value: a}]'),
    service('charts', 'port: 3000'),
    job('succeeded', 'image: busybox, command: ["true"], resources: {limits: {memory: 5Mi}}'),
    job('failed', 'image: busybox, command: ["false"], resources: {limits: {memory: 5Mi}}'),
  );
  const { cluster } = startScenario({ options: OPTIONS, setup: `${settings}\n${workloads}\nsleep 150` });
  clusters.set('before', cluster);
  const reloaded = finishReload(resumed(cluster, OPTIONS));
  reloaded.runUntil(reloaded.nowUs + 20_000_000);
  clusters.set('after', reloaded);
});

describe.each(['before', 'after'])('%s a reload', (moment) => {
  const assumed = (plural: string, name: string): readonly string[] | undefined =>
    clusters.get(moment)?.why(`${plural}/default/${name}`)?.assumed;

  test.each(CASES.map(([fields, text], at) => ({ fields, text, at })))('$fields assumes $text', ({ text, at }) => {
    expect(assumed('pods', `p${at}`)).toEqual(text === undefined ? [] : [expect.stringContaining(text)]);
  });

  test('a server that a line of a shell starts has unread files too', () => {
    expect(assumed('pods', 'by-script')).toContainEqual(expect.stringContaining('the configuration in /lb.cfg'));
  });

  test.each(['deployments', 'services'])('%s inherit the records of their pods', (plural) => {
    expect(assumed(plural, 'charts')).toEqual([expect.stringContaining('ignores the variable GF_A,')]);
  });

  test.each(['succeeded', 'failed'])('a Job that has %s keeps what its pod has assumed', (name) => {
    expect(assumed('jobs', name)).toEqual([expect.stringContaining('needs at most 5Mi of memory')]);
  });
});
