// Loads vi, nano and yq. The build replaces this file for Node, where they stand in a file of their own
// (`scripts/lib/lazy-bundles.mjs`).
import { editors } from './editors/programs.ts';

export function loadEditors(): typeof editors {
  return editors;
}
