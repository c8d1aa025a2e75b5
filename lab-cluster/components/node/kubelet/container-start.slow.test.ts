// Tests what a container gets from its pod's manifest, and which errors are reported when it cannot start or fails its
// probes.
import { describe, expect, test } from 'vitest';
import type { KubeEvent } from '../../../api/core/event/types.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Cluster } from '../../../index.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';
import { TypedLab } from '../../../testing/sessions/typed-lab.ts';

const PODS = '/api/v1/namespaces/default/pods';
const user = { name: 'kubernetes-admin', groups: ['system:masters', 'system:authenticated'] };

function create(cluster: Cluster, plural: string, body: object): void {
  const path = `/api/v1/namespaces/default/${plural}`;
  cluster.apply(
    { type: 'api', request: { method: 'POST', path, body: { apiVersion: 'v1', ...body }, user } },
    (output) => {
      if (output.type === 'api') expect(output.response.code).toBe(201);
    },
  );
}

function createPod(cluster: Cluster, name: string, container: object, spec: object = {}): void {
  create(cluster, 'pods', {
    kind: 'Pod',
    metadata: { name },
    spec: { ...spec, containers: [{ name: 'c', image: 'busybox', ...container }] },
  });
}

function run(cluster: Cluster, seconds: number): void {
  cluster.runUntil(cluster.nowUs + seconds * 1_000_000);
}

function statusOf(cluster: Cluster, name: string): Pod['status'] | undefined {
  return (cluster.objectAt(`pods/default/${name}`) as Pod | undefined)?.status;
}

function logOf(cluster: Cluster, name: string): string {
  let text = '';
  cluster.apply({ type: 'api', request: { method: 'GET', path: `${PODS}/${name}/log`, user } }, (output) => {
    if (output.type === 'api') text = output.response.raw?.text ?? '';
  });
  run(cluster, 1);
  return text;
}

function messagesOf(cluster: Cluster, name: string): readonly string[] {
  const listed = cluster.read({ method: 'GET', path: '/api/v1/namespaces/default/events', user });
  const { items } = listed.body as unknown as { items: KubeEvent[] };
  return items.filter((event) => event.involvedObject.name === name).map((event) => `${event.reason} ${event.message}`);
}

const never = { restartPolicy: 'Never' };

