// Runs a slice of the random runs of etcd members, and shows that their checks find damage in a whole cluster.
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { sampleSeeds } from '../../testing/slice.ts';
import { dataOf, type EtcdData } from './data.ts';
import { RaftNode } from './raft/node.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { WatchedRun } from '../../testing/soak/watched-run.ts';
import { runMembers } from '../../testing/raft/members-run.ts';
import { Tally } from '../../testing/raft/tally.ts';

describe('random runs of etcd members', () => {
  test('keep all properties in 100 seeds, which reach each fault', () => {
    const tally = new Tally();
    for (const seed of sampleSeeds('etcd', 100)) runMembers(seed, tally);
    expect(tally.faults.size).toBe(17);
    for (const feature of ['snapshots installed', 'logs repaired', 'members replaced', 'watch events']) {
      expect(tally.features.get(feature), feature).toBeGreaterThan(0);
    }
  });

  test('find that members answer reads without asking the leader', () => {
    const planted = vi.spyOn(RaftNode.prototype, 'canReadNow', 'get').mockImplementation(function (
      this: RaftNode<unknown, unknown>,
    ) {
      return this.role === 'follower';
    });
    onTestFinished(() => planted.mockRestore());
    expect(() => {
      for (let seed = 1; seed <= 100; seed++) runMembers(seed, new Tally());
    }).toThrow('linearizability');
  });

  test('a watched cluster reports a member whose store has a write that is not in the log', () => {
    const cluster = bootedCluster({ etcdMembers: 3, workers: 1 });
    const run = new WatchedRun(cluster);
    run.runUntil(cluster.nowUs + 10_000_000);
    const { state } = cluster.parts.machines.etcd.map(dataOf)[2] as EtcdData;
    state.apply({ op: 'txn', compare: [], success: [{ type: 'put', key: 'extra', value: '' }] }, cluster.nowUs, {
      span: 0,
      background: true,
    });
    expect(() => run.runUntil(cluster.nowUs + 30_000_000)).toThrow('state-machine safety');
  });
});
