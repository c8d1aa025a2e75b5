// npm run package: installs the npm packages, builds, and creates dist/kubelab.vsix, which VS Code can install.
// --built uses the existing build. --check also tests the installation of the extension and the command outside the checkout.
// --public-url URL names the public address of this repository. Only with it can the extension's details page show pictures and links.
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { detailsPage, publicAddresses } from './lib/details-page.mjs';
import { mustRun, run } from './lib/exec.mjs';
import { checkInstallations } from './lib/installations.mjs';
import { ensurePackages } from './lib/packages.mjs';
import { dist, root, vsixFile } from './lib/paths.mjs';
import { packageProgram } from './lib/programs.mjs';
import { createReport } from './lib/report.mjs';

const { flags, addresses } = readArguments();

if (!flags.built) {
  await ensurePackages((line) => console.log(line));
  await mustRun(process.execPath, ['scripts/build.mjs'], { show: true });
}
writeFileSync(path.join(dist, 'details.md'), detailsPage(readFileSync(path.join(root, 'media/details.md'), 'utf8'), addresses));
const vsce = packageProgram('@vscode/vsce', 'vsce');
const made = await run(vsce, [
  'package',
  '--no-dependencies',
  '--readme-path',
  'dist/details.md',
  '--allow-missing-repository',
  '--out',
  vsixFile,
]);
if (made.code !== 0) {
  console.error(made.output);
  process.exit(1);
}
console.log(`${path.relative(root, vsixFile)}: ${(statSync(vsixFile).size / 1024).toFixed(0)} KB`);
if (flags.check) {
  const report = createReport();
  await checkInstallations(report);
  report.end();
}

function readArguments() {
  try {
    const { values } = parseArgs({ options: { built: { type: 'boolean' }, check: { type: 'boolean' }, 'public-url': { type: 'string' } } });
    return { flags: values, addresses: values['public-url'] === undefined ? undefined : publicAddresses(values['public-url']) };
  } catch (error) {
    console.error(`${error.message}\nUsage: npm run package -- [--built] [--check] [--public-url URL]`);
    process.exit(2);
  }
}
