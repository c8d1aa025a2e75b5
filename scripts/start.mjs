// npm start: opens VS Code with the extension and a sample workspace. `-- --check` runs an automatic user session instead.
// This runs before the npm packages are installed, so it uses only built-in modules.
import { randomBytes } from 'node:crypto';
import path from 'node:path';
import { codeServerObstacle, installCodeServer, isCodeServerInstalled } from './lib/code-server-install.mjs';
import { installVsix, makeProfile, remoteUri, removeProfile, startCodeServer, workbenchUrl } from './lib/code-server.mjs';
import { desktopCommand } from './lib/desktop.mjs';
import { mustRun, run } from './lib/exec.mjs';
import { ensurePackages } from './lib/packages.mjs';
import { dist, root, samples, vsixFile } from './lib/paths.mjs';
import { copySamples } from './lib/workspace.mjs';

const say = (line) => console.log(line);
const sample = 'first-app.yaml';
const TEMPORARY = 'The workspace and your progress are then deleted. To keep them, install the extension (see README.md).';

await ensurePackages(say);
say('building …');
const built = await run(process.execPath, ['scripts/build.mjs'], { show: true });
if (built.code !== 0) process.exit(built.code);

if (process.argv.includes('--check')) {
  process.exit(await runUserSession());
}
const code = desktopCommand();
process.exit(code ? await openDesktop(code) : await openBrowser());

/** Runs the automatic user session. Returns its exit code. */
async function runUserSession() {
  const result = await run(process.execPath, ['scripts/e2e.mjs', '--only', 'drive'], { show: true });
  say('screenshots: out/screenshots');
  return result.code;
}

async function openDesktop(command) {
  const profile = makeProfile();
  const folder = copySamples(profile.folder);
  say(`opening VS Code with a new profile in ${folder}`);
  say(`Close the window, or press Ctrl-C here, to end. ${TEMPORARY}`);
  const flags = ['--new-window', '--wait', '--disable-workspace-trust', `--extensionDevelopmentPath=${root}`];
  const places = ['--user-data-dir', profile.userData, '--extensions-dir', profile.extensions];
  const result = await run(command, [...flags, ...places, folder, path.join(folder, sample)], { show: true });
  removeProfile(profile);
  return result.code;
}

async function openBrowser() {
  const obstacle = codeServerObstacle();
  if (obstacle !== '') return withoutEditor(`the command \`code\` of a desktop VS Code was not found. ${obstacle}`);
  if (!isCodeServerInstalled()) {
    say('No desktop VS Code with a display was found, so VS Code opens in your browser.');
    say('The first start downloads about 0.8 GB into .cache/code-server.');
  }
  try {
    await installCodeServer(say);
  } catch (error) {
    return withoutEditor(error.message);
  }
  await mustRun(process.execPath, ['scripts/package.mjs', '--built']);
  const profile = makeProfile({ 'workbench.reduceMotion': 'auto' });
  const folder = copySamples(profile.folder);
  await installVsix(profile, vsixFile);
  const password = randomBytes(9).toString('base64url');
  const server = await startCodeServer(profile, { password });
  say(`\nVS Code:   ${workbenchUrl(server, folder, [['openFile', remoteUri(server, path.join(folder, sample))]])}`);
  say(`Password:  ${password}`);
  say(`Press Ctrl-C to stop. ${TEMPORARY}`);
  const interrupted = new Promise((resolve) => {
    for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.once(signal, resolve);
  });
  await Promise.race([interrupted, server.gone]);
  await server.stop();
  removeProfile(profile);
  return 0;
}

/** Runs the sample application in the terminal if VS Code cannot be shown. Returns exit code 1. */
async function withoutEditor(reason) {
  say(`VS Code cannot be opened: ${reason}`);
  say('This is the sample application in the terminal:\n');
  await run(process.execPath, [path.join(dist, 'serve/kubelab.cjs'), 'run', path.join(samples, 'my-app.yaml')], { show: true });
  return 1;
}
