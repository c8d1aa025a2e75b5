// Returns the numbered steps of an episode, by its root span.
import { flowOf } from '../../cluster/observe/observe-flow.ts';
import { flag, optional, whole } from './checks.ts';
import { defineMethod } from './method.ts';

export const flow = defineMethod({
  name: 'flow',
  params: { root: whole, everyMessage: optional(flag) },
  run: ({ cluster }, { root, everyMessage }) => flowOf(cluster, root, { everyMessage }),
});
