// Packs the CLI and its library for npm.
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { detailsPage, publicAddresses } from './details-page.mjs';
import { cleanEnv, mustRun } from './exec.mjs';
import { inCopyOf, manifest } from './manifest.mjs';
import { commandManifest } from './package-manifests.mjs';
import { root } from './paths.mjs';

/** Returns the package's `filename` in `folder`, its `files`, and its `size` in bytes. It first completes the build. */
export async function packCommand(folder, publicUrl) {
  const read = (name) => readFileSync(path.join(root, name), 'utf8');
  await mustRun(process.execPath, ['scripts/build/build.mjs', '--command', '--small']);
  const listed = [...read('.npmignore').matchAll(/^!\/(.+)/gm)].map(([, pattern]) => pattern);
  // The list also names each folder above a file.
  const included = listed.filter((name) => !listed.some((other) => other.startsWith(`${name}/`)));
  const names = included.map((pattern) => pattern.replace(/\/[^/]*\*.*/, ''));
  return inCopyOf(['.npmignore', 'LICENSE', ...names], commandManifest(manifest, publicUrl), async (cwd) => {
    writeFileSync(
      path.join(cwd, 'README.md'),
      detailsPage(read('media/npm-readme.md'), publicUrl && publicAddresses(publicUrl)),
    );
    const { output } = await mustRun('npm', ['pack', '--json', '--pack-destination', folder], { cwd, env: cleanEnv() });
    return Object.values(JSON.parse(/^[[{]$.*^[\]}]$/ms.exec(output)[0]))[0];
  });
}
