// npm run package: installs the npm packages, builds, and creates dist/kubelab.vsix, which VS Code can install.
// --built uses the existing build. --check also tests the installation of the extension and the command outside the checkout.
import { statSync } from 'node:fs';
import path from 'node:path';
import { mustRun, run } from './lib/exec.mjs';
import { checkInstallations } from './lib/installations.mjs';
import { ensurePackages } from './lib/packages.mjs';
import { root, vsixFile } from './lib/paths.mjs';
import { packageProgram } from './lib/programs.mjs';
import { createReport } from './lib/report.mjs';

const flags = new Set(process.argv.slice(2));

if (!flags.has('--built')) {
  await ensurePackages((line) => console.log(line));
  await mustRun(process.execPath, ['.ci/build.mjs'], { show: true });
}
const vsce = packageProgram('@vscode/vsce', 'vsce');
const made = await run(vsce, [
  'package',
  '--no-dependencies',
  '--no-rewrite-relative-links',
  '--allow-missing-repository',
  '--out',
  vsixFile,
]);
if (made.code !== 0) {
  console.error(made.output);
  process.exit(1);
}
console.log(`${path.relative(root, vsixFile)}: ${(statSync(vsixFile).size / 1024).toFixed(0)} KB`);
if (flags.has('--check')) {
  const report = createReport();
  await checkInstallations(report);
  report.end();
}
