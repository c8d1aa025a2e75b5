// Stops one member of etcd.
import { defineFault } from '../fault.ts';
import { memberNames, stopPlan } from '../members.ts';

export const stopMember = defineFault({
  name: 'stop-member',
  title: 'Stop a member of etcd',
  summary: 'Stops a member of etcd, so that it stays down, also if it runs in a static pod.',
  target: 'member',
  targets: memberNames,
  plan: (world, name) => stopPlan(world, [name]),
});
