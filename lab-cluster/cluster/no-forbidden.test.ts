// Tests that each component uses its real user name, and that the real RBAC roles allow all of its requests.
import { describe, expect, test } from 'vitest';
import type { Cluster } from '../index.ts';
import { bootedCluster } from '../testing/fixtures/boot.ts';

const SECOND_US = 1_000_000;
const APPS = '/apis/apps/v1/namespaces/default/deployments';
const MERGE = { 'content-type': 'application/merge-patch+json' };

function send(cluster: Cluster, method: 'POST' | 'PATCH' | 'DELETE', path: string, body?: unknown): void {
  const headers = method === 'PATCH' ? { headers: MERGE } : {};
  cluster.apply({ type: 'api', request: { method, path, ...(body === undefined ? {} : { body }), ...headers } });
}

function deployment(name: string, pod: object): object {
  const labels = { app: name };
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name },
    spec: { replicas: 3, selector: { matchLabels: labels }, template: { metadata: { labels }, spec: pod } },
  };
}

/**
 * Creates, changes and deletes workloads, ConfigMaps and Secrets, kills and restarts processes, and deletes a
 * namespace.
 */
function busyHistory(cluster: Cluster): void {
  const wait = (seconds: number): void => cluster.runUntil(cluster.nowUs + seconds * SECOND_US);
  const core = '/api/v1/namespaces/default';
  send(cluster, 'POST', '/api/v1/namespaces', { metadata: { name: 'team' } });
  send(cluster, 'POST', `${core}/configmaps`, { metadata: { name: 'settings' }, data: { colour: 'blue' } });
  send(cluster, 'POST', `${core}/secrets`, { metadata: { name: 'password' }, stringData: { word: 'x' } });
  send(cluster, 'POST', `${core}/serviceaccounts`, { metadata: { name: 'robot' } });
  wait(1);
  const annotations = { 'kubernetes.io/service-account.name': 'robot' };
  send(cluster, 'POST', `${core}/secrets`, {
    metadata: { name: 'robot', annotations },
    type: 'kubernetes.io/service-account-token',
  });
  const ports = [{ port: 80 }];
  send(cluster, 'POST', `${core}/services`, {
    metadata: { name: 'web' },
    spec: { type: 'LoadBalancer', selector: { app: 'web' }, ports },
  });
  wait(2);
  const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  send(cluster, 'POST', `${core}/persistentvolumeclaims`, { metadata: { name: 'disk' }, spec: claim });
  const env = [{ name: 'WORD', valueFrom: { secretKeyRef: { name: 'password', key: 'word' } } }];
  const disk = [{ name: 'disk', persistentVolumeClaim: { claimName: 'disk' } }];
  send(cluster, 'POST', `${core}/pods`, {
    metadata: { name: 'writer' },
    spec: { containers: [{ name: 'c', image: 'nginx' }], volumes: disk },
  });
  const volumes = [{ name: 'settings', configMap: { name: 'settings' } }];
  const containers = [
    { name: 'c', image: 'nginx:1.27', env, volumeMounts: [{ name: 'settings', mountPath: '/settings' }] },
  ];
  send(cluster, 'POST', APPS, deployment('web', { serviceAccountName: 'robot', containers, volumes }));
  send(cluster, 'POST', APPS, deployment('broken', { containers: [{ name: 'c', image: 'nosuch' }] }));
  send(
    cluster,
    'POST',
    APPS.replace('default', 'team'),
    deployment('inner', { containers: [{ name: 'c', image: 'nginx:1.27' }] }),
  );
  wait(20);
  send(cluster, 'PATCH', `${APPS}/web`, { spec: { template: { metadata: { labels: { app: 'web', version: '2' } } } } });
  send(cluster, 'PATCH', `${core}/persistentvolumeclaims/disk`, {
    spec: { resources: { requests: { storage: '2Gi' } } },
  });
  wait(15);
  for (const process of [
    'kube-apiserver',
    'kube-controller-manager',
    'kube-scheduler',
    'kubelet/node-2',
    'cloud-controller-manager',
  ]) {
    cluster.apply({ type: 'kill', process });
    wait(2);
    cluster.apply({ type: 'restart', process });
    wait(5);
  }
  cluster.apply({ type: 'kill', process: 'kubelet/node-1' });
  wait(400);
  cluster.apply({ type: 'restart', process: 'kubelet/node-1' });
  send(cluster, 'DELETE', '/api/v1/namespaces/team');
  send(cluster, 'DELETE', `${core}/services/web`);
  send(cluster, 'DELETE', `${core}/serviceaccounts/robot`);
  send(cluster, 'DELETE', `${APPS}/broken`);
  send(cluster, 'DELETE', `${core}/pods/writer`);
  send(cluster, 'DELETE', `${core}/persistentvolumeclaims/disk`);
  wait(40);
}

describe('a busy history', () => {
  const cluster = bootedCluster({ workers: 3, addons: true });
  const seen = { allowed: 0, users: new Set<string>(), forbidden: [] as string[] };
  cluster.onAudit((event) => {
    const name = event.user['username'] ?? '';
    seen.users.add(name);
    // Count only authorisation failures. Admission also rejects requests, for example in a namespace that is being
    // deleted.
    const decision = event.annotations?.['authorization.k8s.io/decision'];
    if (decision === 'forbid') seen.forbidden.push(`${name}: ${event.responseStatus?.message}`);
    if (decision === 'allow') seen.allowed++;
  });
  busyHistory(cluster);

  test('has no request that authorisation rejects', () => {
    expect(seen.allowed).toBeGreaterThan(500);
    expect(seen.forbidden).toEqual([]);
  });

  test('has requests from each component under its own user name', () => {
    const expected = [
      'deployment-controller',
      'replicaset-controller',
      'node-controller',
      'namespace-controller',
      'service-controller',
      'csi-disk-controller',
    ];
    for (const name of expected) expect(seen.users).toContain(`system:serviceaccount:kube-system:${name}`);
    for (const name of [
      'system:kube-scheduler',
      'system:kube-proxy',
      'system:node:node-1',
      'kubernetes-admin',
      'system:kube-controller-manager',
    ])
      expect(seen.users).toContain(name);
  });

  test('creates a token Secret for a service account, and deletes it with the account', () => {
    expect(cluster.objectAt('secrets/default/robot', cluster.nowUs - 60 * SECOND_US)).toMatchObject({
      data: { namespace: 'ZGVmYXVsdA==' },
    });
    expect(cluster.objectAt('secrets/default/robot')).toBeUndefined();
  });
});
