// Returns an episode by its root span: an input with the steps that it caused, or any other step with its causes and
// effects.
import { amount, optional, whole } from './checks.ts';
import { defineMethod } from './method.ts';

export const episode = defineMethod({
  name: 'episode',
  params: { root: whole, limit: optional(amount) },
  run: ({ cluster }, { root, limit = 2000 }) => cluster.episode(root, limit),
});
