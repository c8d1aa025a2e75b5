// Finds a desktop VS Code, and checks whether there is a display.
import { existsSync, realpathSync } from 'node:fs';
import path from 'node:path';
import { findProgram } from './programs.mjs';

/** The command of each editor and its application on macOS, in the order of preference. */
const EDITORS = {
  code: 'Visual Studio Code',
  'code-insiders': 'Visual Studio Code - Insiders',
  codium: 'VSCodium',
  cursor: 'Cursor',
};

/** Path of the command of VS Code or a fork, or '' without such an editor or a display. */
export function desktopCommand(env = process.env, platform = process.platform) {
  const [command = ''] = Object.entries(EDITORS).flatMap(
    ([name, application]) =>
      findProgram(name, env) ?? (platform === 'darwin' ? macCommands(name, application, env) : []),
  );
  // In a remote window and in WSL, `code` only sends files to another computer's VS Code. It ignores the flags that
  // load an extension.
  const isRemote =
    env.VSCODE_IPC_HOOK_CLI || env.WSL_DISTRO_NAME || path.basename(path.dirname(command)) === 'remote-cli';
  return hasDisplay(env, platform) && !isRemote ? command : '';
}

/** On macOS, an editor adds its command to the PATH only on request. Inside the application, it may be named `code`. */
function macCommands(name, application, env) {
  return ['/', env.HOME ?? '/']
    .map((top) => path.join(top, 'Applications', `${application}.app`, 'Contents/Resources/app/bin'))
    .flatMap((bin) => [path.join(bin, name), path.join(bin, 'code')])
    .filter((file) => existsSync(file));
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
