// Packs the built extension for VS Code.
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { detailsPage, publicAddresses } from './details-page.mjs';
import { mustRun } from './exec.mjs';
import { inCopyOf, manifest } from './manifest.mjs';
import { extensionManifest } from './package-manifests.mjs';
import { dist, root } from './paths.mjs';
import { packageProgram } from './programs.mjs';

export async function packExtension(file, publicUrl) {
  const read = (name) => readFileSync(path.join(root, name), 'utf8');
  writeFileSync(
    path.join(dist, 'details.md'),
    detailsPage(read('media/details.md'), publicUrl && publicAddresses(publicUrl)),
  );
  // In the checkout, vsce would test each file against each pattern, also the whole VS Code in .cache.
  const included = [...read('.vscodeignore').matchAll(/^!(.+)/gm)].map(([, pattern]) =>
    pattern.replace(/\/[^/]*\*.*/, ''),
  );
  const words = [
    'package',
    '--no-dependencies',
    '--readme-path',
    'dist/details.md',
    '--allow-missing-repository',
    '--out',
    file,
  ];
  await inCopyOf(['.vscodeignore', ...included], extensionManifest(manifest, publicUrl), (cwd) =>
    mustRun(packageProgram('@vscode/vsce', 'vsce'), words, { cwd }),
  );
}
