#!/usr/bin/env node
// The `kubelab` command of a checkout, or of an installation from Git. Without it, npm would silently leave out a
// command that is not built.
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';

const built = fileURLToPath(new URL('../../dist/serve/kubelab.cjs', import.meta.url));
if (existsSync(built)) {
  createRequire(import.meta.url)(built);
} else {
  console.error(`error: kubelab is not built, because npm has not run its script "prepare".
In a checkout, run "npm run build". Otherwise install the .tgz of a release, or install from Git again with scripts allowed.`);
  process.exitCode = 1;
}
