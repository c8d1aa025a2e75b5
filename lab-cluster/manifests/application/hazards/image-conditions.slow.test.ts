// Tests the warnings that follow from the start conditions, data folders and missing commands in image files.
import { expect, test } from 'vitest';
import { printPath } from '../../../api/shared/schema/field-path.ts';
import { applicationOf, mistakeLines } from '../testing.ts';
import { imageConditions } from './image-conditions.ts';

const PASSWORD = 'env: [{name: POSTGRES_PASSWORD, value: x}]';
const ROOT = 'env: [{name: MYSQL_ROOT_PASSWORD, value: x}]';
const at = (path: string, more = ''): string => `volumeMounts: [{name: data, mountPath: ${path}${more}}]`;
const conf = (path: string, more = ''): string => `volumeMounts: [{name: conf, mountPath: ${path}${more}}]`;

function manifests(container: string, { pod = '', claim = '', replicas = 1, files = '{}' } = {}): string {
  const volumes = '[{name: data, persistentVolumeClaim: {claimName: data}}, {name: conf, configMap: {name: conf}}]';
  return `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data},
  spec: {${claim} accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: conf}, data: ${files}}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: db}, spec: {replicas: ${replicas}, selector: {matchLabels: {a: b}},
  template: {metadata: {labels: {a: b}}, spec: {${pod} volumes: ${volumes}, containers: [{name: c, ${container}}]}}}}`;
}

function warnings(...input: Parameters<typeof manifests>): string {
  const { around } = applicationOf(manifests(...input));
  return around
    .ofKind('Deployment')
    .flatMap((object) => [...imageConditions.find(object, around)])
    .map(({ name, outcome, path }) => `${name} ${outcome} ${printPath(path.slice(5))}`)
    .join('\n');
}

const MOUNT = 'volumeMounts[0].mountPath';
const asUser = { pod: 'securityContext: {runAsUser: 1000},' };

