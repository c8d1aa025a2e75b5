// Tests that the well-known images fail at their start as the real ones do, keep their data, and that "why" names the
// cause.
import { expect, test } from 'vitest';
import { PodLab } from '../../../../testing/fixtures/pod-lab.ts';

const lab = new PodLab();
const PG_DATA = '/var/lib/postgresql/data';
const variables = (values: Readonly<Record<string, string>>): object[] =>
  Object.entries(values).map(([name, value]) => ({ name, value }));
const postgres = (tag: string, more = {}): object => ({
  image: `postgres:${tag}`,
  env: variables({ POSTGRES_PASSWORD: 'first', ...more }),
});
const mysql = { image: 'mysql:8.0', env: variables({ MYSQL_ROOT_PASSWORD: 'first' }) };
const claims = new Set<string>();

interface Disk {
  readonly mountPath: string;
  readonly subPath?: string;
  readonly claim?: string;
  readonly storageClassName?: string;
}

/** Starts a pod with a claim, in place of an earlier pod of the same name. */
function start(
  name: string,
  container: object,
  { claim = name, storageClassName, ...mount }: Disk,
  spec: object = {},
): void {
  if (claims.has(claim)) {
    lab.ask('DELETE', `/api/v1/namespaces/default/pods/${name}`);
    lab.wait(5);
  } else {
    const request = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } }, storageClassName };
    lab.create('persistentvolumeclaims', { kind: 'PersistentVolumeClaim', metadata: { name: claim }, spec: request });
    claims.add(claim);
  }
  const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: claim } }];
  lab.startPod(
    name,
    { ...container, volumeMounts: [{ name: 'data', ...mount }] },
    { volumes, nodeSelector: { 'kubernetes.io/hostname': 'node-1' }, ...spec },
  );
}

function stateOf(name: string): string {
  const { terminated } = lab.pod(name).status.containerStatuses?.[0]?.state ?? {};
  return terminated === undefined ? (lab.pod(name).status.phase ?? '') : `${terminated.reason} ${terminated.exitCode}`;
}

function causeOf(name: string): string {
  return lab.cluster.why(`pods/default/${name}`)?.because ?? '';
}

const sql = (name: string, text: string): string => lab.shell(name, `psql -U postgres -Atc '${text}' 2>&1 | head -n 1`);

test('PostgreSQL rejects the root of a disk because of lost+found', () => {
  start('root', postgres('16'), { mountPath: PG_DATA });
  expect(stateOf('root')).toBe('Error 1');
  expect(lab.logOf('root')).toContain('It contains a lost+found directory');
  expect(causeOf('root')).toBe(
    `in container c, PostgreSQL sets up a database only in an empty folder, and ${PG_DATA} is the root of a disk, which contains lost+found`,
  );
});

test("PostgreSQL starts on the root of a volume from minikube's provisioner", () => {
  const body = {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'StorageClass',
    metadata: { name: 'mini' },
    provisioner: 'k8s.io/minikube-hostpath',
  };
  lab.ask('POST', '/apis/storage.k8s.io/v1/storageclasses', body);
  start('mini', postgres('16'), { mountPath: PG_DATA, storageClassName: 'mini' });
  expect(stateOf('mini')).toBe('Running');
});

test.each([
  ['subfolder', postgres('16', { PGDATA: `${PG_DATA}/pgdata` }), PG_DATA, '7\n'],
  ['v18', postgres('18'), '/var/lib/postgresql', '7\n'],
  ['hidden', postgres('16'), '/var/lib/postgresql', 'ERROR:  relation "t" does not exist\n'],
])('a new pod finds the rows only if the data folder is on the volume: %s', (name, container, mountPath, expected) => {
  start(name, container, { mountPath });
  sql(name, 'create table t(a int); insert into t values (7)');
  start(name, container, { mountPath });
  expect(sql(name, 'select * from t')).toBe(expected);
});

test('PostgreSQL 18 rejects the old mount path, unless an earlier release of kubelab has left rows there', () => {
  const disk = { mountPath: PG_DATA, subPath: 'pg' };
  start('old', postgres('18'), disk);
  expect(lab.logOf('old')).toContain('Error: in 18+, these Docker images');
  const saved = JSON.stringify([
    [
      ['postgres', []],
      ['kept', []],
    ],
    [],
  ]);
  start('old', { command: ['sh', '-c', `echo '${saved}' > ${PG_DATA}/kubelab-tables.json`] }, disk);
  start('old', postgres('18'), disk);
  expect(lab.shell('old', 'psql -U postgres -d kept -Atc "select 7"')).toBe('7\n');
});

test('PostgreSQL 18 keeps the databases of an earlier release, although its start script sets up another folder on that disk', () => {
  const disk = { mountPath: '/var/lib/postgresql' };
  const saved = '[[["postgres", []], ["kept", []]], []]';
  start(
    'parent',
    { command: ['sh', '-c', `mkdir ${PG_DATA}; echo '${saved}' > ${PG_DATA}/kubelab-tables.json`] },
    disk,
  );
  start('parent', postgres('18'), disk);
  expect(lab.shell('parent', 'psql -U postgres -d kept -Atc "select 7"')).toBe('7\n');
});

