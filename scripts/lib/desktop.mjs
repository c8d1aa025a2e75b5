// Finds a desktop VS Code, and checks whether there is a display.
import { existsSync, realpathSync } from 'node:fs';
import path from 'node:path';
import { findProgram } from './programs.mjs';

/** On macOS, VS Code adds `code` to the PATH only on request. */
const MAC_COMMAND = '/Applications/Visual Studio Code.app/Contents/Resources/app/bin/code';

/** Path of the `code` command, or '' without a desktop VS Code or a display. */
export function desktopCommand() {
  if (!hasDisplay()) return '';
  return findProgram('code') ?? (existsSync(MAC_COMMAND) ? MAC_COMMAND : '');
}

/** The program that the `code` command starts, for the test runner. Returns '' if it is not in a usual folder. */
export function desktopExecutable(command) {
  const bin = path.dirname(realpathSync(command));
  const places = ['../code', '../Code.exe', '../../../MacOS/Electron', '../../../MacOS/Code'];
  return places.map((place) => path.resolve(bin, place)).find((file) => existsSync(file)) ?? '';
}

function hasDisplay() {
  if (process.platform !== 'linux') return true;
  return Boolean(process.env.DISPLAY || process.env.WAYLAND_DISPLAY);
}
