// Installs the npm packages of this repository if they are missing or older than the lock file. Uses only built-in modules of Node.
import { existsSync, statSync } from 'node:fs';
import path from 'node:path';
import { cleanEnv, duration, mustRun } from './exec.mjs';
import { root } from './paths.mjs';

export async function ensurePackages(say) {
  const marker = path.join(root, 'node_modules/.package-lock.json');
  const lock = path.join(root, 'package-lock.json');
  if (existsSync(marker) && statSync(marker).mtimeMs >= statSync(lock).mtimeMs - 1000) return;
  say('Installing the npm packages …');
  // No package needs its install script, and our own would build the CLI. The network may fail temporarily.
  const { ms } = await mustRun('npm', ['ci', '--ignore-scripts', '--no-audit', '--no-fund'], { env: cleanEnv(), attempts: 3 });
  say(`Installed them in ${duration(ms)}`);
}
