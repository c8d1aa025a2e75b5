// Tests how kubectl waits for deleted objects whose names come back at once.
import { expect, test } from 'vitest';
import { ScriptRunner } from '../../../features/computer/script-runner.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';
import { ClusterClient } from '../../../testing/fixtures/cluster-client.ts';
import { workloadManifest } from '../../../testing/fixtures/manifests.ts';

// A stock kubectl up to 1.35 can wait for the deletion of the replacement, because it does not compare the uid in its
// list.
test('delete returns when a StatefulSet has replaced the pods that it waits for', () => {
  const client = new ClusterClient(bootedCluster({ workers: 1 }));
  const uids = (): readonly string[] =>
    client.list('/api/v1/namespaces/default/pods').map(({ metadata }) => metadata.uid);
  client.post(
    '/apis/apps/v1/namespaces/default/statefulsets',
    workloadManifest('StatefulSet', 'web', { replicas: 3, podManagementPolicy: 'Parallel' }),
  );
  client.run(15);
  const before = uids();
  const { output } = new ScriptRunner(client.cluster).run('kubectl delete pods --all --timeout=20s');
  expect(output).toBe([0, 1, 2].map((ordinal) => `pod "web-${ordinal}" deleted from default namespace\n`).join(''));
  client.run(5);
  expect(uids().map((uid) => before.includes(uid))).toEqual([false, false, false]);
});
