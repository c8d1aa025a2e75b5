// Loads the code that replays a learner's work. The build replaces this file (`scripts/lib/lazy-bundles.mjs`).
import { replays } from './replays.ts';

export function loadReplays(): typeof replays {
  return replays;
}
