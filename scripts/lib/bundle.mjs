// Bundles TypeScript programs into single files for Node 20.
import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { build } from 'esbuild';
import { dist, root } from './paths.mjs';

/**
 * Bundles `entry` into dist/ under the same path, and returns the path of the bundle. With another `checkout`, the file of this one
 * imports the code of the other, and the bundle is written there.
 */
export async function bundleForNode(entry, checkout = root) {
  const outfile = path.join(checkout, 'dist', entry.replace(/\.ts$/, '.mjs'));
  const contents = await readFile(path.join(root, entry), 'utf8');
  const resolveDir = path.dirname(path.join(checkout, entry));
  await build({
    absWorkingDir: checkout,
    stdin: { contents, resolveDir, sourcefile: path.basename(entry), loader: 'ts' },
    outfile,
    bundle: true,
    platform: 'node',
    target: 'node20',
    format: 'esm',
    packages: 'external',
    sourcemap: 'inline',
    logLevel: 'warning',
  });
  return outfile;
}

/** Bundles a program that runs inside the extension host. */
export async function bundleForHost(entry) {
  const outfile = path.join(dist, entry.replace(/\.ts$/, '.cjs'));
  /** @type {import('esbuild').BuildOptions} */
  const options = { absWorkingDir: root, entryPoints: [entry], outfile, bundle: true, logLevel: 'warning' };
  await build({ ...options, platform: 'node', target: 'node20', format: 'cjs', external: ['vscode'] });
  return outfile;
}
