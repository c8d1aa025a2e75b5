// Loads the user's computer. The build replaces this file for Node, where it stands in a file of its own
// (`scripts/lib/lazy-bundles.mjs`).
import { computers } from './computers.ts';

export function loadComputer(): typeof computers {
  return computers;
}
