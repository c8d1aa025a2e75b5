// Loads kustomize. The build replaces this file for Node, where kustomize stands in a file of its own
// (`scripts/lib/lazy-bundles.mjs`).
import { kustomize } from './kustomize.ts';

export function loadKustomize(): typeof kustomize {
  return kustomize;
}
