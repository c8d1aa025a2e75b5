// Loads helm. The build replaces this file for Node, where it stands in a file of its own
// (`scripts/lib/lazy-bundles.mjs`).
import { helm } from './helm.ts';

export function loadHelm(): typeof helm {
  return helm;
}
