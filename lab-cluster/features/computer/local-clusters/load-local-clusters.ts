// Loads minikube and kind. The build replaces this file for Node, where they stand in a file of their own
// (`scripts/lib/lazy-bundles.mjs`).
import { programs } from './programs.ts';

export function loadLocalClusters(): typeof programs {
  return programs;
}