describe('a container', () => {
  test('fails if another container of its pod has the port of its server', () => {
    const cluster = bootedCluster();
    createPod(
      cluster,
      'twins',
      { image: 'nginx' },
      { initContainers: [{ name: 'first', image: 'nginx', restartPolicy: 'Always' }] },
    );
    run(cluster, 20);
    const status = statusOf(cluster, 'twins');
    expect(status?.initContainerStatuses?.[0]?.ready).toBe(true);
    expect(status?.containerStatuses?.[0]?.lastState?.terminated?.exitCode).toBe(1);
  });

  test('has variable references expanded in variables, command and arguments', () => {
    const cluster = bootedCluster();
    create(cluster, 'configmaps', { kind: 'ConfigMap', metadata: { name: 'words' }, data: { who: 'world' } });
    create(cluster, 'secrets', { kind: 'Secret', metadata: { name: 'keys' }, stringData: { PIN: 'zwölf' } });
    const env = [
      { name: 'WHO', valueFrom: { configMapKeyRef: { name: 'words', key: 'who' } } },
      { name: 'MESSAGE', value: 'hello $(WHO)' },
    ];
    const envFrom = [{ prefix: 'MY_', secretRef: { name: 'keys' } }];
    createPod(
      cluster,
      'exec',
      { env, envFrom, command: ['/bin/echo'], args: ['$(MESSAGE)', '$(MY_PIN)', '$$(WHO)', '$(NONE)', '$WHO'] },
      never,
    );
    createPod(cluster, 'shell', { env, command: ['sh', '-c', 'echo "$MESSAGE"; printenv WHO'] }, never);
    run(cluster, 10);
    expect(logOf(cluster, 'exec')).toBe('hello world zwölf $(WHO) $(NONE) $WHO\n');
    expect(logOf(cluster, 'shell')).toBe('hello world\nworld\n');
    expect(statusOf(cluster, 'exec')?.phase).toBe('Succeeded');
  });

  test('without limits gets the size of its node from limits.* variables', () => {
    const cluster = bootedCluster({ nodeCpus: 6, nodeMemoryGi: 3 });
    const resources = ['limits.cpu', 'limits.memory', 'limits.ephemeral-storage', 'requests.memory'];
    const env = resources.map((resource, at) => ({ name: `R${at}`, valueFrom: { resourceFieldRef: { resource } } }));
    createPod(cluster, 'c', { env, command: ['echo', '$(R0) $(R1) $(R2) $(R3)'] }, never);
    run(cluster, 10);
    expect(logOf(cluster, 'c')).toBe(`6 ${3 * 1024 ** 3} ${100 * 1024 ** 3} 0\n`);
  });

  test('without limits gets the size of its node from a limits.* file', () => {
    const cluster = bootedCluster({ nodeCpus: 6 });
    const items = [{ path: 'cpu', resourceFieldRef: { containerName: 'c', resource: 'limits.cpu' } }];
    const container = { command: ['cat', '/v/cpu'], volumeMounts: [{ name: 'v', mountPath: '/v' }] };
    createPod(cluster, 'c', container, { ...never, volumes: [{ name: 'v', downwardAPI: { items } }] });
    run(cluster, 10);
    expect(logOf(cluster, 'c')).toBe('6');
  });

  test('without limits does not get the CPUs that the kubelet reserves', async () => {
    const lab = await TypedLab.start({ preset: 'kubeadm', workers: 1 });
    lab.type(
      `ssh node-1 "echo 'kubeReserved: {cpu: 1000m}' | sudo tee -a /var/lib/kubelet/config.yaml; sudo systemctl restart kubelet"`,
    );
    const env = [{ name: 'CPUS', valueFrom: { resourceFieldRef: { resource: 'limits.cpu' } } }];
    createPod(lab.cluster, 'c', { env, command: ['echo', '$(CPUS)'] }, never);
    run(lab.cluster, 30);
    expect(logOf(lab.cluster, 'c')).toBe('3\n');
  });

  test('gets the pod-level limit from a variable, unless the named container has its own', () => {
    const cluster = bootedCluster();
    const env = ['', 'c', 'free', 'zero', 'limited'].map((containerName, at) => ({
      name: `R${at}`,
      valueFrom: { resourceFieldRef: { containerName, resource: 'limits.cpu' } },
    }));
    const containers = [
      { name: 'c', image: 'busybox', env, command: ['sh', '-c', 'echo $R0 $R1 $R2 $R3 $R4 > /dev/termination-log'] },
      { name: 'free', image: 'busybox' },
      { name: 'zero', image: 'busybox', resources: { limits: { cpu: '0' } } },
      { name: 'limited', image: 'busybox', resources: { limits: { cpu: '1' } } },
    ];
    create(cluster, 'pods', {
      kind: 'Pod',
      metadata: { name: 'c' },
      spec: { ...never, resources: { limits: { cpu: '2' } }, containers },
    });
    run(cluster, 15);
    expect(statusOf(cluster, 'c')?.containerStatuses?.[0]?.state?.terminated?.message).toBe('2 2 2 2 1\n');
  });

  test('ends with StartError if its image lacks the command', () => {
    const cluster = bootedCluster();
    createPod(cluster, 'c', { args: ['notexist'] }, never);
    run(cluster, 10);
    const message =
      'failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start ' +
      'container process: error during container init: exec: "notexist": executable file not found in $PATH';
    expect(statusOf(cluster, 'c')).toMatchObject({
      phase: 'Failed',
      containerStatuses: [{ state: { terminated: { exitCode: 128, reason: 'StartError', message } } }],
    });
    expect(messagesOf(cluster, 'c')).toContain(`Failed Error: ${message}`);
  });

  test('runs its script to the end', () => {
    const cluster = bootedCluster();
    const script = 'i=0; while [ $i -lt 3 ]; do echo $i; i=$((i+1)); sleep 1; done; if true; then echo end; fi';
    createPod(cluster, 'c', { command: ['sh', '-c', script] }, never);
    run(cluster, 15);
    expect(statusOf(cluster, 'c')?.phase).toBe('Succeeded');
    expect(logOf(cluster, 'c')).toBe('0\n1\n2\nend\n');
  });

  test('that only prints the date ends', () => {
    const cluster = bootedCluster();
    createPod(cluster, 'c', { command: ['/bin/date'] }, never);
    run(cluster, 10);
    expect(statusOf(cluster, 'c')?.phase).toBe('Succeeded');
    expect(logOf(cluster, 'c')).toMatch(/^Thu Jan  1 00:\d\d:\d\d UTC 2026\n$/);
  });

  test('counts in an endless loop, which does not keep the cluster from being idle', () => {
    const cluster = bootedCluster();
    createPod(cluster, 'c', {
      args: ['/bin/sh', '-c', 'n=10; while true; do echo "tick $n at $(date +%s)"; n=$((n+5)); sleep 2; done'],
    });
    expect(cluster.runToIdle(60_000_000)).toBe(true);
    run(cluster, 10);
    expect(logOf(cluster, 'c')).toMatch(/^tick 10 at \d+\ntick 15 at \d+\ntick 20 at \d+\n/);
  });

  test('is not pulled if its image name is invalid', () => {
    const cluster = bootedCluster();
    createPod(cluster, 'c', { image: 'Nginx' });
    run(cluster, 10);
    expect(messagesOf(cluster, 'c')).toContain(
      'InspectFailed Failed to apply default image tag "Nginx": couldn\'t parse image name "Nginx": invalid reference format: repository name (library/Nginx) must be lowercase',
    );
    expect(statusOf(cluster, 'c')?.containerStatuses?.[0]?.state?.waiting?.reason).toBe('InvalidImageName');
  });

  test.each([
    ['Nginx:1.27', 'library/Nginx'],
    ['docker.io/Nginx', 'library/Nginx'],
    ['localhost:5000/Shop/api:v1', 'Shop/api'],
  ])('reports which part of its image name %s must be lowercase', (image, repository) => {
    const cluster = bootedCluster();
    createPod(cluster, 'c', { image });
    run(cluster, 10);
    const message = statusOf(cluster, 'c')?.containerStatuses?.[0]?.state?.waiting?.message;
    expect(message).toContain(`: invalid reference format: repository name (${repository}) must be lowercase`);
  });

  test('is killed if its memory limit is lower than its program needs', () => {
    const cluster = bootedCluster();
    const command = { image: 'polinux/stress', command: ['stress'], args: ['--vm', '1', '--vm-bytes', '250M'] };
    createPod(cluster, 'c', { ...command, resources: { limits: { memory: '100Mi' } } }, never);
    run(cluster, 10);
    expect(statusOf(cluster, 'c')?.containerStatuses?.[0]?.state?.terminated).toMatchObject({
      reason: 'OOMKilled',
      exitCode: 137,
    });
  });

  test('is killed if its server would fill the whole limit', () => {
    const cluster = bootedCluster();
    createPod(cluster, 'c', { image: 'nginx', resources: { limits: { memory: '4Mi' } } }, never);
    run(cluster, 10);
    expect(statusOf(cluster, 'c')?.containerStatuses?.[0]?.state?.terminated).toMatchObject({ reason: 'OOMKilled' });
  });

  test('stays within a tight limit while a command runs beside its server', async () => {
    const lab = await TypedLab.start({ workers: 1 });
    createPod(lab.cluster, 'c', { image: 'nginx', resources: { limits: { memory: '5Mi' } } });
    run(lab.cluster, 10);
    expect(lab.type('kubectl exec c -- cat /sys/fs/cgroup/memory.current')).toBe(String(5 * 2 ** 20));
  });
});

