// Tests in one whole cluster what Kubernetes' conformance suite expects of a kubelet. Each test has a namespace of its
// own.
import { beforeAll, beforeEach, expect, test } from 'vitest';
import type { KubeEvent } from '../../../api/core/event/types.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';
import { ClusterClient } from '../../../testing/fixtures/cluster-client.ts';

const SLEEPER = { name: 'c', image: 'busybox:1.37', command: ['sleep', '999'] };

let client: ClusterClient;
let base = '';
let count = 0;

beforeAll(() => {
  client = new ClusterClient(bootedCluster({ workers: 2 }));
});

beforeEach(() => {
  const name = `test-${++count}`;
  client.post('/api/v1/namespaces', { metadata: { name } });
  base = `/api/v1/namespaces/${name}`;
  client.run(1);
});

function create(name: string, container: object, spec: object = {}, metadata: object = {}): void {
  const containers = [{ ...SLEEPER, ...container }];
  client.post(`${base}/pods`, { metadata: { name, ...metadata }, spec: { nodeName: 'node-1', containers, ...spec } });
}

const statusOf = (name: string): Pod['status'] => client.get<Pod>(`${base}/pods/${name}`).status;
const firstOf = (name: string) => statusOf(name).containerStatuses?.[0];
const initializedOf = (name: string) => statusOf(name).conditions?.find(({ type }) => type === 'Initialized');

function probeFailureOf(name: string): string | undefined {
  const events = client.list<KubeEvent>(`${base}/events`);
  return events.findLast(({ involvedObject, reason }) => involvedObject.name === name && reason === 'Unhealthy')
    ?.message;
}

test('a container waits while its sub-path leaves the volume, and starts when the annotation is corrected', () => {
  const env = [{ name: 'D', valueFrom: { fieldRef: { fieldPath: "metadata.annotations['folder']" } } }];
  const volumeMounts = [{ name: 'v', mountPath: '/m', subPathExpr: '$(D)' }];
  create('app', { env, volumeMounts }, { volumes: [{ name: 'v', emptyDir: {} }] }, { annotations: { folder: '..' } });
  client.run(10);
  const message = "unable to provision SubPath `..`: must not contain '..'";
  expect([statusOf('app').phase, firstOf('app')?.state]).toEqual([
    'Pending',
    { waiting: { reason: 'CreateContainerConfigError', message } },
  ]);
  client.patch(`${base}/pods/app`, { metadata: { annotations: { folder: 'logs' } } });
  client.run(20);
  expect(statusOf('app').phase).toBe('Running');
});

test('probes and hooks dial their host from the node', () => {
  create('server', { image: 'nginx:1.27', command: undefined }, { nodeName: 'node-2' });
  client.runUntil(() => firstOf('server')?.ready === true);
  client.run(2);
  const host = statusOf('server').podIP;
  const probes = {
    http: { httpGet: { host, port: 80 } },
    tcp: { tcpSocket: { host, port: 80 } },
    closed: { tcpSocket: { host, port: 81 } },
    service: { httpGet: { host: 'kubernetes.default.svc', port: 80 } },
  };
  for (const [name, readinessProbe] of Object.entries(probes)) create(name, { readinessProbe });
  create('hook', { lifecycle: { postStart: probes.http } });
  create('loopback', {
    image: 'nginx:1.27',
    command: undefined,
    readinessProbe: { tcpSocket: { host: '127.0.0.1', port: 80 } },
  });
  client.run(25);
  expect(['http', 'tcp', 'hook'].map((name) => firstOf(name)?.ready)).toEqual([true, true, true]);
  expect(['closed', 'service', 'loopback'].map(probeFailureOf)).toEqual([
    `Readiness probe failed: dial tcp ${host}:81: connect: connection refused`,
    'Readiness probe failed: Get "http://kubernetes.default.svc:80/": dial tcp: lookup kubernetes.default.svc on 192.0.2.53:53: no such host',
    'Readiness probe failed: dial tcp 127.0.0.1:80: connect: connection refused',
  ]);
});

test('a failed pod names its unfinished init containers, and the later containers keep waiting', () => {
  const initContainers = ['true', 'false', 'true'].map((command, index) => ({
    ...SLEEPER,
    name: `init${index}`,
    command: [command],
  }));
  create('app', {}, { restartPolicy: 'Never', initContainers });
  client.runUntil(() => statusOf('app').phase === 'Failed');
  const message = 'containers with incomplete status: [init1 init2]';
  expect(initializedOf('app')).toMatchObject({ status: 'False', reason: 'ContainersNotInitialized', message });
  const waiting = { waiting: { reason: 'PodInitializing' } };
  expect([statusOf('app').initContainerStatuses?.[2]?.state, firstOf('app')?.state]).toEqual([waiting, waiting]);
});

