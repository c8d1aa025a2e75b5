// Loads openssl. The build replaces this file for Node, where it stands in a file of its own
// (`scripts/lib/lazy-bundles.mjs`).
import { runOpenssl } from './openssl/openssl.ts';

export function loadOpenssl(): typeof runOpenssl {
  return runOpenssl;
}
