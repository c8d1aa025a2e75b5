// Keeps the clusters of this worker in a folder. If the folder has a saved cluster, the next start continues it.
import { Keeper } from '../keeper.ts';
import type { KeepRequest } from '../saved-folder-types.ts';
import { type ChecksOf, flag, optional, text } from './checks.ts';
import { defineMethod } from './method.ts';

export const keep = defineMethod({
  name: 'keep',
  params: {
    dir: text,
    holder: text,
    afresh: optional(flag),
    discardsUnreadable: optional(flag),
  } satisfies ChecksOf<KeepRequest>,
  run: (lab, request) => lab.feature(Keeper).open(request),
});
