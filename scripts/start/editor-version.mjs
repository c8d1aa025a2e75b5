// Checks that the user's VS Code is new enough. An older one would open without the extension, and not say why.
import path from 'node:path';
import { cleanEnv, run } from '../lib/exec.mjs';
import { manifest } from '../lib/manifest.mjs';

/** Returns why the editor of this command can't run the extension, or ''. */
export async function versionObstacle(command) {
  // Cursor prints a version of its own, which says nothing about the VS Code inside it.
  if (/cursor/i.test(path.basename(command)) || command.includes('Cursor.app')) return '';
  const { output } = await run(command, ['--version'], { env: cleanEnv() });
  return obstacleOfVersion(output, manifest.engines.vscode);
}

/** `printed` is the output of `code --version`, and `range` a text such as ^1.100.0. */
export function obstacleOfVersion(printed, range) {
  const found = /^\d+\.\d+/m.exec(printed)?.[0];
  const [needed] = /\d+\.\d+/.exec(range);
  if (found === undefined || found.localeCompare(needed, 'en', { numeric: true }) >= 0) return '';
  return `Your VS Code is version ${found}, but the extension needs ${needed} or newer.`;
}
