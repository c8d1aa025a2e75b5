// Tests the network of pods in whole clusters: names, Services, probes, and what happens while parts of the cluster are
// down.
import { expect, test } from 'vitest';
import type { Cluster } from '../../cluster/cluster-types.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';

const admin = { name: 'admin', groups: ['system:masters'] };
const pods = '/api/v1/namespaces/default/pods';

function ask(cluster: Cluster, method: 'GET' | 'POST' | 'PUT' | 'DELETE', path: string, body?: unknown): unknown {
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

function createPod(cluster: Cluster, name: string, container: object, restartPolicy = 'Always'): void {
  const spec = { restartPolicy, containers: [{ name: 'c', ...container }] };
  ask(cluster, 'POST', pods, { apiVersion: 'v1', kind: 'Pod', metadata: { name, labels: { app: name } }, spec });
}

function createService(cluster: Cluster, name: string, port: number): void {
  const spec = { selector: { app: name }, ports: [{ port, name: 'main' }] };
  ask(cluster, 'POST', '/api/v1/namespaces/default/services', {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name },
    spec,
  });
}

/** The log of a pod that runs the script, after `seconds`. */
function runInPod(cluster: Cluster, script: string, seconds = 20): string {
  createPod(cluster, 'client', { image: 'busybox', command: ['sh', '-c', script] }, 'Never');
  cluster.runUntil(cluster.nowUs + seconds * 1_000_000);
  return String(ask(cluster, 'GET', `${pods}/client/log`));
}

function webCluster(): Cluster {
  const cluster = bootedCluster({ seed: 7, addons: true });
  createPod(cluster, 'web', { image: 'nginx:1.27', ports: [{ containerPort: 80 }] });
  createService(cluster, 'web', 80);
  cluster.runUntil(cluster.nowUs + 20_000_000);
  return cluster;
}

test('a program reaches nginx in another pod through a Service, and the trace shows the packet', () => {
  const cluster = webCluster();
  const startUs = cluster.nowUs;
  const answer = runInPod(cluster, 'wget -S -qO- http://web 2>&1');
  expect(answer).toContain('Welcome to nginx!');
  expect(answer).toContain('Server: nginx/1.27.5\n');
  const packets = cluster.spans(startUs, cluster.nowUs, 10_000, false).filter(({ kind }) => kind === 'packet');
  expect(packets[0]?.did).toBe('sent a request to Service default/web');
  expect(packets.some(({ did }) => did === 'answers the request')).toBe(true);
  expect(String(ask(cluster, 'GET', `${pods}/web/log`))).toMatch(/"GET \/ HTTP\/1\.1" 200 \d+ "-" "Wget" "-"/);
});

test('connections fail as on a real network', () => {
  const failure = (url: string): string => `wget -qO- ${url} 2>&1; `;
  const script = ['web/nope', 'web:81', 'web.other', 'nosuch.example', '8.8.8.8'].map(failure).join('');
  const output = runInPod(webCluster(), script, 300);
  expect(output.replaceAll(/10\.96[\d.]+/g, 'CLUSTER-IP').split('\n')).toEqual([
    'wget: server returned error: HTTP/1.1 404 Not Found',
    "wget: can't connect to remote host (CLUSTER-IP): Connection timed out",
    "wget: bad address 'web.other'",
    "wget: bad address 'nosuch.example'",
    "wget: can't connect to remote host (8.8.8.8): Connection timed out",
    '',
  ]);
});

test('a node port answers at the address of the node and at 127.0.0.1, but not at a port without a Service', () => {
  const cluster = webCluster();
  const ports = [{ port: 80, nodePort: 30_080 }];
  const body = {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'outside' },
    spec: { type: 'NodePort', selector: { app: 'web' }, ports },
  };
  ask(cluster, 'POST', '/api/v1/namespaces/default/services', body);
  const script =
    'for at in localhost:30080 $HOST:30080 localhost:30081; do wget -qO- http://$at 2>&1 | grep -c "Welcome\\|refused"; done';
  const container = {
    name: 'c',
    image: 'busybox',
    env: [{ name: 'HOST', valueFrom: { fieldRef: { fieldPath: 'status.hostIP' } } }],
    command: ['sh', '-c', script],
  };
  const spec = { hostNetwork: true, restartPolicy: 'Never', containers: [container] };
  ask(cluster, 'POST', pods, { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'on-node' }, spec });
  cluster.runUntil(cluster.nowUs + 30_000_000);
  expect(ask(cluster, 'GET', `${pods}/on-node/log`)).toBe('2\n2\n1\n');
});

