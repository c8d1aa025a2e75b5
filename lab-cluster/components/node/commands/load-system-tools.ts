// Loads the tools of a node's administrator. The build replaces this file for Node, where they stand in a file of their
// own (`scripts/lib/lazy-bundles.mjs`).
import { systemTools } from './system-tools.ts';

export function loadSystemTools(): typeof systemTools {
  return systemTools;
}