test('MySQL with --datadir keeps the databases that an earlier release of kubelab has left in its usual folder', () => {
  const disk = { mountPath: '/var/lib/mysql' };
  const saved = '[[["mysql", []], ["kept", []]], []]';
  start('moved', { command: ['sh', '-c', `echo '${saved}' > /var/lib/mysql/kubelab-tables.json`] }, disk);
  start(
    'moved',
    { image: 'mysql:8.4', args: ['--datadir=/var/lib/mysql/data'], env: [{ name: 'MYSQL_ROOT_PASSWORD', value: 'a' }] },
    disk,
  );
  lab.wait(20);
  expect(lab.shell('moved', 'mysql -pa -Ne "show databases" 2>&1 | grep -c kept')).toBe('1\n');
});

test('the first password and the major version stay with the disk', () => {
  const disk = { mountPath: PG_DATA, subPath: 'pg' };
  const login = (password: string): string =>
    lab.shell('kept', `PGPASSWORD=${password} psql -h $(hostname -i) -U postgres -Atc "select 7"`);
  start('kept', postgres('16'), disk);
  start('kept', postgres('16', { POSTGRES_PASSWORD: 'second' }), disk);
  expect(login('second')).toContain('password authentication failed');
  expect(login('first')).toBe('7\n');
  expect(lab.logOf('kept')).not.toContain('init process complete');
  expect(causeOf('kept')).toMatch(/^in container c, POSTGRES_PASSWORD had another value when \S+ was set up/);
  start('kept', postgres('17'), disk);
  expect(lab.logOf('kept')).toContain(
    'initialized by PostgreSQL version 16, which is not compatible with this version 17.7',
  );
});

test('a second MySQL server waits for the lock, and starts when the first has ended', () => {
  const disk = { mountPath: '/var/lib/mysql', claim: 'locked' };
  start('one', mysql, disk);
  start('two', mysql, disk);
  expect(lab.logOf('two')).toContain('Unable to lock ./ibdata1 error: 11');
  expect(causeOf('two')).toContain('another MySQL server uses the same volume');
  lab.ask('DELETE', '/api/v1/namespaces/default/pods/one');
  lab.wait(20);
  expect(lab.shell('two', 'mysql -uroot -pfirst -Ne "select 7" 2> /dev/null')).toBe('7\n');
  expect(causeOf('two')).toBe('');
});

test.each([
  [
    'grafana',
    { image: 'grafana/grafana:11.2.0' },
    '/var/lib/grafana',
    "GF_PATHS_DATA='/var/lib/grafana' is not writable.",
  ],
  [
    'bitnami',
    { ...mysql, image: 'bitnamilegacy/mariadb:10.6' },
    '/bitnami',
    "'/bitnami/mariadb/data': Permission denied",
  ],
])('%s needs fsGroup on a new disk', (name, container, mountPath, words) => {
  start(name, container, { mountPath });
  expect(lab.logOf(name)).toContain(words);
  start(name, container, { mountPath }, { securityContext: { fsGroup: 1000 } });
  expect(stateOf(name)).toBe('Running');
});

test('a probe fails if its command is missing in this version of the image', () => {
  const readinessProbe = { exec: { command: ['mongo', '--eval', 'db.version()'] } };
  lab.createPod('mongo-5', { image: 'mongo:5', readinessProbe });
  lab.startPod('mongo-7', { image: 'mongo:7', readinessProbe });
  lab.wait(20);
  expect(['mongo-5', 'mongo-7'].map((name) => lab.pod(name).status.containerStatuses?.[0]?.ready)).toEqual([
    true,
    false,
  ]);
});

test('MariaDB 11 serves its own client, and has no command mysql', () => {
  lab.startPod('maria', { ...mysql, image: 'mariadb:11.4' });
  expect(lab.shell('maria', 'mariadb -uroot -pfirst -Ne "select 7" 2> /dev/null; command -v mysql')).toBe('7\n');
});

test('mongod listens only on 127.0.0.1 if command replaces the start script', () => {
  lab.startPod('local', { image: 'mongo:7', command: ['mongod'] });
  expect(lab.shell('local', 'mongosh --eval "db.getName()"')).toBe('test\n');
  expect(lab.shell('local', 'mongosh localhost:27017/shop --eval "db.getName()"')).toBe('shop\n');
  expect(lab.shell('local', 'mongosh $(hostname -i)/shop --eval "db.getName()"')).toContain('ECONNREFUSED');
  expect(lab.shell('local', 'mongosh --host $(hostname -i) --eval "db.getName()"')).toContain('ECONNREFUSED');
});

test('MongoDB has no root user if command replaces the start script', () => {
  const env = variables({ MONGO_INITDB_ROOT_USERNAME: 'admin', MONGO_INITDB_ROOT_PASSWORD: 'first' });
  const container = { image: 'mongo:7', command: ['mongod', '--bind_ip_all'], env };
  lab.startPod('no-user', container);
  start('no-user-disk', container, { mountPath: '/data/db' });
  for (const name of ['no-user', 'no-user-disk']) {
    expect(lab.shell(name, 'mongosh -u admin -p first --eval "db.getName()"')).toContain('Authentication failed');
    expect(lab.shell(name, 'mongosh --eval "db.getName()"')).toBe('test\n');
    expect(causeOf(name)).toContain('so MongoDB gets no root user');
  }
});

