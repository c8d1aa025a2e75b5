// What tests change in the source, whether vitest reads the files or `npm run unit` bundles them.
import path from 'node:path';
import { root } from './paths.mjs';

/** Only VS Code itself has this module. */
export const testAliases = { vscode: path.join(root, 'extension/test/stand-in/vscode.ts') };

const windowFile = JSON.stringify(path.join(root, 'scripts/lib/test-window.mjs').replaceAll(path.sep, '/'));

/** Makes a file that uses Lit import test-window.mjs first. The lines keep their numbers. */
export function withTestWindow(text) {
  return text.replace(/^import (?!type ).* from 'lit[/']/m, (line) => `import ${windowFile}; ${line}`);
}
