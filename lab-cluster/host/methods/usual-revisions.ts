// Finds the last commit and the main branch of the Git repository around a path.
import { text } from './checks.ts';
import { defineMethod } from './method.ts';

export const usualRevisions = defineMethod({
  name: 'usualRevisions',
  params: { near: text },
  run: async (lab, { near }) => (await lab.extras.git?.())?.usualRevisions(near) ?? {},
});
