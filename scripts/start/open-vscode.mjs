// Opens the extension in VS Code, on the desktop or in a browser, with a profile of its own that lasts.
import { randomBytes } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { installCodeServer, isCodeServerInstalled } from '../lib/code-server-install.mjs';
import { installVsix, profileIn, startCodeServer } from '../lib/code-server.mjs';
import { cleanEnv, run } from '../lib/exec.mjs';
import { root, vsixFile } from '../lib/paths.mjs';
import { welcomingSettings } from '../lib/settings.mjs';
import { runStep, step } from '../lib/steps.mjs';
import { lastingPort, openBrowser, untilInterrupted } from './browser.mjs';
import { sampleWorkspace, startFolder } from './sample-workspace.mjs';
import { shortDataPath } from './short-path.mjs';

const PORT = 5824;
/** Between the tree and the view, a minimap would cover the links above the sample. */
const SETTINGS = { ...welcomingSettings, 'editor.minimap.enabled': false };
const FIRST_STEPS = 'Follow the guide Get Started. "Kubelab: Get Started" opens it again.';

/** Returns whether VS Code started. The window outlasts this script. */
export async function openDesktop(command, folder = startFolder, say = console.log) {
  const profile = profileIn(folder, SETTINGS);
  say('Opening VS Code with a separate profile …');
  const flags = ['--new-window', '--skip-welcome', '--disable-workspace-trust', `--extensionDevelopmentPath=${root}`];
  const places = ['--user-data-dir', shortDataPath(profile.userData), '--extensions-dir', profile.extensions];
  const { code } = await run(command, [...flags, ...places, sampleWorkspace(folder)], { env: cleanEnv(), show: true });
  if (code === 0)
    say(`\n${FIRST_STEPS}\nYour files and progress are kept in ${folder}\nFor the web app, run: npm start -- --web`);
  return code === 0;
}

export async function openCodeServer() {
  if (!isCodeServerInstalled())
    console.log('Installing VS Code for the browser into .cache/code-server (0.8 GB, only this once).');
  await installCodeServer(console.log);
  await runStep('Packaging the extension', ['scripts/release/package.mjs', '--built']);
  const profile = profileIn(path.join(startFolder, 'browser'), SETTINGS);
  await step('Installing the extension', () => installVsix(profile, vsixFile));
  const texts = path.join(profile.folder, 'login.json');
  writeFileSync(
    texts,
    JSON.stringify({
      WELCOME: 'Welcome to Kubelab',
      LOGIN_USING_ENV_PASSWORD: 'The password is in the terminal where you ran npm start.',
    }),
  );
  // VS Code has a terminal, and other users of this computer can reach its port.
  const password = randomBytes(9).toString('base64url');
  const options = { password, port: await lastingPort(PORT), flags: ['--i18n', texts, sampleWorkspace()] };
  // From here on, Ctrl+C must also end the server, which runs in a process group of its own.
  const interrupted = untilInterrupted();
  const server = await step('Starting VS Code', () => startCodeServer(profile, options));
  console.log(`\nVS Code:   ${server.url}\nPassword:  ${password}\n\n${FIRST_STEPS}`);
  console.log('Ctrl+C stops the server. Your files and progress are kept for the next start.');
  if (process.stdout.isTTY) openBrowser(server.url);
  const signal = await Promise.race([interrupted, server.gone]);
  await server.stop();
  if (signal === undefined) throw new Error(`VS Code has ended unexpectedly. Its log is ${profile.log}`);
}