test('a pod with a sidecar stays initialized when its container fails', () => {
  const initContainers = [{ ...SLEEPER, name: 'sidecar', restartPolicy: 'Always' }];
  create('app', { command: ['false'] }, { restartPolicy: 'Never', terminationGracePeriodSeconds: 2, initContainers });
  client.runUntil(() => statusOf('app').phase === 'Failed');
  expect(initializedOf('app')?.status).toBe('True');
});

test('a container that never started ends with an unknown status when its pod is deleted', () => {
  create('app', { imagePullPolicy: 'Never', image: 'absent:1' }, {}, { finalizers: ['example.com/keep'] });
  client.run(5);
  client.delete(`${base}/pods/app`);
  client.runUntil(() => statusOf('app').phase === 'Failed');
  expect(firstOf('app')?.state?.terminated).toMatchObject({ reason: 'ContainerStatusUnknown', exitCode: 137 });
});

test('a hostPath shows the hosts file of the node', () => {
  const command = ['sh', '-c', 'grep node-1 /node-hosts > /dev/termination-log'];
  const volumes = [{ name: 'hosts', hostPath: { path: '/etc/hosts', type: 'FileOrCreate' } }];
  create(
    'app',
    { command, volumeMounts: [{ name: 'hosts', mountPath: '/node-hosts' }] },
    { restartPolicy: 'Never', volumes },
  );
  client.runUntil(() => statusOf('app').phase === 'Succeeded');
  expect(firstOf('app')?.state?.terminated?.message).toBe(`${statusOf('app').hostIP}\tnode-1\n`);
});

test.each(['livenessProbe', 'startupProbe'])('the grace period of a failed %s replaces that of the pod', (probe) => {
  const failing = { exec: { command: ['false'] }, failureThreshold: 1, terminationGracePeriodSeconds: 3 };
  create('app', { [probe]: failing }, { terminationGracePeriodSeconds: 500 });
  client.run(25);
  expect(firstOf('app')?.restartCount).toBeGreaterThan(0);
});

test.each([
  [{}, 1000],
  [{ requests: { memory: '1Mi' } }, 999],
  [{ limits: { cpu: '10m', memory: '20Mi' } }, -997],
])('a container with the resources %j has the OOM score %i', (resources, score) => {
  create('app', { resources, command: ['cat', '/proc/1/oom_score_adj'] }, { restartPolicy: 'Never' });
  client.run(10);
  expect(client.text(`${base}/pods/app/log`)).toBe(`${score}\n`);
});

test('a sidecar gets new resources while it runs, and restarts for a new image', () => {
  const script = 'cd $(mount -t cgroup2 | cut -d" " -f3); while sleep 1; do echo $(cat memory.max cpu.weight); done';
  const resources = { requests: { cpu: '2m' }, limits: { memory: '20M' } };
  const sidecar = { ...SLEEPER, name: 'side', restartPolicy: 'Always', command: ['sh', '-c', script], resources };
  create('app', SLEEPER, { initContainers: [sidecar], terminationGracePeriodSeconds: 1 });
  client.run(10);
  client.patch(`${base}/pods/app/resize`, {
    spec: { initContainers: [{ name: 'side', resources: { requests: { cpu: '100m' }, limits: { memory: '30M' } } }] },
  });
  client.run(5);
  expect(client.text(`${base}/pods/app/log`, { container: 'side' })).toMatch(/^20000000 1\n.*30000000 4\n$/s);
  client.patch(`${base}/pods/app`, { spec: { initContainers: [{ name: 'side', image: 'busybox:1.36' }] } });
  client.run(15);
  expect([statusOf('app').initContainerStatuses?.[0]?.restartCount, firstOf('app')?.restartCount]).toEqual([1, 0]);
});

test('the readiness probe runs as soon as the startup probe has succeeded', () => {
  const exec = { command: ['true'] };
  create('app', { startupProbe: { exec, initialDelaySeconds: 3 }, readinessProbe: { exec, periodSeconds: 60 } });
  client.run(15);
  expect(firstOf('app')?.ready).toBe(true);
});

test('a probe that is redirected to another host succeeds with a warning', () => {
  const readinessProbe = { httpGet: { port: 8080, path: '/redirect?loc=http://other/' }, initialDelaySeconds: 1 };
  create('app', {
    image: 'registry.k8s.io/e2e-test-images/agnhost:2.56',
    command: ['/agnhost', 'liveness'],
    readinessProbe,
  });
  client.run(15);
  const warning = client.list<KubeEvent>(`${base}/events`).find(({ reason }) => reason === 'ProbeWarning');
  expect(warning?.message).toContain(
    'Readiness probe warning: Probe terminated redirects, Response body: <a href="http://other/">',
  );
  expect(firstOf('app')?.ready).toBe(true);
});
