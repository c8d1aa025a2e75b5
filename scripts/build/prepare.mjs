// Builds the kubelab command. npm runs this after `npm install` in a checkout, before `npm pack`, and for an
// installation from Git.
import { existsSync } from 'node:fs';
import path from 'node:path';
import { run } from '../lib/exec.mjs';
import { ensurePackages } from '../lib/packages.mjs';
import { root } from '../lib/paths.mjs';
import { refusalOf } from '../lib/prepare-refusal.mjs';

const refusal = refusalOf(process.env);
if (refusal !== undefined) {
  console.error(`error: ${refusal}`);
  process.exit(1);
}
// For a global installation from Git, as pre-commit makes it, npm installs no development packages.
if (!existsSync(path.join(root, 'node_modules/esbuild'))) await ensurePackages(console.error, { isOnlyForBuild: true });
const small = process.env.npm_command === 'pack' ? ['--small'] : [];
process.exit((await run(process.execPath, ['scripts/build/build.mjs', '--command', ...small], { show: true })).code);
