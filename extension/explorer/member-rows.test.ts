// Tests the rows of the members of etcd in the tree.
import { expect, it } from 'vitest';
import type { ComponentRow, EtcdMemberRow } from '../../lab-cluster/index.ts';
import { withMembers } from './member-rows.ts';
import { componentRow, controlPlaneRow } from './tree-rows.ts';

const running = (name: string): ComponentRow => ({
  name,
  host: name,
  up: true,
  restarts: 0,
  watches: [],
  controllers: [],
});
const member = (name: string, role: EtcdMemberRow['role']): EtcdMemberRow => ({
  name,
  host: name,
  role,
  term: 3,
  index: 9,
  log: [],
});

it('names the role of each member and a lost quorum, and keeps the row of a member without a process', () => {
  const rows = withMembers({
    components: [running('etcd-0'), running('etcd-2')],
    etcd: [
      { ...member('etcd-0', 'leader'), absence: 'cut off' },
      member('etcd-1', 'down'),
      member('etcd-2', 'follower'),
    ],
    etcdStatus: { voters: 3, quorum: 2, available: 1, alarms: [] },
  });
  expect(
    rows.map(componentRow).map(({ label, description, health }) => `${label}: ${description} (${health})`),
  ).toEqual(['etcd-0: leader, term 3, cut off (bad)', 'etcd-1: down (bad)', 'etcd-2: follower, term 3 (ok)']);
  expect(controlPlaneRow(rows).description).toBe('no quorum, 1 component down');
});
