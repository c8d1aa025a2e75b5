// Stops one member of etcd.
import { defineFault } from '../fault.ts';
import { memberNames, stopPlan } from '../members.ts';

export const stopMember = defineFault({
  name: 'stop-member',
  title: 'Stop an etcd member',
  summary: 'Stops an etcd member and keeps it down, even if it runs in a static pod.',
  target: 'member',
  targets: memberNames,
  plan: (world, name) => stopPlan(world, [name]),
});
