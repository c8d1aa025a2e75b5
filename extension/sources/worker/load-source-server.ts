// Gives access to the worker's answers about charts and overlays. The build replaces this file with one that loads them
// at the first call (scripts/lib/lazy-bundles.mjs).
import { createSourceHandlers } from './source-server.ts';

export function loadSourceServer(): typeof createSourceHandlers {
  return createSourceHandlers;
}
