// Tests what containers do that tutorials, tasks and public manifests use. One cluster runs them all.
import { expect, test } from 'vitest';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';

const cluster: Cluster = bootedCluster({ seed: 3, addons: true });
const admin = { name: 'admin', groups: ['system:masters'] };
const pods = '/api/v1/namespaces/default/pods';

function ask(method: 'GET' | 'POST' | 'DELETE', path: string, body?: unknown): unknown {
  let answer: unknown;
  cluster.apply(
    { type: 'api', request: { method, path, user: admin, ...(body === undefined ? {} : { body }) } },
    (output) => {
      if (output.type === 'api') answer = output.response.raw?.text ?? output.response.body;
    },
  );
  cluster.runUntil(cluster.nowUs + 1_000_000);
  return answer;
}

/** Creates a pod, and for `port` a Service with its name. Waits `seconds`. */
function run(
  name: string,
  container: object,
  { port = 0, seconds = 10, ...spec }: { port?: number; seconds?: number; [field: string]: unknown } = {},
): void {
  const metadata = { name, labels: { app: name } };
  ask('POST', pods, {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata,
    spec: { containers: [{ name: 'c', ...container }], ...spec },
  });
  if (port > 0) {
    const service = { selector: { app: name }, ports: [{ port }] };
    ask('POST', '/api/v1/namespaces/default/services', {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name },
      spec: service,
    });
  }
  cluster.runUntil(cluster.nowUs + seconds * 1_000_000);
}

function logOf(name: string): string {
  return String(ask('GET', `${pods}/${name}/log`));
}

let sessions = 0;
/** What a script prints in the container of a running pod, as with kubectl exec. */
function exec(pod: string, script: string, seconds = 10): string {
  let text = '';
  const query = { container: 'c', command: ['sh', '-c', script], stdout: 'true', stderr: 'true' };
  const request = { method: 'POST', path: `${pods}/${pod}/exec`, query, user: admin, canUpgrade: true } as const;
  cluster.apply({ type: 'connect', session: ++sessions, request }, (answer) => {
    if (answer.type === 'message' && answer.message.type === 'data') text += answer.message.bytes;
  });
  cluster.runUntil(cluster.nowUs + seconds * 1_000_000);
  return text;
}

let clients = 0;
/** What a script prints that runs in a pod of its own. */
function output(script: string, image = 'acme/tools', seconds = 20): string {
  const name = `client-${++clients}`;
  run(name, { image, command: ['sh', '-c', script] }, { restartPolicy: 'Never', seconds });
  return logOf(name);
}

test('Redis keeps its keys on a volume when its pod is replaced', () => {
  const container = { image: 'redis', volumeMounts: [{ name: 'data', mountPath: '/data' }] };
  const spec = {
    nodeName: 'node-1',
    volumes: [{ name: 'data', hostPath: { path: '/redis', type: 'DirectoryOrCreate' } }],
  };
  run('store', container, { ...spec, port: 6379 });
  expect(output('redis-cli -h store SET key value')).toBe('OK\n');
  ask('DELETE', `${pods}/store`);
  cluster.runUntil(cluster.nowUs + 5_000_000);
  run('store', container, spec);
  expect(output('redis-cli -h store GET key')).toBe('value\n');
});

test('python -m http.server serves files as a command and in a script, also in an image without image file', () => {
  run(
    'direct',
    { image: 'python:3', command: ['python3', '-m', 'http.server', '8000'], workingDir: '/etc' },
    { port: 8000 },
  );
  run(
    'script',
    { image: 'acme/tools', command: ['sh', '-c', 'echo hi > /tmp/a.txt; cd /tmp; python -m http.server 80'] },
    { port: 80 },
  );
  expect(output('curl -s direct:8000/passwd | head -c 6; curl -s script/a.txt')).toBe('root:xhi\n');
});