test.each<[string, string, Parameters<typeof manifests>[1]?]>([
  ['image: postgres', 'image-start-fails fails image'],
  [`image: "postgres:16", ${PASSWORD}, ${at('/var/lib/postgresql/data')}`, `image-start-fails may-fail ${MOUNT}`],
  [`image: "postgres:18", ${PASSWORD}, ${at('/var/lib/postgresql/data')}`, `image-start-fails fails ${MOUNT}`],
  [`image: "postgres:16", ${PASSWORD}, ${at('/var/lib/postgresql')}`, `data-outside-volume fails ${MOUNT}`],
  [`image: "postgres:13", ${PASSWORD}, ${at('/var/data')}`, `data-outside-volume fails ${MOUNT}`],
  [`image: postgres, ${PASSWORD}, command: [postgres, -c, max_connections=5]`, 'image-start-fails fails command'],
  [`image: "mysql:8.4", ${ROOT}, args: [--default_authentication_plugin=x]`, 'image-start-fails fails args[0]'],
  [`image: "mysql:5.7", ${ROOT}, ${at('/var/lib/mysql')}`, `image-start-fails may-fail ${MOUNT}`],
  [`image: "mysql:8.0", ${ROOT}, ${at('/var/lib/mysql')}`, `image-start-fails fails ${MOUNT}`, { replicas: 2 }],
  [
    'image: mysql, env: [{name: MYSQL_ROOT_PASSWORD, value: x}, {name: MYSQL_USER, value: root}]',
    'image-start-fails fails env[1]',
  ],
  [
    'image: "mongo:7", readinessProbe: {exec: {command: [mongo, --eval, x]}}',
    'command-not-in-image fails readinessProbe.exec.command[0]',
  ],
  [
    `image: "mariadb:11", ${ROOT}, livenessProbe: {exec: {command: [bash, -c, "mysql -e 1"]}}`,
    'command-not-in-image fails livenessProbe.exec.command[2]',
  ],
  ['image: mongo, env: [{name: MONGO_INITDB_ROOT_USERNAME, value: a}]', 'image-start-fails fails env[0]'],
  [`image: grafana/grafana, ${at('/var/lib/grafana')}`, `image-start-fails may-fail ${MOUNT}`],
  ['image: nginx', 'image-start-fails fails image', asUser],
  [
    `image: nginx, securityContext: {readOnlyRootFilesystem: true}, ${at('/var/cache/nginx')}`,
    'image-start-fails fails image',
  ],
  [
    'image: nginx, securityContext: {capabilities: {drop: [ALL]}}',
    'image-start-fails fails securityContext.capabilities',
  ],
  [`image: nginx, ${conf('/etc/nginx')}`, `image-start-fails fails ${MOUNT}`, { files: '{default.conf: ""}' }],
  [
    `image: redis, args: [redis-server, /c/a.conf], ${conf('/c')}`,
    'image-start-fails fails args[1]',
    { files: '{b.conf: ""}' },
  ],
  [
    `image: redis, args: [/c/a.conf], ${conf('/c')}`,
    `image-rejects-clients fails ${MOUNT}`,
    { files: '{a.conf: protected-mode yes}' },
  ],
  [
    'image: "rabbitmq:3", env: [{name: RABBITMQ_VM_MEMORY_HIGH_WATERMARK, value: "1"}]',
    'image-start-fails fails env[0]',
  ],
  [
    'image: "elasticsearch:8.1.0", env: [{name: ES_JAVA_OPTS, value: -Xms1g}], resources: {limits: {memory: 1Gi}}',
    'image-start-fails fails env[0]',
  ],
  [
    'image: mongo, command: [mongod, --bind_ip_all], env: [{name: MONGO_INITDB_ROOT_USERNAME, value: a}]',
    'image-ignores-setting fails command',
  ],
  [
    `image: rabbitmq, ${at('/var/lib/rabbitmq')}`,
    `image-start-fails may-fail ${MOUNT}`,
    { pod: 'securityContext: {fsGroup: 999},' },
  ],
  [
    'image: "redis:7.4", securityContext: {capabilities: {drop: [ALL]}}',
    'image-start-fails fails securityContext.capabilities',
  ],
  [
    'image: httpd, securityContext: {capabilities: {drop: [ALL]}}',
    'image-start-fails fails securityContext.capabilities',
  ],
  [
    'image: "elasticsearch:9.1.0", resources: {limits: {memory: 512Mi}}',
    'image-start-fails fails resources.limits.memory',
  ],
  ['image: bitnami/wordpress, env: [{name: WORDPRESS_DB_PASSWORD, value: x}]', 'image-start-fails fails image'],
  [
    'image: bitnami/mysql, env: [{name: MYSQL_ROOT_PASSWORD, value: x}, {name: MYSQL_USER, value: a}]',
    'image-start-fails fails env[1]',
  ],
  [
    `image: bitnami/postgresql, env: [{name: POSTGRESQL_PASSWORD, value: x}, {name: POSTGRESQL_USERNAME, value: a}]`,
    'image-start-fails fails env[1]',
  ],
  [`image: bitnami/rabbitmq, ${at('/bitnami/rabbitmq/mnesia')}`, `image-start-fails may-fail ${MOUNT}`],
  [`image: bitnami/grafana, ${at('/opt/bitnami/grafana/data')}`, `image-start-fails may-fail ${MOUNT}`],
  ['image: bitnami/apache, securityContext: {readOnlyRootFilesystem: true}', 'image-start-fails fails image'],
])('warns about %s', (container, expected, options) => {
  expect(warnings(container, options)).toBe(expected);
});

