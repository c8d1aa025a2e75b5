// Tests changes of the members of a running etcd: learners, removal, the replacement of a damaged member, and a new
// leader on request.
import { describe, expect, test } from 'vitest';
import { setDiskCondition } from '../../base/sim/disk.ts';
import { EtcdLab, put } from '../../testing/fixtures/etcd-lab.ts';
import type { EtcdRequest } from './api.ts';
import type { MembersResult } from './cluster-api.ts';
import { wipeMember } from './restore.ts';

const add = (name: string, options = { isLearner: false }): EtcdRequest => ({
  op: 'memberAdd',
  peerUrls: [`https://${name}:2380`],
  ...options,
});
const LEARNER = { isLearner: true };

function names(lab: EtcdLab, member: string): readonly string[] {
  return (lab.ask(member, { op: 'memberList' }) as MembersResult).members.map(({ name }) => name);
}

describe('the members of etcd', () => {
  test('grow from one to two through a learner, which may vote only when it has caught up', () => {
    const lab = new EtcdLab(1);
    lab.ask('etcd-0', put('a', 1));
    const id = (lab.ask('etcd-0', add('etcd-1', LEARNER)) as MembersResult).added?.id ?? '';
    expect(names(lab, 'etcd-0')).toEqual(['etcd-0', '']);
    expect(lab.ask('etcd-0', add('etcd-2', LEARNER))).toBe('etcdserver: too many learner members in cluster');
    expect(lab.ask('etcd-0', { op: 'memberPromote', id })).toMatch(/in sync with leader/);
    lab.act(() => lab.start('etcd-1'));
    expect(lab.view.members[1]).toMatchObject({ name: 'etcd-1', role: 'learner', revision: 2 });
    expect(lab.get('etcd-1', 'a')).toBe('etcdserver: rpc not supported for learner');
    expect(lab.get('etcd-1', 'a', { serializable: true })).toBe(1);
    lab.ask('etcd-0', { op: 'memberPromote', id });
    expect(names(lab, 'etcd-1')).toEqual(['etcd-0', 'etcd-1']);
    expect(lab.view).toMatchObject({ voters: 2, quorum: 2 });
  });

  test('reject changes that are invalid or would cost the quorum', () => {
    const lab = new EtcdLab(3);
    expect(lab.ask('etcd-1', add('etcd-2'))).toBe('etcdserver: Peer URLs already exists');
    expect(lab.ask('etcd-1', { op: 'memberAdd', peerUrls: ['etcd-3'] })).toBe(
      'etcdserver: given member URLs are invalid',
    );
    expect(lab.ask('etcd-1', { op: 'memberRemove', id: 'abc' })).toBe('etcdserver: member not found');
    expect(lab.ask('etcd-1', { op: 'memberPromote', id: lab.idOf('etcd-2') })).toBe(
      'etcdserver: can only promote a learner member',
    );
    lab.act((ctx) => lab.kernel.kill('etcd-2', ctx));
    expect(lab.ask('etcd-1', add('etcd-3'))).toBe('etcdserver: unhealthy cluster');
    expect(lab.ask('etcd-1', { op: 'memberRemove', id: lab.idOf('etcd-1') })).toBe('etcdserver: unhealthy cluster');
    const alone = new EtcdLab(1);
    expect(alone.ask('etcd-0', { op: 'memberRemove', id: alone.idOf('etcd-0') })).toMatch(/not enough started members/);
  });

  test('go on when the leader removes itself, and the removed member does not start again', () => {
    const lab = new EtcdLab(3);
    expect(lab.ask('etcd-1', { op: 'memberRemove', id: lab.idOf('etcd-0') })).toMatchObject({ members: { length: 2 } });
    expect(lab.ask('etcd-2', put('a', 1))).toMatchObject({ succeeded: true });
    lab.act((ctx) => lab.kernel.restart('etcd-0', ctx));
    expect(lab.kernel.isRunning('etcd-0')).toBe(false);
    expect(lab.logOf('etcd-0')).toContain('permanently removed');
  });

  test('keep a removed leader running until the last voter knows of the removal', () => {
    const lab = new EtcdLab(2);
    const { kernel } = lab;
    const id = lab.idOf('etcd-0');
    kernel.input('remove', '', (ctx) => lab.send('etcd-0', { op: 'memberRemove', id }, ctx, () => {}));
    while (lab.view.voters === 2) kernel.step();
    kernel.kill('etcd-1');
    lab.wait(10);
    lab.act((ctx) => kernel.kill('etcd-0', ctx) && kernel.restart('etcd-0', ctx) && kernel.restart('etcd-1', ctx));
    lab.wait(10);
    expect(lab.ask('etcd-1', put('a', 1))).toMatchObject({ succeeded: true });
    expect(kernel.isRunning('etcd-0')).toBe(false);
  });

  test('tell a member that was removed while it was down', () => {
    const lab = new EtcdLab(3);
    lab.act((ctx) => lab.kernel.kill('etcd-2', ctx));
    lab.ask('etcd-0', { op: 'memberRemove', id: lab.idOf('etcd-2') });
    lab.act((ctx) => lab.kernel.restart('etcd-2', ctx));
    expect(lab.kernel.isRunning('etcd-2')).toBe(false);
  });

  test('replace a member whose log is corrupt, but only under a new ID', () => {
    const lab = new EtcdLab(3);
    const failure = (): string | undefined => lab.view.members[2]?.failure;
    for (const value of [1, 2, 3]) lab.ask('etcd-0', put('a', value));
    setDiskCondition(lab.machine('etcd-2'), { isCorrupt: true });
    lab.act((ctx) => lab.kernel.kill('etcd-2', ctx) && lab.kernel.restart('etcd-2', ctx));
    expect(failure()).toContain('walpb: crc mismatch');
    wipeMember(lab.machine('etcd-2'));
    lab.wait(6);
    expect(failure()).toContain('has already been bootstrapped');
    lab.ask('etcd-0', { op: 'memberRemove', id: lab.idOf('etcd-2') });
    lab.ask('etcd-0', add('etcd-2'));
    lab.wait(6);
    expect(lab.get('etcd-2', 'a')).toBe(3);
    expect(names(lab, 'etcd-2')).toEqual(['etcd-0', 'etcd-1', 'etcd-2']);
  });

  test('replace the data of a failed member on a machine without a shell, once it is added again', () => {
    const lab = new EtcdLab(3);
    lab.ask('etcd-0', put('a', 1));
    setDiskCondition(lab.machine('etcd-2'), { isCorrupt: true });
    lab.act((ctx) => lab.kernel.kill('etcd-2', ctx) && lab.kernel.restart('etcd-2', ctx));
    lab.wait(12);
    expect(lab.view.members[2]?.failure).toContain('walpb: crc mismatch');
    lab.ask('etcd-0', { op: 'memberRemove', id: lab.idOf('etcd-2') });
    lab.ask('etcd-0', add('etcd-2'));
    lab.wait(6);
    expect(lab.get('etcd-2', 'a')).toBe(1);
  });

  test('move the leadership when the leader is asked', () => {
    const lab = new EtcdLab(5);
    const id = lab.idOf('etcd-3');
    expect(lab.ask('etcd-1', { op: 'moveLeader', id })).toBe('etcdserver: not leader');
    expect(lab.ask('etcd-0', { op: 'moveLeader', id })).toMatchObject({ members: { length: 5 } });
    expect(lab.ask('etcd-1', { op: 'status' })).toMatchObject({ leader: id, term: 3 });
    lab.act((ctx) => lab.kernel.kill('etcd-4', ctx));
    expect(lab.ask('etcd-3', { op: 'moveLeader', id: lab.idOf('etcd-4') })).toMatch(/leader transfer took too long/);
  });
});