test('WordPress asks for a set-up while its MySQL answers, and then shows the site', () => {
  const password = { name: 'MYSQL_PASSWORD', value: 'secret' };
  const database = { name: 'MYSQL_DATABASE', value: 'wordpress' };
  const user = { name: 'MYSQL_USER', value: 'wordpress' };
  const env = [
    { name: 'WORDPRESS_DB_HOST', value: 'wordpress-mysql' },
    { name: 'WORDPRESS_DB_USER', value: 'wordpress' },
    { name: 'WORDPRESS_DB_PASSWORD', value: 'secret' },
  ];
  run('wordpress', { image: 'wordpress:6.2.1-apache', env }, { port: 80 });
  expect(output('curl -si wordpress')).toMatch(/^HTTP\/1.1 500 [^]*Error establishing a database connection/);
  const mysql = { image: 'mysql:8.0', env: [{ name: 'MYSQL_ROOT_PASSWORD', value: 'root' }, password, database, user] };
  run('wordpress-mysql', mysql, { port: 3306, seconds: 30 });
  const page = 'wordpress/wp-admin/install.php';
  const form = 'weblog_title=My <Blog>&user_name=a&admin_password=b&admin_email=c';
  const script = `curl -sL wordpress | grep '<title>'; curl -s -d '${form}' '${page}?step=2' | grep h1; curl -s wordpress | grep '<title>'`;
  expect(output(script).replaceAll(/.*<title>|<\/title>.*/g, '')).toBe(
    'WordPress &rsaquo; Installation\n<h1>Success!</h1>\nMy &lt;Blog>\n',
  );
  expect(logOf('wordpress')).toContain('"GET /wp-admin/install.php HTTP/1.1" 200');
});

test('WordPress listens where its ports.conf says', () => {
  const data = { ports: 'Listen 8000\n<IfModule ssl_module>\n  Listen 443\n</IfModule>\n' };
  ask('POST', '/api/v1/namespaces/default/configmaps', { kind: 'ConfigMap', metadata: { name: 'apache' }, data });
  const volumeMounts = [{ name: 'v', mountPath: '/etc/apache2/ports.conf', subPath: 'ports' }];
  run(
    'moved',
    { image: 'wordpress:6.2.1-apache', volumeMounts },
    { volumes: [{ name: 'v', configMap: { name: 'apache' } }], seconds: 20 },
  );
  expect(exec('moved', 'for port in 80 443 8000; do curl -so /dev/null localhost:$port && echo $port; done')).toBe(
    '8000\n',
  );
});

test.each([
  ['mongo', '--quiet', `mongosh --eval "db.adminCommand('ping')"`, 'ok: 1'],
  ['postgres', 'postgres', "psql -U postgres -c 'select 1'", '(1 row)'],
  ['redis', 'redis-server', 'redis-cli ping', 'PONG'],
])('%s answers when a script has called its entry point', (image, words, client, answer) => {
  const command = ['sh', '-c', `docker-entrypoint.sh ${words} & wait`];
  run(`wrapped-${image}`, { image, command, env: [{ name: 'POSTGRES_PASSWORD', value: 'secret' }] }, { seconds: 20 });
  expect(exec(`wrapped-${image}`, client)).toContain(answer);
});

test('the start script of nginx says whether it may change the default configuration', () => {
  ask('POST', '/api/v1/namespaces/default/configmaps', {
    kind: 'ConfigMap',
    metadata: { name: 'site' },
    data: { 'site.conf': 'server { listen 80; }' },
  });
  const volumes = [{ name: 'v', configMap: { name: 'site' } }];
  const file = { name: 'v', mountPath: '/etc/nginx/conf.d/default.conf', subPath: 'site.conf' };
  run(
    'own-folder',
    { image: 'nginx:1.27', volumeMounts: [{ name: 'v', mountPath: '/etc/nginx/conf.d' }] },
    { volumes, seconds: 0 },
  );
  run('own-file', { image: 'nginx:1.27', volumeMounts: [file] }, { volumes, seconds: 0 });
  run('as-it-is', { image: 'nginx:1.27' });
  expect(logOf('own-folder')).toContain('info: /etc/nginx/conf.d/default.conf is not a file or does not exist\n');
  expect(logOf('own-file')).toContain('info: can not modify /etc/nginx/conf.d/default.conf (read-only file system?)\n');
  expect(logOf('as-it-is')).toContain('info: Enabled listen on IPv6 in /etc/nginx/conf.d/default.conf\n');
  expect(logOf('as-it-is')).not.toMatch(/can not modify|does not exist/);
  expect(logOf('as-it-is')).toContain('nginx/1.27.5\n');
});

