// Loads kustomize. The build replaces this file for Node, where kubectl stands in a file of its own (`scripts/lib/lazy-bundles.mjs`).
import { kustomizeFiles } from './from-texts.ts';

export function loadKustomize(): typeof kustomizeFiles {
  return kustomizeFiles;
}
