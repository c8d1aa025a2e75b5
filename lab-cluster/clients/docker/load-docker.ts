// Loads docker and podman. The build replaces this file for Node, where they stand in a file of their own (`scripts/lib/lazy-bundles.mjs`).
import { createEngine } from './docker.ts';

export function loadDocker(): typeof createEngine {
  return createEngine;
}