test('names do not resolve without a pod of CoreDNS, but addresses still work', () => {
  const cluster = webCluster();
  const headers = { 'content-type': 'application/merge-patch+json' };
  const path = '/apis/apps/v1/namespaces/kube-system/deployments/coredns';
  cluster.apply({
    type: 'api',
    request: { method: 'PATCH', path, headers, body: { spec: { replicas: 0 } }, user: admin },
  });
  cluster.runUntil(cluster.nowUs + 10_000_000);
  const address =
    /"clusterIP":"([\d.]+)"/.exec(
      JSON.stringify(ask(cluster, 'GET', '/api/v1/namespaces/default/services/web')),
    )?.[1] ?? '';
  const output = runInPod(cluster, `wget -qO- http://web 2>&1; wget -qO- http://${address} | grep -c Welcome`);
  expect(output).toBe("wget: bad address 'web'\n2\n");
});

test('a pod whose readiness probe asks for a missing path is not Ready', () => {
  const cluster = bootedCluster({ seed: 7, addons: true });
  const probe = (path: string): object => ({
    image: 'nginx',
    readinessProbe: { httpGet: { path, port: 80 }, periodSeconds: 1 },
  });
  createPod(cluster, 'wrong', probe('/nope'));
  createPod(cluster, 'right', probe('/index.html'));
  cluster.runUntil(cluster.nowUs + 20_000_000);
  const isReady = (name: string): unknown =>
    JSON.stringify(ask(cluster, 'GET', `${pods}/${name}`)).includes('"type":"Ready","status":"True"');
  expect([isReady('wrong'), isReady('right')]).toEqual([false, true]);
  expect(JSON.stringify(ask(cluster, 'GET', '/api/v1/namespaces/default/events'))).toContain(
    'HTTP probe failed with statuscode: 404',
  );
});

test('the guestbook keeps its entries in Redis: the leader stores them, and a follower answers', () => {
  const cluster = bootedCluster({ seed: 7, addons: true });
  for (const [name, image] of [
    ['redis-leader', 'redis'],
    ['redis-follower', 'gcr.io/google-samples/gb-redis-follower'],
    ['frontend', 'gcr.io/google-samples/gb-frontend:v5'],
  ] as const) {
    createPod(cluster, name, { image });
    createService(cluster, name, name === 'frontend' ? 80 : 6379);
  }
  cluster.runUntil(cluster.nowUs + 30_000_000);
  const page = 'http://frontend/guestbook.php?key=messages';
  const output = runInPod(
    cluster,
    `wget -qO- "${page}&cmd=set&value=hello,you"; wget -qO- "${page}&cmd=get"; wget -qO- http://frontend | grep title`,
  );
  expect(output).toMatch(/^\{"message": "Updated"\}\n\{"data": "hello,you"\}\n.*<title>Guestbook/);
});

test('an image without image file names the Services that it called', () => {
  const cluster = webCluster();
  const env = [
    { name: 'CATALOG_ADDR', value: 'web:80' },
    { name: 'CART_ADDR', value: 'cart:7070' },
  ];
  createPod(cluster, 'shop', { image: 'acme/shop:v1', ports: [{ containerPort: 8080 }], env });
  createService(cluster, 'shop', 8080);
  cluster.runUntil(cluster.nowUs + 60_000_000);
  const output = runInPod(cluster, 'wget -qO- http://shop:8080');
  expect(output).toContain('in pod shop');
  expect(output).toContain('web:80 answers\ncart:7070 unknown host\n');
});

