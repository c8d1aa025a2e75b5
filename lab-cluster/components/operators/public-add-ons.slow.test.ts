// Tests in one whole cluster what public add-ons need, with small manifests in their style.
import { beforeAll, expect, test } from 'vitest';
import type { APIService } from '../../api/apiregistration/api-service/kind.ts';
import type { DaemonSet } from '../../api/apps/daemon-set/types.ts';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { ClusterClient } from '../../testing/fixtures/cluster-client.ts';
import { workloadManifest } from '../../testing/fixtures/manifests.ts';
import { conditionOf, defineCustomKind, startOperatorPod } from '../../testing/fixtures/operator-lab.ts';

const CORE = '/api/v1/namespaces/default';

let client: ClusterClient;
let runner: ScriptRunner;
beforeAll(() => {
  client = new ClusterClient(bootedCluster({ workers: 1, addons: true }));
  runner = new ScriptRunner(client.cluster);
});

const kubectl = (words: string): string => runner.run(`kubectl ${words}`).output;

test('a network agent that mounts folders of the kernel becomes ready', () => {
  const volumes = [{ name: 'bpf', hostPath: { path: '/sys/fs/bpf', type: 'Directory' } }];
  const agent = {
    name: 'agent',
    image: 'quay.io/calico/node:v3.31.0',
    volumeMounts: [{ name: 'bpf', mountPath: '/sys/fs/bpf' }],
    readinessProbe: { exec: { command: ['/bin/calico-node', '-felix-ready'] } },
  };
  const path = '/apis/apps/v1/namespaces/default/daemonsets';
  client.post(path, workloadManifest('DaemonSet', 'agent', {}, { hostNetwork: true, volumes, containers: [agent] }));
  client.run(30);
  expect(client.get<DaemonSet>(`${path}/agent`).status.numberReady).toBe(1);
});

test('an APIService behind an unknown image says that it is not simulated, and so do its clients', () => {
  const containers = [{ name: 'c', image: 'ghcr.io/acme/metrics-adapter:1.0', ports: [{ containerPort: 6443 }] }];
  client.post(`${CORE}/pods`, { metadata: { name: 'adapter', labels: { app: 'adapter' } }, spec: { containers } });
  client.post(`${CORE}/services`, {
    metadata: { name: 'adapter' },
    spec: { selector: { app: 'adapter' }, ports: [{ port: 443, targetPort: 6443 }] },
  });
  client.run(30);
  const path = '/apis/apiregistration.k8s.io/v1/apiservices/v1beta1.metrics.k8s.io';
  client.patch(path, { spec: { service: { namespace: 'default', name: 'adapter' } } }, 'merge');
  client.run(5);
  const message =
    'kubelab does not simulate the API server behind service/adapter in "default", so metrics.k8s.io/v1beta1 has no resources here';
  expect(client.get<APIService>(path).status.conditions?.[0]).toMatchObject({ status: 'True', message });
  expect(kubectl('top nodes')).toBe(`Error from server: ${message}\n`);
  expect(JSON.parse(kubectl('get --raw /apis/metrics.k8s.io/v1beta1'))).toMatchObject({
    kind: 'APIResourceList',
    resources: [],
  });

  client.patch(path, { spec: { service: { namespace: 'kube-system', name: 'metrics-server' } } }, 'merge');
  client.run(30);
  expect(kubectl('top nodes')).toContain('node-1');
});

test('an instance of CloudNativePG has the role postgres beside the owner of the database', () => {
  defineCustomKind(client, 'clusters.postgresql.cnpg.io', 'Cluster');
  startOperatorPod(client, 'cnpg', { image: 'ghcr.io/cloudnative-pg/cloudnative-pg:1.27.0' });
  client.run(10);
  const path = '/apis/postgresql.cnpg.io/v1/namespaces/default/clusters';
  client.post(path, {
    apiVersion: 'postgresql.cnpg.io/v1',
    kind: 'Cluster',
    metadata: { name: 'shop' },
    spec: { instances: 1 },
  });
  client.runUntil(() => conditionOf(client, `${path}/shop`, 'Ready')?.status === 'True');
  const users = ['-U postgres', '', '-U app'].map((flags) =>
    kubectl(`exec shop-1 -- psql ${flags} -tAc "select current_user"`),
  );
  expect(users).toEqual(['postgres\n', 'postgres\n', 'app\n']);
});
