// Installs the npm packages of this repository if they are missing or older than the lock file. Uses only built-in
// modules of Node.
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import path from 'node:path';
import { cleanEnv, duration, mustRun } from './exec.mjs';
import { manifest } from './manifest.mjs';
import { cache, root } from './paths.mjs';

/** The tools that check, test and package. They are most of the installation, and a build needs none of them. */
const TOOLS = [
  /^(@biomejs\/|@types\/|knip$|oxc-|oxlint|typescript$)/,
  /^(@playwright\/|@vitest\/|@vscode\/test-|axe-core$|fake-indexeddb$|fast-check$|happy-dom$|playwright-|undici$|vite$|vitest$)/,
  /^@vscode\/vsce$/,
];
const allPackages = Object.keys(manifest.devDependencies);
export const buildPackages = allPackages.filter((name) => !TOOLS.some((tools) => tools.test(name)));

const modules = path.join(root, 'node_modules');
const lockFile = path.join(root, 'package-lock.json');

/** With `isOnlyForBuild`, a new clone gets no tools. The next call without it installs everything. */
export async function ensurePackages(say, { isOnlyForBuild = false } = {}) {
  const marker = path.join(modules, '.package-lock.json');
  const isComplete = (isOnlyForBuild ? buildPackages : allPackages).every((name) =>
    existsSync(path.join(modules, name)),
  );
  if (isComplete && existsSync(marker) && statSync(marker).mtimeMs >= statSync(lockFile).mtimeMs - 1000) return;
  const isPartial = isOnlyForBuild && !existsSync(modules);
  say(`Installing the npm packages${isPartial ? ' for the build (npm test adds the rest)' : ''} …`);
  const { ms } = await (isPartial ? installBuildPackages() : installIn(root));
  say(`Installed them in ${duration(ms)}`);
}

/** No package needs its install script, and our own would build the CLI. The network may fail temporarily. */
function installIn(cwd) {
  // An outer npm, which installs kubelab itself, passes its settings on.
  const here = ['--global=false', '--location=project', '--dry-run=false'];
  return mustRun('npm', ['ci', '--include=dev', '--ignore-scripts', '--no-audit', '--no-fund', ...here], {
    cwd,
    env: cleanEnv(),
    attempts: 3,
  });
}

/** npm cannot install a part of a package.json, so it gets a shorter one. The lock file still decides the versions. */
async function installBuildPackages() {
  mkdirSync(cache, { recursive: true });
  const folder = mkdtempSync(path.join(cache, 'install-'));
  const devDependencies = Object.fromEntries(buildPackages.map((name) => [name, manifest.devDependencies[name]]));
  const lock = JSON.parse(readFileSync(lockFile, 'utf8'));
  // The build only reads the files of these packages, and runs none of their code.
  for (const name of ['@kubernetes/client-node', '@kubernetes-models/validate'])
    delete lock.packages[`node_modules/${name}`].dependencies;
  try {
    copyFileSync(path.join(root, '.npmrc'), path.join(folder, '.npmrc'));
    writeFileSync(path.join(folder, 'package.json'), JSON.stringify({ ...manifest, devDependencies }));
    writeFileSync(path.join(folder, 'package-lock.json'), JSON.stringify(lock));
    const result = await installIn(folder);
    renameSync(path.join(folder, 'node_modules'), modules);
    return result;
  } catch (error) {
    // On Windows, a virus scanner can block the move of new files.
    if (error.syscall !== 'rename') throw error;
    return await installIn(root);
  } finally {
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  }
}
