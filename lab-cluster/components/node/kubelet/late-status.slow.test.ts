// Tests the status of a pod after etcd has committed a patch that had timed out.
import { expect, test } from 'vitest';
import { podCondition } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Input } from '../../../index.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';

test.each([1, 2, 3, 4])(
  'a pod whose container restarted without a quorum is ready when the quorum is back (seed %i)',
  (seed) => {
    const cluster = bootedCluster({ seed, workers: 1, etcdMembers: 3, addons: true });
    const after = (ms: number, ...inputs: readonly Input[]): void => {
      cluster.runUntil(cluster.nowUs + ms * 1000);
      for (const input of inputs) cluster.apply(input);
    };
    const members = (change: 'switchOff' | 'switchOn'): Input[] =>
      ['etcd-1', 'etcd-2'].map((machine) => ({ type: 'machine', machine, change }));
    after(60_000, ...members('switchOff'));
    after(400, { type: 'kill', process: 'kube-proxy/node-1' });
    after(4000, { type: 'restart', process: 'kube-proxy/node-1' });
    after(57_000, ...members('switchOn'));
    after(120_000);
    const proxy = cluster.parts.store
      .listAt<Pod>('pods')
      .find(({ metadata }) => metadata.name.startsWith('kube-proxy'));
    expect([proxy?.status.containerStatuses?.[0]?.restartCount, proxy && podCondition(proxy, 'Ready')?.status]).toEqual(
      [1, 'True'],
    );
  },
);
