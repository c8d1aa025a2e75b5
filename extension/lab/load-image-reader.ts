// Gives access to the reader of image files. The build replaces this file with one that loads the reader and its YAML
// parser at the first call (scripts/lib/lazy-bundles.mjs), so that they do not slow down the activation.
import { readImageText } from '../../lab-cluster/index.ts';

export function loadImageReader(): typeof readImageText {
  return readImageText;
}
