// Loads the programs of containers. The build replaces this file for Node, where they stand in a file of their own
// (`scripts/lib/lazy-bundles.mjs`).
import { programs } from './programs.ts';

export function loadPrograms(): typeof programs {
  return programs;
}
