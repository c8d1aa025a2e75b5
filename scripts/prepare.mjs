// Builds the kubelab command. npm runs this after `npm install` in a checkout, before `npm pack`, and for an installation from Git.
import { existsSync } from 'node:fs';
import path from 'node:path';
import { run } from './lib/exec.mjs';
import { root } from './lib/paths.mjs';

// Without the development packages the build is not possible. The installation still succeeds.
if (existsSync(path.join(root, 'node_modules/esbuild'))) {
  const isForPackage = ['pack', 'publish'].includes(process.env.npm_command);
  const { code } = await run(process.execPath, ['scripts/build.mjs', '--command', ...(isForPackage ? ['--small'] : [])], { show: true });
  process.exit(code);
}
console.log('the kubelab command was not built: the development packages are missing');
