// Loads the shell parser. The build replaces this file for Node, where the parser has its own file
// (`scripts/lib/lazy-bundles.mjs`).
import { shellParser } from './shell-parser.ts';

export function loadShellParser(): typeof shellParser {
  return shellParser;
}
