// Gives access to kubeadm. In bundles for Node, scripts/lib/lazy-bundles.mjs replaces this file with one that loads it
// at the first call.
import { programs } from './programs.ts';

export function loadKubeadm(): typeof programs {
  return programs;
}
