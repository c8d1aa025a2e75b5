// The build replaces this file with one that loads the code of downloads at the first call
// (scripts/lib/lazy-bundles.mjs).
import { nodeDownloads } from './node-downloads.ts';

export function loadNodeDownloads(): typeof nodeDownloads {
  return nodeDownloads;
}
