// Holds the forecasts of the faults of etcd and of a highly available control plane against what then happens.
import { describe, expect, test } from 'vitest';
import type { Pod } from '../../api/core/pod/types.ts';
import { isPodReady } from '../../api/core/pod/readiness.ts';
import { viewEtcd } from '../observe/observe-etcd.ts';
import type { SavedState } from '../saved/saved-state.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { DEPLOYMENTS, FaultLab } from '../../testing/fixtures/fault-lab.ts';
import { deploymentManifest } from '../../testing/fixtures/manifests.ts';
import type { Sign } from './fault.ts';

const write = (lab: FaultLab): number =>
  lab.send({
    method: 'POST',
    path: '/api/v1/namespaces/default/configmaps',
    body: { metadata: { generateName: 'probe-' } },
  }).code;

describe('with three members on machines of their own', () => {
  const lab = new FaultLab({ etcdMembers: 3 });
  const named = (order: string): string => {
    const { leader = '', members } = viewEtcd(lab.cluster.parts);
    return order.replace('LEADER', leader).replace('FOLLOWER', members.find(({ name }) => name !== leader)?.name ?? '');
  };

  test.each<[string, readonly Sign[], boolean]>([
    ['stop-member FOLLOWER', [], true],
    ['stop-leader', ['etcdLeaderChanged'], true],
    ['cut-link LEADER direction=out', ['etcdLeaderChanged'], true],
    ['lose-quorum', ['requestsFailed'], false],
    ['corrupt-log FOLLOWER', ['logged'], true],
    ['tear-log FOLLOWER', ['logged'], true],
    ['slow-disk LEADER', [], true],
    ['fill-disk LEADER', ['logged', 'etcdLeaderChanged'], true],
  ])('%s comes true and is repaired', (order, signs, hasQuorum) => {
    const record = lab.begin(named(order));
    expect(lab.expectForecast(record)).toEqual(signs);
    expect(lab.story(record).includes('etcd loses its quorum')).toBe(!hasQuorum);
    expect(write(lab) === 201).toBe(hasQuorum);
    lab.expectRecovery();
    lab.run(10);
  });

  test('writes wait when the majority needs a slow disk', () => {
    lab.begin('slow-disk etcd-1');
    expect(lab.expectForecast(lab.begin('slow-disk etcd-2'))).toEqual(['slower']);
    lab.expectRecovery();
    lab.run(10);
  });

  test('a restore removes newer objects, brings deleted ones back, and has a reverse', () => {
    const own = new FaultLab({ etcdMembers: 3 });
    const apps = (): readonly string[] => [
      ...new Set(
        own
          .list<Pod>('/api/v1/namespaces/default/pods')
          .flatMap((pod) => (isPodReady(pod) && pod.metadata.labels?.['app']) || []),
      ),
    ];
    own.ask({ action: 'backup', target: 'yesterday' });
    own.post(DEPLOYMENTS, deploymentManifest('today', 1));
    own.delete(`${DEPLOYMENTS}/web`);
    own.run(40);
    const record = own.begin('restore-backup yesterday');
    expect(own.expectForecast(record, 30)).toEqual(['restored']);
    expect(own.story(record)).toMatch(
      /disappear \(3\): deployments\/default\/today.*\n.*come back \(\d\): deployments\/default\/web/,
    );
    expect(apps()).toEqual(['web']);
    own.ask({ action: 'repair', fault: 'restore-backup' });
    own.run(30);
    expect(apps()).toEqual(['today']);
  });
});

describe('with three control-plane nodes', () => {
  const lab = new FaultLab({ preset: 'stacked' });

  test('a stopped member in a static pod takes its API server and the leaders there with it, and stays down until the cluster restarts', () => {
    const record = lab.begin('stop-member etcd-0');
    expect(lab.expectForecast(record, 45)).toContain('leaderChanged');
    expect(lab.cluster.parts.kernel.isRunning('etcd-0')).toBe(false);
    const resumed = bootedCluster({ preset: 'stacked', resume: lab.cluster.save() as SavedState });
    resumed.runUntil(resumed.nowUs + 5_000_000);
    expect(resumed.parts.kernel.isRunning('etcd-0')).toBe(true);
    lab.expectRecovery();
  });

  test('the certificate of a kubelet is checked behind the load balancer, too', () => {
    expect(lab.expectForecast(lab.begin('expire-certificate kubelet/node-1 for=70s'))).toEqual([
      'certificateRejected',
      'nodeNotReady',
    ]);
    lab.expectRecovery();
  });
});
