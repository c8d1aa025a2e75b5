// npm run package: builds the extension and the CLI, and creates dist/kubelab.vsix, which VS Code can install.
//   --built            use the existing build
//   --check            also test the installation of the extension and the CLI outside the checkout
//   --public-url URL   the public address of this repository. With it, the extension's details page has pictures and links
import { statSync } from 'node:fs';
import path from 'node:path';
import { publicAddresses } from './lib/details-page.mjs';
import { readFlags } from './lib/flags.mjs';
import { root, vsixFile } from './lib/paths.mjs';
import { createReport } from './lib/report.mjs';
import { runStep } from './lib/steps.mjs';
import { packExtension } from './lib/vsix.mjs';

const flags = readFlags(['built', 'check'], { 'public-url': publicAddresses });

if (!flags.built) await runStep('Building the extension and the CLI', ['scripts/build.mjs']);
await packExtension(vsixFile, flags['public-url']);
console.log(`${path.relative(root, vsixFile)}: ${(statSync(vsixFile).size / 1024).toFixed(0)} KB`);
if (flags.check) {
  const report = createReport();
  // It needs npm packages, which a new clone does not have yet.
  const { checkInstallations } = await import('./lib/installations.mjs');
  await checkInstallations(report);
  report.end();
}
