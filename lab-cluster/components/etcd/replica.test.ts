// Tests several members over the simulated network and disks: replication, elections, crashes and damaged logs.
import { describe, expect, test } from 'vitest';
import { setDiskCondition } from '../../base/sim/disk.ts';
import type { Context } from '../../base/sim/sim.ts';
import { EtcdLab, put } from '../../testing/fixtures/etcd-lab.ts';
import type { LeaseResult, WatchFrame } from './api.ts';
import { readStore, stateOf } from './data.ts';
import { restoreMembers } from './restore.ts';
import type { StateMachine } from './state-machine.ts';

const NAMES = ['etcd-0', 'etcd-1', 'etcd-2'];
const WRITTEN = { succeeded: true };
const TIMED_OUT = 'etcdserver: request timed out';

/** The component and verb of each foreground span that follows from an input. */
function effectsOf({ kernel }: EtcdLab, input: Context): string[] {
  const members = new Set([input.span]);
  const spans = [...kernel.trace.between(0, kernel.nowUs, false)].filter(
    ({ id, cause }) => members.has(cause) && members.add(id),
  );
  return spans.map(({ component, verb }) => `${component} ${verb}`);
}

function watch(lab: EtcdLab, member: string): { readonly values: unknown[]; isOpen: boolean } {
  const seen = { values: [] as unknown[], isOpen: true };
  lab.act((ctx) =>
    lab.client.net.stream<unknown, WatchFrame>(`${member}:2379`, { op: 'watch', key: 'a', requireLeader: true }, ctx, {
      reply: () => {},
      frame: ({ events }) => seen.values.push(...events.map(({ value }) => value)),
      close: () => (seen.isOpen = false),
    }),
  );
  return seen;
}

describe('three members', () => {
  test('commit a write through a follower, and all have it before the cluster is idle', () => {
    const lab = new EtcdLab(3);
    const seen = watch(lab, 'etcd-2');
    const input = lab.act((ctx) => lab.send('etcd-1', put('a', 1), ctx, () => {}));
    expect(lab.view.members.map(({ role, revision }) => `${role} ${revision}`)).toEqual([
      'leader 2',
      'follower 2',
      'follower 2',
    ]);
    expect(lab.view.entries.at(-1)).toMatchObject({ verb: 'put', object: 'a', isCommitted: true, holders: NAMES });
    expect(effectsOf(lab, input).sort()).toEqual(['etcd-1 append', 'etcd-1 put', 'etcd-2 append']);
    expect(seen.values).toEqual([1]);
  });

  test.each(['kill', 'power', 'unplug', 'pause'] as const)(
    'elect a new leader after %s, caused by that input',
    (fault) => {
      const lab = new EtcdLab(3);
      const { kernel } = lab;
      const input = lab.act((ctx) => {
        if (fault === 'kill') kernel.kill('etcd-0', ctx);
        else if (fault === 'power') kernel.switchOff(lab.machine('etcd-0'), () => ctx);
        else if (fault === 'pause') kernel.pause('etcd-0');
        else kernel.setPlugged(lab.machine('etcd-0'), false);
      });
      lab.wait(4);
      const { leader = '' } = lab.view;
      expect(['etcd-1', 'etcd-2']).toContain(leader);
      expect(effectsOf(lab, input)).toContain(`${leader} lead`);
      expect(lab.logOf(leader)).toMatch(/lost leader[^]*elected leader/);
      expect(lab.ask('etcd-1', put('a', 1))).toMatchObject(WRITTEN);
    },
  );

  test('commit a write that arrives during an election', () => {
    const lab = new EtcdLab(3);
    lab.kernel.kill('etcd-0');
    lab.wait(0.01);
    expect(lab.ask('etcd-1', put('a', 1))).toMatchObject(WRITTEN);
  });

  test('hand over the leadership within milliseconds at SIGTERM', () => {
    const lab = new EtcdLab(3);
    lab.kernel.terminate('etcd-0');
    lab.wait(0.05);
    expect(lab.view.members.map(({ role }) => role).sort()).toEqual(['down', 'follower', 'leader']);
  });

  test('reject requests without a quorum, become idle, and have all data when a member returns', () => {
    const lab = new EtcdLab(3);
    lab.ask('etcd-0', put('a', 1));
    const seen = watch(lab, 'etcd-0');
    const input = lab.act((ctx) => ['etcd-1', 'etcd-2'].map((name) => lab.kernel.kill(name, ctx)));
    expect(effectsOf(lab, input)).toContain('etcd-0 step down');
    expect(lab.view).toMatchObject({ hasQuorum: false, leader: undefined, reachable: 1, quorum: 2 });
    expect(lab.ask('etcd-0', put('a', 2))).toBe(TIMED_OUT);
    expect(lab.get('etcd-0', 'a')).toBe(TIMED_OUT);
    expect(lab.ask('etcd-0', { ...put('a', 2), requireLeader: true })).toBe('etcdserver: no leader');
    expect(lab.get('etcd-0', 'a', { serializable: true })).toBe(1);
    expect(seen.isOpen).toBe(false);
    lab.act((ctx) => lab.kernel.restart('etcd-2', ctx));
    expect(lab.view.leader).toBeDefined();
    expect(lab.get('etcd-2', 'a')).toBe(1);
  });

  test('give no stale read and keep no write of a leader that is cut off', () => {
    const lab = new EtcdLab(3);
    lab.ask('etcd-0', put('a', 'old'));
    for (const other of ['etcd-1', 'etcd-2']) lab.kernel.setLink('etcd-0', other, false);
    expect(lab.ask('etcd-0', put('a', 'lost'))).toBe(TIMED_OUT);
    expect(lab.ask('etcd-1', put('a', 'new'))).toMatchObject(WRITTEN);
    expect(lab.get('etcd-0', 'a')).toBe(TIMED_OUT);
    expect(lab.get('etcd-0', 'a', { serializable: true })).toBe('old');
    for (const other of ['etcd-1', 'etcd-2']) lab.kernel.setLink('etcd-0', other, true);
    lab.wait(1);
    expect(
      readStore(lab.machine('etcd-0').disk)
        ?.history('a')
        .map(({ value }) => value),
    ).toEqual(['old', 'new']);
  });

  test('fail a read that waited for the old leader with "leader changed"', () => {
    const lab = new EtcdLab(3);
    lab.kernel.switchOff(lab.machine('etcd-0'));
    expect(lab.get('etcd-1', 'a')).toBe('etcdserver: leader changed');
  });

  test('send a snapshot to a follower that has missed many entries', () => {
    const lab = new EtcdLab(3);
    const seen = watch(lab, 'etcd-2');
    lab.kernel.kill('etcd-1');
    for (let value = 0; value < 600; value++) lab.ask('etcd-0', put('a', value));
    lab.act((ctx) => lab.kernel.restart('etcd-1', ctx));
    expect(lab.logOf('etcd-1')).toContain('applied snapshot');
    expect(lab.get('etcd-1', 'a', { serializable: true })).toBe(599);
    expect(seen.values).toHaveLength(600);
  });

  test('renew a lease through a follower, and let the next leader end it', () => {
    const lab = new EtcdLab(3);
    const { id } = lab.ask('etcd-1', { op: 'leaseGrant', ttlSeconds: 10 }) as LeaseResult;
    lab.ask('etcd-2', put('a', 1, id));
    lab.wait(8);
    expect(lab.ask('etcd-2', { op: 'leaseKeepAlive', id })).toEqual({ id, ttlSeconds: 10 });
    lab.wait(8);
    lab.act((ctx) => lab.kernel.kill('etcd-0', ctx));
    lab.wait(8);
    expect(lab.get('etcd-1', 'a')).toBe(1);
    lab.wait(3);
    expect(lab.get('etcd-1', 'a')).toBeUndefined();
  });

  test('start from a backup as a new cluster', () => {
    const lab = new EtcdLab(3);
    lab.ask('etcd-0', put('a', 'yesterday'));
    const backup = stateOf(lab.machines)?.copy() as StateMachine;
    const { clusterId } = lab.view;
    lab.ask('etcd-0', put('a', 'today'));
    for (const name of NAMES) lab.kernel.kill(name);
    restoreMembers(lab.machines, backup);
    lab.act((ctx) => NAMES.map((name) => lab.kernel.restart(name, ctx)));
    expect(NAMES.map((name) => lab.get(name, 'a'))).toEqual(['yesterday', 'yesterday', 'yesterday']);
    expect(lab.view.clusterId).not.toBe(clusterId);
  });
});

