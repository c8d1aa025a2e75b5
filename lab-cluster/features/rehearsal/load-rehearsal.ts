// Loads rehearsals. The build replaces this file for Node, where they stand in a file of their own
// (`scripts/lib/lazy-bundles.mjs`).
import { rehearsal } from './rehearsal.ts';

export function loadRehearsal(): typeof rehearsal {
  return rehearsal;
}
