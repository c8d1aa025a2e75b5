// Tests in a whole cluster that the scheduler reads its profiles from the ConfigMap kube-scheduler when it starts.
import { expect, test } from 'vitest';
import type { Pod } from '../../api/core/pod/types.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { ClusterClient } from '../../testing/fixtures/cluster-client.ts';

const PODS = '/api/v1/namespaces/default/pods';
const client = new ClusterClient(bootedCluster());

function restartScheduler(): void {
  for (const type of ['kill', 'restart'] as const) client.cluster.apply({ type, process: 'kube-scheduler' });
  client.run(5);
}

function schedule(name: string, schedulerName: string): string | undefined {
  const resources = { requests: { cpu: '1' } };
  client.post(PODS, {
    metadata: { name },
    spec: { schedulerName, containers: [{ name: 'c', image: 'nginx:1.27', resources }] },
  });
  client.run(3);
  return client.get<Pod>(`${PODS}/${name}`).spec.nodeName;
}

const configuration = (profiles: string): object => ({
  metadata: { name: 'kube-scheduler' },
  data: {
    'config.yaml': `apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\nprofiles:\n${profiles}`,
  },
});

test('a second profile fills one node before it uses the next, and an invalid file stops the scheduler', () => {
  expect(schedule('early', 'packed')).toBeUndefined();
  client.post(
    '/api/v1/namespaces/kube-system/configmaps',
    configuration(`- schedulerName: default-scheduler
- schedulerName: packed
  pluginConfig:
  - name: NodeResourcesFit
    args: { scoringStrategy: { type: MostAllocated, resources: [{ name: cpu, weight: 1 }] } }
  plugins: { score: { disabled: [{ name: NodeResourcesBalancedAllocation }] } }
`),
  );
  restartScheduler();
  const first = client.get<Pod>(`${PODS}/early`).spec.nodeName;
  expect(first).toBeDefined();
  expect([schedule('second', 'packed'), schedule('third', 'packed')]).toEqual([first, first]);
  expect(schedule('other', 'default-scheduler')).not.toBe(first);

  const map = '/api/v1/namespaces/kube-system/configmaps/kube-scheduler';
  client.patch(map, configuration('- plugins: { score: { enabled: [{ name: Foo }] } }\n'));
  restartScheduler();
  expect(schedule('stuck', 'default-scheduler')).toBeUndefined();
  expect(client.cluster.why('pods/default/stuck')?.text).toContain(
    'the scheduler cannot start: initializing profiles: creating profile for scheduler name default-scheduler: ScorePlugin "Foo" does not exist',
  );
  client.patch(map, configuration('- {}\n'));
  client.run(15);
  expect(client.get<Pod>(`${PODS}/stuck`).spec.nodeName).toBeDefined();
});