test('the page of an image contains the version of its tag', () => {
  run('bootcamp', { image: 'docker.io/jocatalin/kubernetes-bootcamp:v2' }, { port: 8080 });
  run('greeter', { image: 'gcr.io/google-samples/hello-app:1.0' }, { port: 8080 });
  expect(output('curl -s bootcamp:8080; curl -s greeter:8080 | grep Version')).toBe(
    'Hello Kubernetes bootcamp! | Running on: bootcamp | v=2\nVersion: 1.0.0\n',
  );
});

test('an image without a shell runs its program, with a command and with arguments only', () => {
  const image = 'gcr.io/distroless/nodejs20-debian11';
  const code = "console.log('up'); setInterval(() => {}, 1000)";
  run('bare', { image, command: ['/nodejs/bin/node', '-e', code] });
  run('options', { image, args: ['-e', code] });
  expect([logOf('bare'), logOf('options')]).toEqual(['up\n', 'up\n']);
  expect(exec('bare', 'echo shell')).toBe('');
});

test('servers of exercises name the pod that answers', () => {
  run('hello-1', { image: 'nginxdemos/hello:plain-text' }, { port: 80 });
  run(
    'tool-1',
    { image: 'wbitt/network-multitool', env: [{ name: 'HTTP_PORT', value: '1180' }], ports: [{ containerPort: 1180 }] },
    { port: 1180 },
  );
  run('kubia-1', { image: 'luksa/kubia' }, { port: 8080 });
  const answers = output('curl -s hello-1/a; curl -s tool-1:1180; curl -s kubia-1:8080').replaceAll(
    /10\.244\.[\d.]+/g,
    'IP',
  );
  expect(answers).toMatch(
    /^Server address: IP:80\nServer name: hello-1\nDate: \d\d\/\w+\/\d+:[\d:]+ \+0000\nURI: \/a\nRequest ID: [\da-f]{32}\n/,
  );
  expect(answers).toContain('(with NGINX) - tool-1 - IP - HTTP: 1180 , HTTPS: 443 . ');
  expect(answers).toMatch(/\nPod kubia-1 has answered\n$/);
});

test('a container that limits the requests of its pod rejects the sixth', () => {
  const containers = [
    { name: 'c', image: 'busybox', command: ['sleep', '1h'] },
    { name: 'proxy', image: 'bmuschko/nodejs-ambassador:1.0.0' },
  ];
  ask('POST', pods, { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'limited' }, spec: { containers } });
  cluster.runUntil(cluster.nowUs + 10_000_000);
  const call = "wget -qO- 'localhost:8081/test?id=7'; echo";
  const answers = exec('limited', `for i in 1 2 3 4 5 6; do ${call}; done`).trim().split('\n');
  expect(answers.map((answer) => answer.slice(0, 21))).toEqual([
    ...Array<string>(5).fill('{"args":{"test":"7"},'),
    'Too many requests hav',
  ]);
  cluster.runUntil(cluster.nowUs + 900_000_000);
  expect(exec('limited', call)).toContain('"test":"7"');
});

test('a frontend passes requests to its backend', () => {
  run(
    'front',
    {
      image: 'gcr.io/google-samples/hello-frontend:1.0',
      lifecycle: { preStop: { exec: { command: ['/usr/sbin/nginx', '-s', 'quit'] } } },
    },
    { port: 80 },
  );
  run('backend', { image: 'gcr.io/google-samples/hello-go-gke:1.0', ports: [{ name: 'http', containerPort: 80 }] });
  const service = { selector: { app: 'backend' }, ports: [{ port: 80, targetPort: 'http' }] };
  ask('POST', '/api/v1/namespaces/default/services', {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'hello' },
    spec: service,
  });
  cluster.runUntil(cluster.nowUs + 60_000_000);
  expect(output('curl -s front')).toBe('{"message":"Hello"}\n');
});

