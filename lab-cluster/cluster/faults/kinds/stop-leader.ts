// Stops the member that leads etcd now.
import { viewEtcd } from '../../observe/observe-etcd.ts';
import { defineFault } from '../fault.ts';
import { stopPlan } from '../members.ts';

export const stopLeader = defineFault({
  name: 'stop-leader',
  title: 'Stop the etcd leader',
  summary: 'Stops the etcd member that is currently the leader.',
  target: 'etcd',
  targets: () => ['etcd'],
  plan(world, _target, _values, members) {
    if (members !== undefined) return stopPlan(world, members);
    const { leader } = viewEtcd(world);
    return leader === undefined ? 'etcd has no leader now' : stopPlan(world, [leader]);
  },
});
