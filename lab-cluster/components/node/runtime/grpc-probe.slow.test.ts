// Tests the gRPC probes of pods whose servers answer them, do not know the service, or speak another protocol. One
// cluster runs them all.
import { beforeAll, expect, test } from 'vitest';
import type { KubeEvent } from '../../../api/core/event/types.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';

const agnhost = {
  image: 'registry.k8s.io/e2e-test-images/agnhost:2.53',
  command: ['/agnhost', 'grpc-health-checking'],
};
const etcd = ['/usr/local/bin/etcd', '--data-dir', '/var/lib/etcd'];
const shop = 'gcr.io/google-samples/microservices-demo/cartservice:v0.10.3';
/** A gRPC server without the health service. */
const otherService = `while true; do
  printf '\\000\\000\\000\\004\\000\\000\\000\\000\\000HTTP/2.0 200 OK\\r\\ngrpc-status: 12\\r\\n\\r\\nunknown service grpc.health.v1.Health' | nc -l -p 9000
done`;
const podinfo = 'ghcr.io/stefanprodan/podinfo:6.9.2';

const user = { name: 'kubernetes-admin', groups: ['system:masters', 'system:authenticated'] };

let cluster: Cluster;

function createPod(name: string, container: object, spec: object = {}): void {
  const body = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name },
    spec: { ...spec, containers: [{ name: 'c', ...container }] },
  };
  cluster.apply({ type: 'api', request: { method: 'POST', path: '/api/v1/namespaces/default/pods', body, user } });
}

function run(seconds: number): void {
  cluster.runUntil(cluster.nowUs + seconds * 1_000_000);
}

function statusOf(name: string): Pod['status'] | undefined {
  return (cluster.objectAt(`pods/default/${name}`) as Pod | undefined)?.status;
}

function messagesOf(name: string): readonly string[] {
  const { body } = cluster.read({ method: 'GET', path: '/api/v1/namespaces/default/events', user });
  const { items } = body as unknown as { items: KubeEvent[] };
  return items.flatMap(({ involvedObject, message = '' }) => (involvedObject.name === name ? [message] : []));
}

function createProbed(name: string, container: object, grpc: object): void {
  createPod(name, { ...container, readinessProbe: { grpc, periodSeconds: 2 } });
}

function isReady(name: string): boolean | undefined {
  return statusOf(name)?.containerStatuses?.[0]?.ready;
}

beforeAll(() => {
  cluster = bootedCluster();
  createProbed('healthy', agnhost, { port: 5000 });
  createProbed('unknown-service', agnhost, { port: 5000, service: 'shop' });
  createProbed(
    'named-service',
    { ...agnhost, args: ['--service=shop', '--port=5001'] },
    { port: 5001, service: 'shop' },
  );
  createProbed('late', { ...agnhost, args: ['--delay-unhealthy-sec', '0'] }, { port: 5000 });
  createProbed('http-port', agnhost, { port: 8080 });
  createProbed('nginx', { image: 'nginx' }, { port: 80 });
  createProbed('redis', { image: 'redis' }, { port: 6379 });
  createProbed('closed', { image: 'nginx' }, { port: 81 });
  createProbed(
    'etcd',
    { image: 'registry.k8s.io/etcd:3.5.1-0', command: etcd, ports: [{ containerPort: 2379 }] },
    { port: 2379 },
  );
  createProbed('podinfo', { image: podinfo }, { port: 9999 });
  createProbed('podinfo-unknown', { image: podinfo }, { port: 9999, service: 'shop' });
  createProbed(
    'cart',
    { image: shop, ports: [{ containerPort: 7070 }] },
    { port: 7070, service: 'hipstershop.CartService' },
  );
  createProbed('other', { image: 'busybox', command: ['sh', '-c', otherService] }, { port: 9000 });
  run(40);
});

test.each(['healthy', 'named-service', 'etcd', 'podinfo', 'cart'])(
  'a pod whose server reports that it serves is ready: %s',
  (name) => {
    expect(isReady(name)).toBe(true);
  },
);

test.each([
  ['unknown-service', /error: health rpc probe failed: rpc error: code = NotFound desc = unknown service$/m],
  ['podinfo-unknown', /error: health rpc probe failed: rpc error: code = NotFound desc = unknown service$/m],
  ['late', /service unhealthy \(responded with "NOT_SERVING"\)$/m],
  [
    'other',
    /does not implement the grpc health protocol \(grpc.health.v1.Health\): unknown service grpc.health.v1.Health$/m,
  ],
  ['http-port', /timeout: failed to connect service "[\d.]+:8080" within 1s: context deadline exceeded$/m],
  ['nginx', /timeout: failed to connect service "[\d.]+:80" within 1s: context deadline exceeded$/m],
  ['redis', /timeout: failed to connect service "[\d.]+:6379" within 1s: context deadline exceeded$/m],
  ['closed', /timeout: failed to connect service "[\d.]+:81" within 1s: context deadline exceeded$/m],
])('an event reports why a gRPC probe fails: %s', (name, message) => {
  expect(isReady(name)).toBe(false);
  expect(messagesOf(name).join('\n')).toMatch(message);
});

test('agnhost changes its health when a client asks its HTTP port for it', () => {
  const ask = (path: string): void => {
    const command = ['curl', '-s', `${statusOf('healthy')?.podIP}:8080/${path}`];
    createPod(path, { image: 'nicolaka/netshoot', command }, { restartPolicy: 'Never' });
    run(30);
  };
  ask('make-not-serving');
  expect(isReady('healthy')).toBe(false);
  ask('make-serving');
  expect(isReady('healthy')).toBe(true);
});