describe('an image without an image file', () => {
  test.each([
    ['http', { httpGet: { path: '/healthz', port: 'web' } }],
    ['https', { httpGet: { path: '/livez', port: 6443, scheme: 'HTTPS' } }],
    ['tcp', { tcpSocket: { port: 9000 } }],
    ['grpc', { grpc: { port: 9090 } }],
    ['exec', { exec: { command: ['/bin/health', '-addr=:5000'] } }],
  ])('passes the readiness probe of the pod: %s', (_, probe) => {
    const cluster = bootedCluster();
    const ports = [
      { name: 'web', containerPort: 8080 },
      ...[6443, 9000, 9090].map((containerPort) => ({ containerPort })),
    ];
    createPod(cluster, 'c', { image: 'example/shop:v3', ports, readinessProbe: { ...probe, periodSeconds: 1 } });
    run(cluster, 25);
    expect(statusOf(cluster, 'c')?.containerStatuses?.[0]?.ready).toBe(true);
  });
});

test('a failed probe reports the scheme, host and port that it used', () => {
  const cluster = bootedCluster();
  const probe = { periodSeconds: 2, httpGet: { scheme: 'HTTPS', port: 8443, path: '/livez' } };
  createPod(cluster, 'c', { image: 'nginx', livenessProbe: probe });
  run(cluster, 10);
  expect(messagesOf(cluster, 'c').join('\n')).toMatch(
    /Unhealthy Liveness probe failed: Get "https:\/\/([\d.]+):8443\/livez": dial tcp \1:8443: connect: connection refused/,
  );
});

