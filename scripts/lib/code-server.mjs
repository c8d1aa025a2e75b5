// Starts VS Code for the browser with a new profile, and stops all processes that it started.
import { spawn } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { codeServerEntry, codeServerNode, isOldestVscode } from './code-server-install.mjs';
import { cleanEnv, mustRun } from './exec.mjs';
import { leanServerFlags } from './lean-vscode.mjs';
import { freePort } from './local-site.mjs';
import { quietSettings } from './settings.mjs';

/** Creates a profile in a temporary folder, without the user's settings and extensions. */
export function makeProfile(settings = {}) {
  return profileIn(mkdtempSync(path.join(tmpdir(), 'vscode-profile-')), { ...quietSettings, ...settings });
}

/**
 * A profile that is already in the folder keeps its settings. Its course projects stay out of the user's home folder.
 */
export function profileIn(folder, settings) {
  const profile = {
    folder,
    userData: path.join(folder, 'user-data'),
    extensions: path.join(folder, 'extensions'),
    config: path.join(folder, 'config.yaml'),
    log: path.join(folder, 'server.log'),
  };
  mkdirSync(path.join(profile.userData, 'User'), { recursive: true, mode: 0o700 });
  mkdirSync(profile.extensions, { recursive: true });
  writeFileSync(profile.config, 'auth: none\n');
  const settingsFile = path.join(profile.userData, 'User/settings.json');
  const all = { 'kubelab.projectsFolder': path.join(folder, 'projects'), ...settings };
  if (!existsSync(settingsFile)) writeFileSync(settingsFile, JSON.stringify(all, null, 2));
  // A server takes a setting of the machine from this file. Without it, tests would write projects into the real home
  // folder.
  const machineFile = path.join(profile.userData, 'Machine/settings.json');
  mkdirSync(path.dirname(machineFile), { recursive: true });
  if (!existsSync(machineFile))
    writeFileSync(machineFile, JSON.stringify({ 'kubelab.projectsFolder': all['kubelab.projectsFolder'] }));
  return profile;
}

export function removeProfile(profile) {
  rmSync(profile.folder, { recursive: true, force: true, maxRetries: 20 });
}

/** What the extension hosts have logged about their start, their end and the lock of their storage. */
export function lastHostLines({ userData }) {
  const folder = path.join(userData, 'logs');
  const logs = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((file) =>
    file.endsWith('remoteexthost.log'),
  );
  const lines = logs.flatMap(
    (file) => readFileSync(path.join(folder, file), 'utf8').match(/.*\] (Extension host|Lock) .*/g) ?? [],
  );
  return lines.sort().slice(-8);
}

const profileFlags = (profile) => [
  '--config',
  profile.config,
  '--user-data-dir',
  profile.userData,
  '--extensions-dir',
  profile.extensions,
];

/** For each .vsix, a profile in which VS Code has installed it, and which no window uses. */
const installations = new Map();

/** With `isLean`, VS Code installs the file once, and each profile gets a copy as its only extension. */
export async function installVsix(profile, vsix, { isLean = false } = {}) {
  if (!isLean) return runInstaller(profile, vsix);
  if (!installations.has(vsix)) {
    const original = makeProfile();
    process.once('exit', () => removeProfile(original));
    await runInstaller(original, vsix);
    installations.set(vsix, original);
  }
  cpSync(installations.get(vsix).extensions, profile.extensions, { recursive: true });
}

async function runInstaller(profile, vsix) {
  await mustRun(codeServerNode, [codeServerEntry, ...profileFlags(profile), '--install-extension', vsix, '--force'], {
    env: serverEnv(),
  });
}

export async function uninstallExtension(profile, id) {
  await mustRun(codeServerNode, [codeServerEntry, ...profileFlags(profile), '--uninstall-extension', id], {
    env: serverEnv(),
  });
}

/**
 * Resolves when the server responds. `password` protects it. Without a password, every user of this computer can
 * connect. `allowExtensionTests` lets a page start tests in the extension host, with an extension from a folder. It
 * also hides notifications. `startsUntrusted`: folders are untrusted until the user trusts them. `home` replaces the
 * user's home folder. `isLean` leaves out the built-in extensions that no test needs.
 */
export async function startCodeServer(profile, options = {}) {
  if (options.port) return startOn(options.port, profile, options);
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await startOn(await freePort(), profile, options);
    } catch (error) {
      // Another program may have taken the free port in the meantime.
      if (attempt === 5 || !/EADDRINUSE/.test(error.message)) throw error;
    }
  }
}

async function startOn(
  listening,
  profile,
  { allowExtensionTests = false, startsUntrusted = false, isLean = false, password = '', home = '', flags = [] },
) {
  const log = openSync(profile.log, 'a');
  const args = [
    codeServerEntry,
    ...profileFlags(profile),
    ...['--auth', password ? 'password' : 'none'],
    ...['--bind-addr', `127.0.0.1:${listening}`],
    ...['--disable-telemetry', '--disable-update-check', '--disable-getting-started-override', '--ignore-last-opened'],
    ...(startsUntrusted ? [] : ['--disable-workspace-trust']),
    ...(allowExtensionTests && !isOldestVscode ? ['--vscode-option', 'enable-smoke-test-driver'] : []),
    ...(isLean ? leanServerFlags(profile) : []),
    ...flags,
  ];
  const env = serverEnv({ ...(password && { PASSWORD: password }), ...(home && { HOME: home }) });
  // Detached, because the server starts child processes. Its process group contains all of them.
  const child = spawn(codeServerNode, args, { env, stdio: ['ignore', log, log], detached: true });
  const state = { exited: false };
  const killGroup = (signal) => {
    try {
      process.kill(-child.pid, signal);
    } catch {
      // The process group has already ended.
    }
  };
  const onExit = () => killGroup('SIGKILL');
  process.once('exit', onExit);
  const gone = new Promise((resolve) => child.once('exit', resolve)).then(() => {
    state.exited = true;
    process.off('exit', onExit);
  });
  const url = `http://127.0.0.1:${listening}`;
  await untilHealthy(url, state, profile.log);
  const stop = async () => {
    killGroup('SIGTERM');
    await Promise.race([gone, pause(5_000)]);
    killGroup('SIGKILL');
  };
  return { url, authority: `127.0.0.1:${listening}`, processGroup: child.pid, gone, stop };
}

async function untilHealthy(url, state, log) {
  const deadline = Date.now() + 300_000;
  while (Date.now() < deadline) {
    if (state.exited) throw new Error(`code-server ended at once:\n${readFileSync(log, 'utf8').slice(-3000)}`);
    const healthy = await fetch(`${url}/healthz`).then(
      (answer) => answer.ok,
      () => false,
    );
    if (healthy) return;
    await pause(50);
  }
  throw new Error(`code-server did not answer within 300 s:\n${readFileSync(log, 'utf8').slice(-3000)}`);
}

/** Returns the address that opens the folder. `payload` contains workbench options. */
export function workbenchUrl(server, folder, payload = []) {
  const query = new URLSearchParams({ folder: path.resolve(folder) });
  if (payload.length > 0) query.set('payload', JSON.stringify(payload));
  return `${server.url}/?${query}`;
}

/** Returns the URI of a local file in the workbench. */
export function remoteUri(server, file) {
  return `vscode-remote://${server.authority}${path.resolve(file)}`;
}

function serverEnv(extra = {}) {
  // Without an extension gallery, the server makes no requests to other computers.
  return { ...cleanEnv(), EXTENSIONS_GALLERY: JSON.stringify({ serviceUrl: '' }), ...extra };
}

const pause = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
