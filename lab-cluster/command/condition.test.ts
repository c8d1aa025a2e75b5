// Tests conditions of `--until` with workloads.
import { expect, test } from 'vitest';
import type { Cluster } from '../index.ts';
import { bootedCluster } from '../testing/fixtures/boot.ts';
import { ClusterClient } from '../testing/fixtures/cluster-client.ts';
import { workloadManifest } from '../testing/fixtures/manifests.ts';
import { parseCondition } from './condition.ts';

function isMet(cluster: Cluster, condition: string): boolean {
  const until = parseCondition(condition);
  if (typeof until === 'string') throw new Error(until);
  return until.isMet(cluster);
}

test('a DaemonSet or StatefulSet is ready when all its pods are', () => {
  const client = new ClusterClient(bootedCluster());
  const { cluster } = client;
  client.post('/apis/apps/v1/namespaces/default/daemonsets', workloadManifest('DaemonSet', 'agent'));
  client.post('/apis/apps/v1/namespaces/default/statefulsets', workloadManifest('StatefulSet', 'db', { replicas: 2 }));
  expect(isMet(cluster, 'ds/agent:ready')).toBe(false);
  expect(isMet(cluster, 'sts/db:ready')).toBe(false);
  client.runUntil(() => isMet(cluster, 'ds/agent:ready') && isMet(cluster, 'sts/db:ready'));
  expect(client.list('/api/v1/namespaces/default/pods')).toHaveLength(5);
});
