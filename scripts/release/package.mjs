// npm run tool -- package: builds the extension and the CLI, and creates dist/kubelab.vsix, which VS Code can install.
//   --built            use the existing build
//   --check            also test the installation of the extension and the CLI outside the checkout
//   --check-git        also test the installation of the CLI from Git
//   --packaged         use the existing build and .vsix
//   --public-url URL   the public address of this repository. With it, the extension's details page has pictures and
//                      links
import { statSync } from 'node:fs';
import path from 'node:path';
import { publicAddresses } from '../lib/details-page.mjs';
import { readFlags } from '../lib/flags.mjs';
import { root, vsixFile } from '../lib/paths.mjs';
import { createReport } from '../lib/report.mjs';
import { runStep } from '../lib/steps.mjs';
import { packExtension } from '../lib/vsix.mjs';

const flags = readFlags(['built', 'packaged', 'check', 'check-git'], { 'public-url': publicAddresses });

if (!flags.built && !flags.packaged) await runStep('Building the extension and the CLI', ['scripts/build/build.mjs']);
if (!flags.packaged) await packExtension(vsixFile, flags['public-url']);
console.log(`${path.relative(root, vsixFile)}: ${(statSync(vsixFile).size / 1000).toFixed(0)} kB`);
if (flags.check || flags['check-git']) {
  const report = createReport();
  // It needs npm packages, which a new clone does not have yet.
  const { checkInstallations, GIT_CHECKS, PACKAGE_CHECKS } = await import('../lib/installations.mjs');
  if (flags.check) await checkInstallations(PACKAGE_CHECKS, report);
  if (flags['check-git']) await checkInstallations(GIT_CHECKS, report);
  report.end();
}
