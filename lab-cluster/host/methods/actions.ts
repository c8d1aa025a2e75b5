// Lists all that has a flow, newest first: changes, reads, packets, and what the cluster did by itself. A drill hides
// the list.
import { amount } from './checks.ts';
import { defineMethod } from './method.ts';

export const actions = defineMethod({
  name: 'actions',
  params: { limit: amount },
  run: ({ cluster }, { limit }) => (cluster.faults.hidesCauses ? [] : cluster.actions(limit)),
});