test("Bitnami's databases need a password and use it", () => {
  run('no-password', { image: 'bitnami/redis' });
  expect(logOf('no-password')).toContain('The REDIS_PASSWORD environment variable is empty or not set');
  run('redis', { image: 'bitnami/redis', env: [{ name: 'REDIS_PASSWORD', value: 'p' }] }, { port: 6379 });
  run('postgres', { image: 'bitnami/postgresql', env: [{ name: 'POSTGRESQL_PASSWORD', value: 'p' }] }, { port: 5432 });
  run('web', { image: 'bitnami/nginx' }, { port: 8080 });
  const script = `redis-cli -h redis PING; redis-cli -h redis --no-auth-warning -a p PING
    PGPASSWORD=p psql -h postgres -U postgres -tAc 'select 1 + 1'; curl -s web:8080 | grep -c Welcome`;
  expect(output(script)).toBe('NOAUTH Authentication required.\n\nPONG\n2\n1\n');
});

test.each([
  ['redis', 'REDIS_PORT_NUMBER'],
  ['postgresql', 'POSTGRESQL_PORT_NUMBER'],
  ['mysql', 'MYSQL_PORT_NUMBER'],
  ['mariadb', 'MARIADB_PORT_NUMBER'],
  ['mongodb', 'MONGODB_PORT_NUMBER'],
])("Bitnami's %s listens on the port in %s", (image, variable) => {
  const env = [
    { name: variable, value: '7000' },
    { name: 'ALLOW_EMPTY_PASSWORD', value: 'yes' },
  ];
  run(`moved-${image}`, { image: `bitnami/${image}`, env }, { port: 7000, seconds: 30 });
  expect(output(`nc -z moved-${image} 7000 && echo open`)).toBe('open\n');
});

test('the pod of the liveness tutorial becomes unhealthy after ten seconds', () => {
  const livenessProbe = { httpGet: { path: '/healthz', port: 8080 }, initialDelaySeconds: 3, periodSeconds: 3 };
  run(
    'liveness',
    { image: 'registry.k8s.io/e2e-test-images/agnhost:2.40', args: ['liveness'], livenessProbe },
    { seconds: 30 },
  );
  const events = JSON.stringify(ask('GET', '/api/v1/namespaces/default/events'));
  expect(events).toContain('Liveness probe failed: HTTP probe failed with statuscode: 500');
  expect(JSON.stringify(ask('GET', `${pods}/liveness`))).toContain('"restartCount":1');
});

test('three ZooKeeper servers share their tree, and a new one takes it over', () => {
  const metadata = { name: 'zk-hs' };
  const service = { clusterIP: 'None', selector: { set: 'zk' }, ports: [{ port: 2888 }] };
  ask('POST', '/api/v1/namespaces/default/services', { apiVersion: 'v1', kind: 'Service', metadata, spec: service });
  const image = 'registry.k8s.io/kubernetes-zookeeper:1.0-3.4.10';
  const readinessProbe = { exec: { command: ['sh', '-c', 'zookeeper-ready 2181'] }, periodSeconds: 2 };
  const container = { name: 'c', image, command: ['sh', '-c', 'start-zookeeper --servers=3'], readinessProbe };
  const start = (name: string): void => {
    const spec = { hostname: name, subdomain: 'zk-hs', containers: [container], securityContext: { runAsUser: 1000 } };
    ask('POST', pods, { apiVersion: 'v1', kind: 'Pod', metadata: { name, labels: { set: 'zk' } }, spec });
  };
  for (const name of ['zk-0', 'zk-1', 'zk-2']) start(name);
  cluster.runUntil(cluster.nowUs + 40_000_000);
  expect(exec('zk-0', 'zkCli.sh create /hello world')).toContain('Created /hello');
  expect(exec('zk-2', 'zkCli.sh get /hello')).toMatch(/\nworld\ncZxid = 0x100000002\n/);
  expect(exec('zk-0', 'ps -ef')).toMatch(
    /\nzookeep\+ +\d+ +1 .*\/java .* org\.apache\.zookeeper\.server\.quorum\.QuorumPeerMain /,
  );
  expect(exec('zk-0', 'ps -elf')).toMatch(
    /^F S UID +PID +PPID +C PRI +NI ADDR SZ WCHAN +STIME TTY +TIME CMD\n4 S zookeep\+ /,
  );
  expect(exec('zk-0', 'cat /usr/etc/zookeeper/log4j.properties')).toContain('zookeeper.console.threshold=INFO\n');
  expect(logOf('zk-0')).toMatch(/\[myid:1\] - INFO .*Processing ruok command from/);
  ask('DELETE', `${pods}/zk-1`);
  cluster.runUntil(cluster.nowUs + 40_000_000);
  start('zk-1');
  cluster.runUntil(cluster.nowUs + 20_000_000);
  expect(exec('zk-1', 'zkCli.sh get /hello')).toContain('\nworld\n');
  exec('zk-1', 'pkill java', 40);
  expect(JSON.stringify(ask('GET', `${pods}/zk-1`))).toContain('"restartCount":1');
  for (const name of ['zk-0', 'zk-2']) ask('DELETE', `${pods}/${name}`);
  cluster.runUntil(cluster.nowUs + 40_000_000);
  expect(exec('zk-1', 'zkCli.sh create /alone x')).toContain('ConnectionLoss');
});

