// Loads the code that replaces a cluster. The build replaces this file (`scripts/lib/lazy-bundles.mjs`).
import { ClusterReplacement } from './cluster-replacement.ts';

export function loadClusterReplacement(): typeof ClusterReplacement {
  return ClusterReplacement;
}