test('nginx with a configuration for an unknown Service ends with its error, and starts when the Service exists', () => {
  const cluster = bootedCluster({ seed: 7, addons: true });
  const data = { 'default.conf': 'server { listen 8080; location / { proxy_pass http://api:9376; } }' };
  ask(cluster, 'POST', '/api/v1/namespaces/default/configmaps', {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'proxy' },
    data,
  });
  const container = { name: 'c', image: 'nginx', volumeMounts: [{ name: 'config', mountPath: '/etc/nginx/conf.d' }] };
  const spec = { containers: [container], volumes: [{ name: 'config', configMap: { name: 'proxy' } }] };
  ask(cluster, 'POST', pods, {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'proxy', labels: { app: 'proxy' } },
    spec,
  });
  cluster.runUntil(cluster.nowUs + 10_000_000);
  const log = String(ask(cluster, 'GET', `${pods}/proxy/log`));
  expect(log).toContain('host not found in upstream "api" in /etc/nginx/conf.d/default.conf:1');
  expect(log).not.toContain('start worker process');
  createPod(cluster, 'api', { image: 'registry.k8s.io/e2e-test-images/agnhost', args: ['serve-hostname'] });
  createService(cluster, 'api', 9376);
  createService(cluster, 'proxy', 8080);
  cluster.runUntil(cluster.nowUs + 60_000_000);
  expect(runInPod(cluster, 'wget -qO- http://proxy:8080')).toBe('api');
});

test('a program asks the API server with the token of its pod', () => {
  const cluster = bootedCluster({ seed: 7, addons: true });
  const folder = '/var/run/secrets/kubernetes.io/serviceaccount';
  const script = `curl -s --cacert ${folder}/ca.crt -H "Authorization: Bearer $(cat ${folder}/token)" https://kubernetes.default.svc.cluster.local/api/v1/namespaces/default/pods`;
  createPod(cluster, 'client', {
    image: 'curlimages/curl',
    command: [
      'sh',
      '-c',
      `${script} | grep message; curl -sk https://kubernetes.default.svc.cluster.local/version | grep minor`,
    ],
  });
  cluster.runUntil(cluster.nowUs + 20_000_000);
  const output = String(ask(cluster, 'GET', `${pods}/client/log`));
  expect(output).toContain('User \\"system:serviceaccount:default:default\\" cannot list resource \\"pods\\"');
  expect(output).toContain('"minor": "34"');
});

test('the image of curl takes the arguments of curl', () => {
  const cluster = webCluster();
  createPod(cluster, 'client', { image: 'curlimages/curl', args: ['-s', 'http://web'] }, 'Never');
  cluster.runUntil(cluster.nowUs + 20_000_000);
  expect(String(ask(cluster, 'GET', `${pods}/client/log`))).toContain('Welcome to nginx!');
});

test('datagrams reach a pod through a Service for UDP, and a network policy for TCP drops them', () => {
  const cluster = bootedCluster({ seed: 7, addons: true });
  createPod(cluster, 'echo', { image: 'registry.k8s.io/e2e-test-images/agnhost:2.53', args: ['netexec'] });
  const spec = { selector: { app: 'echo' }, ports: [{ port: 90, targetPort: 8081, protocol: 'UDP' }] };
  ask(cluster, 'POST', '/api/v1/namespaces/default/services', {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'echo' },
    spec,
  });
  createService(cluster, 'web', 8080);
  createPod(cluster, 'web', { image: 'registry.k8s.io/e2e-test-images/agnhost:2.53', args: ['netexec'] });
  cluster.runUntil(cluster.nowUs + 30_000_000);
  const dial = "wget -qO- 'web:8080/dial?host=echo&port=90&protocol=udp&request=hostname&tries=2'";
  const askName = 'echo "[$(echo hostname | nc -u -w1 echo 90)]"';
  expect(runInPod(cluster, `${dial}; ${askName}; sleep 30; ${askName}`)).toBe('{"responses":["echo","echo"]}[echo]\n');
  ask(cluster, 'POST', '/apis/networking.k8s.io/v1/namespaces/default/networkpolicies', {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name: 'only-tcp' },
    spec: { podSelector: {}, ingress: [{ ports: [{ port: 8081 }] }] },
  });
  cluster.runUntil(cluster.nowUs + 30_000_000);
  expect(ask(cluster, 'GET', `${pods}/client/log`)).toMatch(/\[echo\]\n\[\]\n$/);
});

