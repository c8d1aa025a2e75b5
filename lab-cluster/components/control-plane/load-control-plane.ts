// Gives access to the readers of flags and files. In bundles for Node, scripts/lib/lazy-bundles.mjs replaces this file
// with one that loads them at the first call.
import { programs } from './programs.ts';

export function loadControlPlane(): typeof programs {
  return programs;
}
