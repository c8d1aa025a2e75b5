// Loads kubectl for containers. The build replaces this file for Node, where it stands in a file of its own
// (`scripts/lib/lazy-bundles.mjs`).
import { runKubectlInPod } from './in-cluster.ts';

export function loadKubectlOfPods(): typeof runKubectlInPod {
  return runKubectlInPod;
}