test.each<[string, Parameters<typeof manifests>[1]?]>([
  ['image: "postgres:10.4"'],
  ['image: "redis:8", securityContext: {capabilities: {drop: [ALL]}}'],
  ['image: bitnami/postgresql, env: [{name: POSTGRESQL_PASSWORD, value: x}]'],
  [
    `image: rabbitmq, ${at('/var/lib/rabbitmq')}`,
    { pod: 'securityContext: {fsGroup: 999, fsGroupChangePolicy: OnRootMismatch},' },
  ],
  [
    'image: nginx, volumeMounts: [{name: data, mountPath: /var/cache/nginx}, {name: data, mountPath: /var/run}]',
    { pod: 'securityContext: {runAsUser: 1, fsGroup: 1},' },
  ],
  ['image: nginxinc/nginx-unprivileged', asUser],
  ['image: postgres, envFrom: [{secretRef: {name: elsewhere}}]'],
  ['image: postgres, args: [pg_restore, /dump]'],
  ['image: postgres, command: [sh, -c, "psql -h db"]'],
  [`image: "postgres:16", ${PASSWORD}, ${at('/var/lib/postgresql/data', ', subPath: pg')}`],
  [`image: "postgres:16", ${PASSWORD}, ${at('/var/lib/postgresql/data')}`, { claim: 'storageClassName: local-path,' }],
  [`image: "postgres:18", ${PASSWORD}, ${at('/var/lib/postgresql')}`],
  [`image: "postgres:16", ${PASSWORD}, ${at('/backups')}`],
  [`image: "postgres@sha256:${'1'.repeat(64)}", ${PASSWORD}, ${at('/var/lib/postgresql/data', ', subPath: pg')}`],
  [`image: "mysql:8.0", ${ROOT}, args: [--default-authentication-plugin=x], ${at('/var/lib/mysql')}`],
  ['image: "mongo:5", readinessProbe: {exec: {command: [mongo]}}'],
  ['image: "mongo:7", readinessProbe: {exec: {command: [sh, -c, "mongo --eval 1 || mongosh --eval 1"]}}'],
  [`image: redis, ${at('/mnt/files')}`],
  ['image: mongo, command: [mongod, --bind_ip_all]'],
  [`image: grafana/grafana, ${at('/var/lib/grafana')}`, { pod: 'securityContext: {fsGroup: 472},' }],
  [
    `image: nginx, ${conf('/etc/nginx/nginx.conf', ', subPath: a')}`,
    { ...asUser, files: '{a: "pid /tmp/a;\\nclient_body_temp_path /tmp/b;"}' },
  ],
])('does not warn about %s', (container, options) => {
  expect(warnings(container, options)).toBe('');
});

test.each([
  [
    '[mysqld]\\ndefault_authentication_plugin = x',
    ['volumeMounts[0].name: MySQL 8.4 has removed the option --default_authentication_plugin'],
  ],
  ['[mysqld]\\n# default_authentication_plugin = x', []],
  ['[client]\\nskip-ssl', []],
])('reads the options of the server in the file %s', (text, expected) => {
  const lines = mistakeLines(
    manifests(`image: "mysql:8.4", ${ROOT}, ${conf('/etc/mysql/conf.d')}`, { files: `{own.cnf: "${text}"}` }),
  );
  expect(lines).toEqual(expected.map((part) => expect.stringContaining(part) as string));
});

test('a warning names the cause and the repair, but no value of an option', () => {
  expect(
    mistakeLines(manifests(`image: "mysql:8.4", ${ROOT}, args: [--default-authentication-plugin=secret]`)),
  ).toEqual([
    'image-start-fails Deployment/db spec.template.spec.containers[0].args[0]: MySQL 8.4 has removed the option --default-authentication-plugin, and this is version 8.4.7. Remove the option. Version 8.4 has --mysql-native-password=ON for old clients',
  ]);
});

test('a folder that the node creates needs chown, also with fsGroup', () => {
  const pod = (
    type: string,
  ): string => `{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {securityContext: {fsGroup: 65534},
    volumes: [{name: data, hostPath: {path: /mnt/a, type: ${type}}}], containers: [{name: c, image: prom/prometheus, ${at('/prometheus')}}]}}`;
  expect(mistakeLines(pod('DirectoryOrCreate'))).toEqual([
    expect.stringContaining('give the folder to user 65534 with chown'),
  ]);
  expect(mistakeLines(pod('Directory'))).toEqual([]);
});
