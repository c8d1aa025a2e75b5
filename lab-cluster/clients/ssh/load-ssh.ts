// Loads ssh and scp for nodes. The build replaces this file for Node, where they stand in a file of their own
// (`scripts/lib/lazy-bundles.mjs`).
import { runSshClient } from './clients.ts';

export function loadSsh(): typeof runSshClient {
  return runSshClient;
}
