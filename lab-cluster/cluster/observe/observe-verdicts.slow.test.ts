// Tests the rows that all screens show, while a cluster does its ordinary work and when a node fails.
import { expect, test } from 'vitest';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { ClusterClient } from '../../testing/fixtures/cluster-client.ts';
import { deploymentManifest, serviceManifest } from '../../testing/fixtures/manifests.ts';

const DEPLOYMENTS = '/apis/apps/v1/namespaces/default/deployments';
const SERVICES = '/api/v1/namespaces/default/services';

test('ordinary work is never a problem, and a lost node is the one problem of all that ran on it', () => {
  const lab = new ClusterClient(bootedCluster({ workers: 1 }));
  const counted = (): readonly string[] =>
    lab.cluster
      .verdicts()
      .problems.flatMap(({ title, state, isNew, follows }) => (isNew || follows ? [] : [`${title} ${state}`]));
  const seenWithin = (seconds: number): readonly string[] =>
    Array.from({ length: seconds * 2 }).flatMap(() => {
      lab.run(0.5);
      return counted();
    });
  const template = {
    spec: { restartPolicy: 'Never', containers: [{ name: 'main', image: 'busybox', command: ['sleep', '2'] }] },
  };
  lab.post('/apis/batch/v1/namespaces/default/jobs', {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name: 'once' },
    spec: { template },
  });
  lab.post('/api/v1/namespaces', { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'old' } });
  lab.post(SERVICES, serviceManifest('web'));
  lab.post(DEPLOYMENTS, deploymentManifest('web', 1));
  expect(seenWithin(7)).toEqual([]);

  lab.run(60);
  lab.patch(`${DEPLOYMENTS}/web`, { spec: { replicas: 2, template: { metadata: { annotations: { version: '2' } } } } });
  lab.patch(`${SERVICES}/web`, { spec: { type: 'LoadBalancer' } });
  lab.delete('/api/v1/namespaces/old');
  expect(seenWithin(6)).toEqual([]);
  lab.patch('/api/v1/nodes/node-1', { spec: { unschedulable: true } });
  expect(seenWithin(3)).toEqual([]);

  lab.cluster.apply({ type: 'kill', process: 'kubelet/node-1' });
  lab.run(70);
  expect(counted()).toEqual(['Node node-1 is NotReady']);
});
