// Finds programs, and says how to start them on Linux, macOS and Windows. Uses only built-in modules of Node.
import { existsSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { root } from './paths.mjs';

const isWindows = process.platform === 'win32';

/** The path of a program in PATH, or undefined. */
export function findProgram(name, env = process.env) {
  // A copy of the environment keeps Windows' spelling `Path`.
  const folders = (env.PATH ?? env.Path ?? '').split(path.delimiter).filter((folder) => folder !== '');
  const endings = isWindows ? ['.exe', '.cmd', '.bat'] : [''];
  return folders
    .flatMap((folder) => endings.map((ending) => path.join(folder.replaceAll('"', ''), name + ending)))
    .find(isFile);
}

/** The script of an installed npm package's command. `run` starts it with this Node. */
export function packageProgram(name, command = name) {
  const folder = path.join(root, 'node_modules', name);
  return {
    script: path.join(folder, JSON.parse(readFileSync(path.join(folder, 'package.json'), 'utf8')).bin[command]),
  };
}

/** What `spawn` needs for a command: a name, a path or the result of `packageProgram`. */
export function launchOf(command, args, env) {
  if (typeof command !== 'string')
    return { file: process.execPath, words: [command.script, ...args], isVerbatim: false };
  if (!isWindows) return { file: command, words: args, isVerbatim: false };
  const file = path.isAbsolute(command) ? command : (findProgram(command, env) ?? command);
  if (!/\.(cmd|bat)$/i.test(file)) return { file, words: args, isVerbatim: false };
  // Starting npm's script directly avoids the rules of cmd.exe for quotes.
  const script = path.join(path.dirname(file), 'node_modules/npm/bin', `${path.parse(file).name}-cli.js`);
  if (existsSync(script)) return launchOf({ script }, args, env);
  // Node starts a batch file, such as VS Code's code.cmd, only through cmd.exe. Quotes protect spaces and `&` in paths.
  const line = [file, ...args].map((word) => `"${word}"`).join(' ');
  return { file: env.ComSpec ?? 'cmd.exe', words: ['/d', '/s', '/c', `"${line}"`], isVerbatim: true };
}

function isFile(file) {
  try {
    return statSync(file).isFile();
  } catch {
    return false;
  }
}
