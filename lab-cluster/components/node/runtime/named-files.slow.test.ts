// Tests containers whose commands need files of an image that nothing describes, as those of Helm charts do.
import { expect, test } from 'vitest';
import { PodLab } from '../../../testing/fixtures/pod-lab.ts';

const lab = new PodLab({ seed: 3 });
const shared = { name: 'shared', mountPath: '/shared' };
const volumes = [{ name: 'shared', emptyDir: {} }];

let scripts = 0;
function output(script: string, image = 'acme/tools'): string {
  const name = `script-${++scripts}`;
  lab.startPod(name, { image, command: ['sh', '-c', script] });
  return lab.logOf(name);
}

function afterInit(command: readonly string[]): Record<string, unknown> {
  return { volumes, initContainers: [{ name: 'init', image: 'acme/shop', command, volumeMounts: [shared] }] };
}

function createConfigMap(name: string, data: object): object {
  lab.create('configmaps', { kind: 'ConfigMap', metadata: { name }, data });
  return { name: 'shared', configMap: { name, defaultMode: 0o755 } };
}

test('an init container succeeds if its script loads a library of an unknown image', () => {
  lab.startPod('library', { image: 'nginx' }, afterInit(['bash', '-ec', '. /opt/lib/log.sh\ninfo starting']));
  expect(lab.shell('library', 'echo runs')).toBe('runs\n');
});

test('a script runs if it creates or looks for the library that it loads', () => {
  expect(output('echo A=1 > /vars; . /vars; echo $A')).toBe('1\n');
  expect(output('[ -f /vars ] && . /vars; echo none')).toMatch(
    /^kubelab: .* unknown whether it has \/vars\..*\nnone\n$/,
  );
});

test('a missing library or file stays an error in an image with known contents', () => {
  expect(output('cp /opt/a /tmp; . /opt/lib.sh', 'busybox')).toMatch(
    /^cp: can't stat '\/opt\/a'[^]*can't open '\/opt\/lib.sh'/,
  );
});

test('an init container copies pages out of an unknown image, and nginx serves them', () => {
  const nginx = { image: 'nginx', volumeMounts: [{ name: 'shared', mountPath: '/usr/share/nginx/html' }] };
  lab.startPod('pages', nginx, afterInit(['sh', '-ec', 'cp -r /app/public/* /shared']));
  expect(lab.shell('pages', 'curl -s localhost')).toBe('kubelab simulates this image and does not know its files.\n');
});

test('a container runs a program that an init container has copied out of an unknown image', () => {
  const container = {
    image: 'acme/other',
    command: ['/shared/agent'],
    ports: [{ containerPort: 81 }],
    volumeMounts: [shared],
  };
  lab.startPod('agent', container, afterInit(['/bin/cp', '-n', '/usr/local/bin/tool', '/shared/agent']));
  expect(lab.shell('agent', 'curl -s localhost:81')).toContain('acme/other in pod agent');
});

test('a start script from a ConfigMap runs, and ends with the server of an unknown image', () => {
  const volume = createConfigMap('start', {
    'start.sh': '#!/bin/sh\necho "id ${HOSTNAME##*-}"\nexec /entrypoint.sh \\\n  /run.sh\n',
  });
  const container = {
    image: 'acme/queue',
    command: ['/shared/start.sh'],
    ports: [{ containerPort: 81 }],
    volumeMounts: [shared],
  };
  lab.startPod('queue-7', container, { volumes: [volume] });
  expect(lab.logOf('queue-7')).toBe('id 7\n(simulated) acme/queue has started\n');
});

test('a database reads its password from the file that a variable names', () => {
  const env = [{ name: 'MYSQL_ROOT_PASSWORD_FILE', value: '/shared/password' }];
  const volume = createConfigMap('password', { password: 'secret\n' });
  lab.startPod('db', { image: 'bitnami/mysql', env, volumeMounts: [shared] }, { volumes: [volume] });
  expect(lab.shell('db', 'mysql -uroot -psecret -Ne "select 7" 2> /dev/null')).toBe('7\n');
  expect(lab.shell('db', 'mysql -uroot -e "select 7"')).toContain('Access denied');
});

test('bash reads a file whose name is in a variable', () => {
  expect(output(`echo secret > /a; bash -c 'f=/a; echo "[$(< "$f")]"'`)).toBe('[secret]\n');
});

test("Bitnami's PostgreSQL accepts the user postgres besides the owner of the database", () => {
  const variables = { POSTGRES_USER: 'shop', POSTGRES_PASSWORD: 'a', POSTGRES_POSTGRES_PASSWORD: 'b' };
  lab.startPod('postgres', {
    image: 'bitnami/postgresql',
    env: Object.entries(variables).map(([name, value]) => ({ name, value })),
  });
  expect(lab.shell('postgres', 'PGPASSWORD=b psql -h $(hostname -i) -U postgres -Atc "select 7"')).toBe('7\n');
});

test("etcdctl of Bitnami's image keeps keys", () => {
  lab.startPod('etcd', { image: 'bitnami/etcd' });
  expect(lab.shell('etcd', 'etcdctl put /a "b c"; etcdctl get /a; etcdctl del /a; etcdctl get /a')).toBe(
    'OK\n/a\nb c\n1\n',
  );
});

test('a described server prints a line for each request', () => {
  lab.startPod('bootcamp', { image: 'gcr.io/google-samples/kubernetes-bootcamp:v1' });
  lab.shell('bootcamp', 'curl -s localhost:8080; curl -s localhost:8080');
  expect(lab.logOf('bootcamp')).toMatch(
    /Total Requests: 1 .*\nRunning On: bootcamp \| Total Requests: 2 \| Log Time: 20\d\d-/,
  );
});
