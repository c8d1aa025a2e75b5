// Finds a desktop VS Code, and checks whether there is a display.
import { existsSync, realpathSync } from 'node:fs';
import path from 'node:path';
import { findProgram } from './programs.mjs';

/** On macOS, VS Code adds `code` to the PATH only on request. */
const MAC_COMMAND = '/Applications/Visual Studio Code.app/Contents/Resources/app/bin/code';

/** Path of the `code` command, or '' without a desktop VS Code or a display. */
export function desktopCommand(env = process.env, platform = process.platform) {
  const command = findProgram('code', env) ?? (existsSync(MAC_COMMAND) ? MAC_COMMAND : '');
  // In a remote window and in WSL, `code` only sends files to another computer's VS Code. It ignores the flags that load an extension.
  const isRemote = env.VSCODE_IPC_HOOK_CLI || env.WSL_DISTRO_NAME || path.basename(path.dirname(command)) === 'remote-cli';
  return hasDisplay(env, platform) && !isRemote ? command : '';
}

/** The program that the `code` command starts, for the test runner. Returns '' if it is not in a usual folder. */
export function desktopExecutable(command) {
  const bin = path.dirname(realpathSync(command));
  const places = ['../code', '../Code.exe', '../../../MacOS/Electron', '../../../MacOS/Code'];
  return places.map((place) => path.resolve(bin, place)).find((file) => existsSync(file)) ?? '';
}

export function hasDisplay(env = process.env, platform = process.platform) {
  return platform === 'linux' ? Boolean(env.DISPLAY || env.WAYLAND_DISPLAY) : !env.SSH_CONNECTION;
}
