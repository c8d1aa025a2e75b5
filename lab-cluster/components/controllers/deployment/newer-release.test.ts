// Tests that a newer controller manager, which hashes pod templates differently, starts no rollout.
import { expect, test } from 'vitest';
import { setInstalledRelease } from '../../../api/shared/releases/process-release.ts';
import { NEWEST_RELEASE } from '../../../api/shared/releases/release.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';
import { ClusterClient } from '../../../testing/fixtures/cluster-client.ts';

const APPS = '/apis/apps/v1/namespaces/default';
const PLURALS = ['deployments', 'daemonsets', 'statefulsets'];

test('workloads keep their pods, and only a new ReplicaSet gets another hash', () => {
  const cluster = bootedCluster({ workers: 1 });
  const client = new ClusterClient(cluster);
  const create = (plural: string): void => {
    const template = { metadata: { labels: { plural } }, spec: { containers: [{ name: 'a', image: 'nginx:1.27' }] } };
    client.post(`${APPS}/${plural}`, {
      metadata: { name: 'a' },
      spec: { selector: { matchLabels: { plural } }, template },
    });
  };
  const pods = () => client.list('/api/v1/namespaces/default/pods').map(({ metadata }) => metadata.uid);
  const sets = () => client.list(`${APPS}/replicasets`).map(({ metadata }) => metadata.name);
  PLURALS.forEach(create);
  client.run(20);
  const before = { pods: pods(), sets: sets() };
  expect(before.pods).toHaveLength(3);

  setInstalledRelease(cluster.parts.kernel, NEWEST_RELEASE);
  for (const process of ['kube-apiserver', 'kube-controller-manager']) {
    cluster.apply({ type: 'kill', process });
    cluster.apply({ type: 'restart', process });
  }
  client.run(90);
  expect({ pods: pods(), sets: sets() }).toEqual(before);

  client.delete(`${APPS}/deployments/a`);
  client.run(5);
  create('deployments');
  client.run(5);
  expect(sets().map((name) => before.sets.includes(name))).toEqual([false]);
});
