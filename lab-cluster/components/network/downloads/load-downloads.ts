// Loads the manifests of add-ons. The build replaces this file for Node, where they stand in a file of their own
// (`scripts/lib/lazy-bundles.mjs`).
import { downloads } from './downloads.ts';

export function loadDownloads(): typeof downloads {
  return downloads;
}
