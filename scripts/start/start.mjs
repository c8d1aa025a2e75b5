// npm start: shows kubelab at work. It opens Get Started in a desktop VS Code, Insiders, VSCodium or Cursor.
// Without one, it prints the request flow of that sample and opens the web app. Your progress is kept for the next
// start.
//   --web      use the web app, even if VS Code is installed
//   --vscode   use VS Code in a browser. This needs Linux on x64, and downloads 0.8 GB once
//   --check    apply a manifest in that VS Code automatically, and check that it runs
import { codeServerObstacle } from '../lib/code-server-install.mjs';
import { desktopCommand } from '../lib/desktop.mjs';
import { run } from '../lib/exec.mjs';
import { readFlags } from '../lib/flags.mjs';
import { ensurePackages } from '../lib/packages.mjs';
import { runStep } from '../lib/steps.mjs';
import { versionObstacle } from './editor-version.mjs';
import { openCodeServer, openDesktop } from './open-vscode.mjs';
import { openWebApp } from './open-web-app.mjs';

const flags = readFlags(['web', 'vscode', 'check']);

try {
  if (flags.vscode && codeServerObstacle() !== '')
    throw new Error(`${codeServerObstacle()} Run npm start without --vscode.`);
  // No file that this script imports may need an npm package.
  await ensurePackages(console.log, { isOnlyForBuild: !flags.vscode && !flags.check });
  await (flags.check ? check() : start());
} catch (error) {
  console.error(`error: ${error.message}`);
  process.exitCode = 1;
}

async function start() {
  const code = flags.web ? '' : desktopCommand();
  const tooOld = code === '' || flags.vscode ? '' : await versionObstacle(code);
  if (tooOld !== '') console.log(`${tooOld} Until you update it, you get the web app.`);
  else if (flags.vscode || code !== '') {
    await runStep('Building the extension and the CLI', ['scripts/build/build.mjs', '--extension', '--command']);
    if (flags.vscode) return openCodeServer();
    if (await openDesktop(code)) return;
    console.log('VS Code did not start, so you get the web app.');
  } else if (!flags.web) console.log('No desktop VS Code can be opened from here, so you get the web app.');
  await runStep('Building the web app and the CLI', ['scripts/build/build.mjs', '--command', '--demo']);
  await openWebApp();
}

async function check() {
  console.log('Building the extension and testing it in VS Code. This takes a few minutes …');
  const env = { ...process.env, KUBELAB_SCREENSHOTS: 'all' };
  const words = ['scripts/hosts/playwright.mjs', 'vscode/editor/first-apply'];
  process.exitCode = (await run(process.execPath, words, { env, show: true })).code;
  console.log('Screenshots: out/screenshots');
}
