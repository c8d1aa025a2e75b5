// Stops as few members of etcd as it takes to leave a minority.
import { viewEtcd } from '../../observe/observe-etcd.ts';
import { defineFault } from '../fault.ts';
import { Reach } from '../forecast/reach.ts';
import { stopPlan } from '../members.ts';

export const loseQuorum = defineFault({
  name: 'lose-quorum',
  title: 'Break etcd quorum',
  summary: 'Stops etcd members until only a minority is running.',
  target: 'etcd',
  targets: () => ['etcd'],
  plan(world, _target, _values, members) {
    if (members !== undefined) return stopPlan(world, members);
    const { leader, quorum } = viewEtcd(world);
    const running = new Reach(world).quorum;
    if (running.length === 0) return 'etcd has already lost its quorum';
    // The leader stays if it can, so that the user sees it step down.
    const leaderFirst = running.toSorted((a, b) => Number(b === leader) - Number(a === leader));
    return stopPlan(world, leaderFirst.slice(quorum - 1).sort());
  },
});
