// Keeps the clusters of this worker in a folder. If the folder has a saved cluster, the next start continues it.
import type { KeepRequest } from '../keeper.ts';
import { type ChecksOf, flag, optional, text } from './checks.ts';
import { defineMethod } from './method.ts';

export const keep = defineMethod({
  name: 'keep',
  params: { dir: text, holder: text, afresh: optional(flag) } satisfies ChecksOf<KeepRequest>,
  run: (lab, request) => lab.keeper.open(request),
});
