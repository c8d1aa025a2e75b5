// Loads the TOML reader. The build replaces this file for Node, where the reader has its own file
// (`scripts/lib/lazy-bundles.mjs`).
import { readTomlKeys } from './toml-keys.ts';

export function loadTomlKeys(): typeof readTomlKeys {
  return readTomlKeys;
}
