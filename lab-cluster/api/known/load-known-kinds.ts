// Loads the schemas of common custom kinds. The build replaces this file, and gives them a file of their own
// (`scripts/lib/lazy-bundles.mjs`).
import { knownDefinitions } from './known-kinds.ts';

export function loadKnownKinds(): typeof knownDefinitions {
  return knownDefinitions;
}