test('nodetool shows the nodes of Cassandra, and its readiness probe needs it', () => {
  const env = [
    { name: 'CASSANDRA_SEEDS', value: 'cassandra-0.cassandra.default.svc.cluster.local' },
    { name: 'CASSANDRA_DC', value: 'DC1-K8Demo' },
    { name: 'POD_IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } },
  ];
  const readinessProbe = {
    exec: { command: ['/bin/bash', '-c', '/ready-probe.sh'] },
    initialDelaySeconds: 15,
    timeoutSeconds: 5,
  };
  run('cassandra-0', { image: 'gcr.io/google-samples/cassandra:v13', env, readinessProbe }, { seconds: 40 });
  expect(exec('cassandra-0', 'nodetool status')).toMatch(
    /^Datacenter: DC1-K8Demo\n=+\n[^]*\nUN {2}10\.244\.[\d.]+ .* 32 +100\.0% /,
  );
  expect(JSON.stringify(ask('GET', `${pods}/cassandra-0`))).toContain('"type":"Ready","status":"True"');
});

test('the pod of the DNS tasks finds names with the search list', () => {
  run('dnsutils', { image: 'registry.k8s.io/e2e-test-images/agnhost:2.39' });
  expect(exec('dnsutils', 'nslookup kubernetes.default')).toContain('Name:\tkubernetes.default.svc.cluster.local\n');
});

test('a Job computes pi with perl', () => {
  const command = ['perl', '-Mbignum=bpi', '-wle', 'print bpi(2000)'];
  run('pi', { image: 'perl:5.34.0', command }, { restartPolicy: 'Never' });
  expect(logOf('pi')).toMatch(/^3\.14159\d{1994}\n$/);
});

test('a work queue in RabbitMQ hands out each message once', () => {
  run('rabbitmq-service', { image: 'rabbitmq' }, { port: 5672, seconds: 20 });
  const script = `apt-get update > /dev/null && apt-get install -y curl ca-certificates amqp-tools python3 dnsutils > /dev/null 2>&1
    export BROKER_URL=amqp://guest:guest@rabbitmq-service:5672
    /usr/bin/amqp-declare-queue --url=$BROKER_URL -q foo -d
    /usr/bin/amqp-publish --url=$BROKER_URL -r foo -p -b Hello
    /usr/bin/amqp-consume --url=$BROKER_URL -q foo -c 1 cat && echo
    for f in apple banana; do amqp-publish --url=$BROKER_URL -r foo -p -b "$f"; done
    amqp-consume --url=$BROKER_URL -q foo -c 2 sh -c 'echo "Processing $(cat)"'`;
  expect(output(script, 'ubuntu:22.04')).toBe('foo\nHello\nProcessing apple\nProcessing banana\n');
});
