// npm run release: builds the .vsix, the npm package and the web app into dist/release/, with SHA256SUMS. It publishes
// nothing. The web app comes as one HTML file, and as a ZIP file for a web server.
//   --public-url URL   the public address of this repository, for the links and pictures of the packages
import { createHash } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { zipSync } from 'fflate';
import { expectNoDeadLinks } from '../lib/dead-links.mjs';
import { publicAddresses } from '../lib/details-page.mjs';
import { run } from '../lib/exec.mjs';
import { readFlags } from '../lib/flags.mjs';
import { manifest } from '../lib/manifest.mjs';
import { packCommand } from '../lib/npm-package.mjs';
import { writePage } from '../lib/page-build.mjs';
import { dist } from '../lib/paths.mjs';
import { runStep, step } from '../lib/steps.mjs';
import { printTable } from '../lib/table.mjs';
import { packExtension } from '../lib/vsix.mjs';

const { 'public-url': publicUrl } = readFlags([], { 'public-url': publicAddresses });
const folder = path.join(dist, 'release');
const fileWith = (ending) => path.join(folder, `${manifest.name}-${manifest.version}${ending}`);

rmSync(folder, { recursive: true, force: true });
mkdirSync(folder, { recursive: true });
await runStep(`Building ${manifest.name} ${manifest.version}`, ['scripts/build/build.mjs', '--extension', '--command']);
await step('Packing the extension', () => packExtension(fileWith('.vsix'), publicUrl));
await step('Packing the npm package', () => packCommand(folder, publicUrl));
await step('Packing the web app', packWebApp);
for (const name of readdirSync(folder)) expectNoDeadLinks(path.join(folder, name));

const files = readdirSync(folder).map((name) => ({ name, bytes: readFileSync(path.join(folder, name)) }));
const sums = files.map(({ name, bytes }) => `${createHash('sha256').update(bytes).digest('hex')}  ${name}\n`);
writeFileSync(path.join(folder, 'SHA256SUMS'), sums.join(''));
printTable(
  ['in dist/release, with SHA256SUMS', 'MB'],
  files.map(({ name, bytes }) => [name, (bytes.length / 1e6).toFixed(2)]),
);
const changes = await run('git', ['status', '--porcelain', '.']);
if (changes.code === 0 && changes.output !== '')
  console.warn('warning: these files contain changes that are not committed');

async function packWebApp() {
  const site = await writePage();
  writeFileSync(fileWith('.html'), site.get('kubelab.html'));
  writeFileSync(fileWith('-web.zip'), zipSync(Object.fromEntries(site)));
}