test('MySQL 8.4 ends because of a removed option', () => {
  lab.startPod('removed', {
    ...mysql,
    image: 'mysql:8.4',
    args: ['--default-authentication-plugin=mysql_native_password'],
  });
  expect(lab.logOf('removed')).toContain("unknown variable 'default-authentication-plugin=mysql_native_password'");
});

test('MySQL 8.4 also ends because of a removed option in a mounted file', () => {
  lab.create('configmaps', {
    kind: 'ConfigMap',
    metadata: { name: 'cnf' },
    data: { 'my.cnf': '[mysqld]\nskip-host-cache\n' },
  });
  const volumeMounts = [{ name: 'cnf', mountPath: '/etc/my.cnf', subPath: 'my.cnf' }];
  lab.startPod(
    'in-file',
    { ...mysql, image: 'mysql:8.4', volumeMounts },
    { volumes: [{ name: 'cnf', configMap: { name: 'cnf' } }] },
  );
  expect(lab.logOf('in-file')).toContain("unknown variable 'skip-host-cache'");
});

test('Redis in protected mode answers only clients on 127.0.0.1', () => {
  const metadata = { name: 'protected' };
  lab.create('configmaps', { kind: 'ConfigMap', metadata, data: { 'redis.conf': 'protected-mode yes\n' } });
  lab.create('services', {
    kind: 'Service',
    metadata,
    spec: { selector: { app: 'protected' }, ports: [{ port: 6379 }] },
  });
  const container = {
    image: 'redis:7',
    args: ['redis-server', '/conf/redis.conf'],
    volumeMounts: [{ name: 'conf', mountPath: '/conf' }],
  };
  lab.startPod('protected', container, { volumes: [{ name: 'conf', configMap: metadata }] });
  expect(lab.cluster.why('services/default/protected')?.because).toContain(
    '/conf/redis.conf sets protected-mode yes and no password',
  );
  expect(lab.shell('protected', 'redis-cli ping; redis-cli -h $(hostname -i) ping')).toMatch(
    /^PONG\n.*DENIED Redis is running in protected mode/,
  );
});

test('nginx cannot make its cache as another user than root', () => {
  lab.startPod('user', { image: 'nginx:1.27' }, { securityContext: { runAsUser: 1000 } });
  expect(lab.logOf('user')).toContain(
    'nginx: [emerg] mkdir() "/var/cache/nginx/client_temp" failed (13: Permission denied)',
  );
  expect(causeOf('user')).toContain('nginx must write to /var/cache/nginx, but it runs as user 1000');
});

test('nginx writes its access log into a volume that hides the links to its output', () => {
  const volumeMounts = [{ name: 'logs', mountPath: '/var/log/nginx' }];
  lab.startPod('logs', { image: 'nginx', volumeMounts }, { volumes: [{ name: 'logs', emptyDir: {} }] });
  expect(lab.shell('logs', 'curl -s localhost > /dev/null; grep -c "GET / " /var/log/nginx/access.log')).toBe('1\n');
  expect(lab.logOf('logs')).not.toContain('GET / ');
});

test('a Java heap as large as the memory limit ends with OOMKilled', () => {
  const env = variables({ ES_JAVA_OPTS: '-Xms512m -Xmx512m' });
  lab.startPod('search', { image: 'elasticsearch:8.1.0', env, resources: { limits: { memory: '512Mi' } } });
  expect(stateOf('search')).toBe('OOMKilled 137');
});

test('nginx does not start if a volume hides the folder of its logs', () => {
  const volumeMounts = [{ name: 'logs', mountPath: '/var/log' }];
  lab.startPod('no-logs', { image: 'nginx', volumeMounts }, { volumes: [{ name: 'logs', emptyDir: {} }] });
  expect(lab.logOf('no-logs')).toContain(
    'nginx: [emerg] open() "/var/log/nginx/error.log" failed (2: No such file or directory)',
  );
});

test('an old WordPress logs in as root and creates its database', () => {
  lab.startPod('blog-db', mysql);
  const env = variables({ WORDPRESS_DB_HOST: lab.pod('blog-db').status.podIP ?? '', WORDPRESS_DB_PASSWORD: 'first' });
  lab.startPod('blog', { image: 'wordpress:4.8-apache', env });
  expect(lab.shell('blog', 'curl -s -o /dev/null -w "%{http_code}" localhost')).toBe('302');
});

test('a described server with the effect loopback fails the probes of the kubelet', () => {
  const env = variables({ GF_SERVER_HTTP_ADDR: '127.0.0.1' });
  lab.startPod('own-pod', { image: 'grafana/grafana', env, readinessProbe: { tcpSocket: { port: 3000 } } });
  expect(lab.pod('own-pod').status.containerStatuses?.[0]?.ready).toBe(false);
  expect(lab.shell('own-pod', 'curl -s localhost:3000')).toContain('Found');
});