describe('a pod', () => {
  test('starts when the Service exists that its init container waits for', () => {
    const cluster = bootedCluster({ addons: true });
    const script = 'until nslookup db.default.svc.cluster.local; do echo waiting; sleep 2; done';
    const wait = { name: 'wait', image: 'busybox:1.28', command: ['sh', '-c', script] };
    createPod(cluster, 'c', { image: 'nginx' }, { initContainers: [wait] });
    run(cluster, 90);
    expect(statusOf(cluster, 'c')?.initContainerStatuses?.[0]?.state?.running).toBeDefined();
    create(cluster, 'services', { kind: 'Service', metadata: { name: 'db' }, spec: { ports: [{ port: 80 }] } });
    run(cluster, 15);
    expect(statusOf(cluster, 'c')?.phase).toBe('Running');
  });

  test('that is not ready does not become ready while it is being deleted', () => {
    const cluster = bootedCluster();
    const readinessProbe = { exec: { command: ['cat', '/tmp/ready'] }, periodSeconds: 1 };
    createPod(cluster, 'c', { command: ['sleep', '3600'], readinessProbe }, { terminationGracePeriodSeconds: 10 });
    run(cluster, 10);
    const before = cluster.revision;
    cluster.apply({ type: 'api', request: { method: 'DELETE', path: `${PODS}/c`, user } });
    run(cluster, 20);
    const seen = cluster
      .changesSince(before)
      .filter(({ object, next }) => object === 'pods/default/c' && next !== undefined);
    expect(seen.length).toBeGreaterThan(1);
    expect(seen.filter(({ next }) => (next as Pod).status.containerStatuses?.[0]?.ready === true)).toEqual([]);
    expect(cluster.objectAt('pods/default/c')).toBeUndefined();
  });

  test('with restartPolicy Never still gets a new container for a new image', () => {
    const cluster = bootedCluster();
    createPod(cluster, 'c', { image: 'nginx:1.27' }, never);
    run(cluster, 10);
    const headers = { 'content-type': 'application/strategic-merge-patch+json' };
    const body = { spec: { containers: [{ name: 'c', image: 'nginx:1.28' }] } };
    cluster.apply({ type: 'api', request: { method: 'PATCH', path: `${PODS}/c`, headers, body, user } });
    run(cluster, 10);
    expect(statusOf(cluster, 'c')).toMatchObject({
      phase: 'Running',
      containerStatuses: [{ image: 'docker.io/library/nginx:1.28', restartCount: 1, ready: true }],
    });
  });

  test('with an unbound claim waits, with the message of the real scheduler', () => {
    const cluster = bootedCluster();
    const claim = { storageClassName: '', accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
    create(cluster, 'persistentvolumeclaims', {
      kind: 'PersistentVolumeClaim',
      metadata: { name: 'data' },
      spec: claim,
    });
    createPod(cluster, 'c', {}, { volumes: [{ name: 'd', persistentVolumeClaim: { claimName: 'data' } }] });
    run(cluster, 5);
    expect(messagesOf(cluster, 'c')).toEqual([
      'FailedScheduling 0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims. not found',
    ]);
  });
});