describe('a damaged disk', () => {
  test.each([1, 3, 5])('with torn writes loses no acknowledged write when all %i members lose power', (members) => {
    const lab = new EtcdLab(members);
    const { kernel, client, machines } = lab;
    const acknowledged: string[] = [];
    for (let round = 0; round < 25; round++) {
      kernel.input('write', '', (ctx) => {
        for (const key of Array.from({ length: 6 }, (_, at) => `${round}/${at}`))
          lab.send(
            `etcd-${client.rng.below(members)}`,
            put(key, key),
            ctx,
            (answer) => typeof answer !== 'string' && acknowledged.push(key),
          );
      });
      lab.wait(client.rng.below(4000) / 1e6);
      for (const machine of machines) setDiskCondition(machine, { tearsAtCrash: true });
      for (const machine of machines) kernel.switchOff(machine);
      lab.act(() => machines.map((machine) => kernel.switchOn(machine)));
    }
    expect(acknowledged.length).toBeGreaterThan(10);
    expect(acknowledged.map((key) => lab.get('etcd-0', key))).toEqual(acknowledged);
    expect(lab.logOf('etcd-0')).toContain('repaired WAL');
  });

  test('that is slow on a majority delays writes, and the members say so', () => {
    const lab = new EtcdLab(3);
    for (const name of ['etcd-1', 'etcd-2']) setDiskCondition(lab.machine(name), { syncDelayUs: 2_000_000 });
    const startUs = lab.kernel.nowUs;
    expect(lab.ask('etcd-0', put('a', 1))).toMatchObject(WRITTEN);
    expect(lab.kernel.nowUs - startUs).toBeGreaterThan(2_000_000);
    expect(lab.logOf('etcd-1')).toContain('slow fdatasync');
  });

  test('that is very slow lets a write to the only member time out', () => {
    const lab = new EtcdLab(1);
    setDiskCondition(lab.machine('etcd-0'), { syncDelayUs: 10_000_000 });
    expect(lab.ask('etcd-0', put('a', 1))).toBe(TIMED_OUT);
  });

  test('that is full ends the member, which returns when there is space again', () => {
    const lab = new EtcdLab(3);
    setDiskCondition(lab.machine('etcd-2'), { isFull: true });
    expect(lab.ask('etcd-0', put('a', 1))).toMatchObject(WRITTEN);
    lab.wait(12);
    expect(lab.view.members[2]).toMatchObject({
      role: 'down',
      failure: expect.stringContaining('no space left on device'),
    });
    setDiskCondition(lab.machine('etcd-2'), { isFull: false });
    lab.wait(6);
    expect(lab.get('etcd-2', 'a')).toBe(1);
  });
});
