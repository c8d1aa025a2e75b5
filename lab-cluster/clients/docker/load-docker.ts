// Loads docker and podman. The build replaces this file for Node, where they stand in a file of their own
// (`scripts/lib/lazy-bundles.mjs`).
import { docker } from './programs.ts';

export function loadDocker(): typeof docker.createEngine {
  return docker.createEngine;
}