test('an HTTP hook names its sender, unless the pod gives another name', () => {
  const cluster = bootedCluster({ seed: 7 });
  const stopped = (name: string, httpHeaders: readonly object[]): unknown => {
    createPod(cluster, name, { image: 'nginx', lifecycle: { preStop: { httpGet: { port: 80, httpHeaders } } } });
    cluster.runUntil(cluster.nowUs + 20_000_000);
    const pod = ask(cluster, 'GET', `${pods}/${name}`) as { spec: { containers: object[] } };
    const containers = pod.spec.containers.map((container) => ({ ...container, image: 'nginx:1.27' }));
    ask(cluster, 'PUT', `${pods}/${name}`, { ...pod, spec: { ...pod.spec, containers } });
    return ask(cluster, 'GET', `${pods}/${name}/log`);
  };
  expect(stopped('plain', [])).toContain('"kube-lifecycle/1.34"');
  expect(stopped('named', [{ name: 'User-Agent', value: 'mine' }])).toContain('"mine"');
});

test('clients and probes do not reach 127.0.0.1 of a pod, and the trace says why', () => {
  const cluster = bootedCluster({ seed: 7, addons: true });
  const local = { image: 'python', command: ['python', '-m', 'http.server', '80', '-b', '127.0.0.1'] };
  createPod(cluster, 'web', local);
  createService(cluster, 'web', 80);
  createPod(cluster, 'probed', { ...local, readinessProbe: { tcpSocket: { port: 80 } } });
  createPod(cluster, 'wrong-host', { image: 'nginx', readinessProbe: { httpGet: { host: '127.0.0.1', port: 80 } } });
  cluster.runUntil(cluster.nowUs + 60_000_000);
  const startUs = cluster.nowUs;
  expect(runInPod(cluster, 'wget -qO- web')).toContain('Connection refused');
  expect(JSON.stringify(cluster.spans(startUs, cluster.nowUs, 10_000, false))).toContain(
    'listens on port 80 only at 127.0.0.1',
  );
  const events = JSON.stringify(ask(cluster, 'GET', '/api/v1/namespaces/default/events'));
  expect(events).toMatch(/Readiness probe failed: dial tcp 10\.244\.[\d.]+:80: connect: connection refused/);
  expect(events).toContain('dial tcp 127.0.0.1:80: connect: connection refused');
});

test('a server whose image ignores SIGTERM answers until its grace period ends', () => {
  const cluster = bootedCluster({ workers: 1 });
  createPod(cluster, 'web', { image: 'gcr.io/google-samples/kubernetes-bootcamp:v1' });
  const answerAfter = (seconds: number): string => {
    cluster.runUntil(cluster.nowUs + seconds * 1_000_000);
    return JSON.stringify(ask(cluster, 'GET', `${pods}/web:8080/proxy/`));
  };
  expect(answerAfter(20)).toContain('Running on: web');
  ask(cluster, 'DELETE', `${pods}/web`);
  expect(answerAfter(20)).toContain('Running on: web');
  // The same process has answered both requests.
  expect(ask(cluster, 'GET', `${pods}/web/log`)).toContain('Total Requests: 2');
  expect(answerAfter(15)).toContain('NotFound');
});

test.each([
  ['that no client has used', {}, false],
  ['that has answered before', {}, true],
  ['that a shell has started', { command: ['sh', '-c', 'echo starting; exec slow'] }, true],
])('a server %s refuses connections between SIGTERM and its exit', (_, command, isUsed) => {
  const cluster = bootedCluster({ workers: 1 });
  createPod(cluster, 'web', { image: 'kubelab/slow:1', ...command });
  cluster.runUntil(cluster.nowUs + 90_000_000);
  const answer = (): string => JSON.stringify(ask(cluster, 'GET', `${pods}/web:8080/proxy/`));
  if (isUsed) expect(answer()).toContain('at last');
  ask(cluster, 'DELETE', `${pods}/web`);
  expect(answer()).toContain('connection refused');
  const query = { command: ['true'], stdout: 'true' };
  const request = { method: 'POST', path: `${pods}/web/exec`, query, user: admin, canUpgrade: true } as const;
  cluster.apply({ type: 'connect', session: 1, request }, () => undefined);
  expect(ask(cluster, 'GET', `${pods}/web`)).toMatchObject({ status: { phase: 'Running' } });
  expect(answer()).toContain('connection refused');
});
