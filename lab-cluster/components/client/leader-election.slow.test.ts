// Tests in a whole cluster how a second controller manager and scheduler take over.
import { expect, test } from 'vitest';
import type { Lease } from '../../api/coordination/lease/kind.ts';
import type { Deployment } from '../../api/apps/deployment/types.ts';
import type { Cluster } from '../../index.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { deploymentManifest } from '../../testing/fixtures/manifests.ts';

const SECOND = 1_000_000;
const DEPLOYMENTS = '/apis/apps/v1/namespaces/default/deployments';

function leaseOf(cluster: Cluster, component: string): Lease['spec'] {
  return (cluster.objectAt(`leases/kube-system/${component}`) as Lease).spec;
}

function leaderOf(cluster: Cluster, component: string): string {
  return leaseOf(cluster, component).holderIdentity?.split('_')[0] ?? '';
}

function secondsUntil(cluster: Cluster, isTrue: () => boolean): number {
  const startUs = cluster.nowUs;
  while (!isTrue() && cluster.nowUs < startUs + 60 * SECOND) cluster.runUntil(cluster.nowUs + SECOND / 10);
  return (cluster.nowUs - startUs) / SECOND;
}

function create(cluster: Cluster, name: string): void {
  cluster.apply({ type: 'api', request: { method: 'POST', path: DEPLOYMENTS, body: deploymentManifest(name, 1) } });
}

function isAvailable(cluster: Cluster, name: string): boolean {
  return (cluster.objectAt(`deployments/default/${name}`) as Deployment | undefined)?.status.availableReplicas === 1;
}

test('the instance that stands by leads 15 s after a kill, or 3 s after the leader gave its Lease back', () => {
  const cluster = bootedCluster({ standby: true });
  cluster.runUntil(cluster.nowUs + 20 * SECOND);
  expect(leaderOf(cluster, 'kube-controller-manager')).toBe('control-plane');
  cluster.apply({ type: 'kill', process: 'kube-controller-manager' });
  create(cluster, 'web');
  const afterKill = secondsUntil(cluster, () => leaderOf(cluster, 'kube-controller-manager') === 'control-plane-2');
  expect(afterKill).toBeGreaterThan(12);
  expect(afterKill).toBeLessThan(21);
  expect(secondsUntil(cluster, () => isAvailable(cluster, 'web'))).toBeLessThan(15);
  expect(leaseOf(cluster, 'kube-controller-manager').leaseTransitions).toBe(1);

  cluster.apply({ type: 'kill', process: 'kube-scheduler', signal: 'SIGTERM' });
  cluster.runUntil(cluster.nowUs + SECOND / 10);
  expect(leaseOf(cluster, 'kube-scheduler')).toMatchObject({ holderIdentity: '', leaseDurationSeconds: 1 });
  expect(secondsUntil(cluster, () => leaderOf(cluster, 'kube-scheduler') === 'control-plane-2')).toBeLessThan(5);
  create(cluster, 'other');
  expect(secondsUntil(cluster, () => isAvailable(cluster, 'other'))).toBeLessThan(15);

  // A leader that cannot reach the API server loses its Lease, and stands by when it can reach the server again.
  cluster.apply({ type: 'restart', process: 'kube-controller-manager' });
  cluster.runUntil(cluster.nowUs + 5 * SECOND);
  expect(leaderOf(cluster, 'kube-controller-manager')).toBe('control-plane-2');
  const { kernel } = cluster.parts;
  kernel.setLink('control-plane', 'control-plane-2', false);
  expect(secondsUntil(cluster, () => leaderOf(cluster, 'kube-controller-manager') === 'control-plane')).toBeLessThan(
    21,
  );
  kernel.setLink('control-plane', 'control-plane-2', true);
  const standby = () => kernel.processes().find(({ name }) => name === 'kube-controller-manager/control-plane-2');
  expect(secondsUntil(cluster, () => standby()?.restarts === 1)).toBeLessThan(35);
  cluster.runUntil(cluster.nowUs + 30 * SECOND);
  expect(leaderOf(cluster, 'kube-controller-manager')).toBe('control-plane');
});

test('with the preset kubeadm, another scheduler gets the Lease after the first one is killed', () => {
  const cluster = bootedCluster({ standby: true, preset: 'kubeadm' });
  cluster.runUntil(cluster.nowUs + 20 * SECOND);
  const holders = new Set([leaseOf(cluster, 'kube-scheduler').holderIdentity]);
  cluster.apply({ type: 'kill', process: 'kube-scheduler' });
  create(cluster, 'web');
  expect(secondsUntil(cluster, () => isAvailable(cluster, 'web'))).toBeLessThan(40);
  expect(holders.add(leaseOf(cluster, 'kube-scheduler').holderIdentity).size).toBe(2);
});
