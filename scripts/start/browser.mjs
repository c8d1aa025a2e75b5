// Shows a server of this computer in the user's browser.
import { spawn } from 'node:child_process';
import { hasDisplay } from '../lib/desktop.mjs';
import { freePort } from '../lib/local-site.mjs';
import { launchOf } from '../lib/programs.mjs';

/** A browser keeps progress for each port, so even the substitutes are the same at every start. */
export async function lastingPort(usual, say = console.log) {
  for (const wanted of [usual, usual + 10, usual + 20, 0]) {
    const port = await freePort(wanted).catch(() => undefined);
    if (port === undefined) continue;
    if (port !== usual) say(`Port ${usual} is in use. Your browser keeps separate progress for port ${port}.`);
    return port;
  }
  throw new Error('no port of 127.0.0.1 can be opened');
}

/** A failure does not matter, because the address is on the screen. */
export function openBrowser(url) {
  const command = browserCommand(process);
  if (command !== undefined) {
    const { file, words, isVerbatim } = launchOf(command, [url], process.env);
    spawn(file, words, { stdio: 'ignore', detached: true, windowsVerbatimArguments: isVerbatim })
      .on('error', () => {})
      .unref();
  } else if (process.env.SSH_CONNECTION) {
    const { port, host } = new URL(url);
    console.log(`From your computer: ssh -L ${port}:${host} HOST`);
  }
}

/** npm passes a signal on, so it may arrive twice. */
export function untilInterrupted() {
  return new Promise((resolve) => {
    for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, resolve);
  });
}

function browserCommand({ env, platform }) {
  // The terminal of a remote VS Code sets it to a program that also forwards the port.
  if (env.BROWSER) return env.BROWSER === 'none' ? undefined : env.BROWSER;
  if (env.WSL_DISTRO_NAME) return 'explorer.exe';
  if (!hasDisplay()) return undefined;
  return { win32: 'explorer.exe', darwin: 'open' }[platform] ?? 'xdg-open';
}
