// Lists all that has a flow, newest first: changes, reads, packets, and what the cluster did by itself.
import { amount } from './checks.ts';
import { defineMethod } from './method.ts';

export const actions = defineMethod({
  name: 'actions',
  params: { limit: amount },
  run: ({ cluster }, { limit }) => cluster.actions(limit),
});
