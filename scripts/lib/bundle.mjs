// Bundles TypeScript programs into single files for Node.
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { build } from 'esbuild';
import { dist, root } from './paths.mjs';

/** The extension runs in the Node that VS Code brings. This is that of the oldest VS Code in `engines`. */
export const NODE_OF_VS_CODE = 'node20';

/**
 * Bundles `entry` into dist/ under the same path, and returns the path of the bundle. With another `checkout`, the file
 * of this one imports the code of the other, and the bundle is written there.
 */
export async function bundleForNode(entry, checkout = root) {
  const outfile = path.join(checkout, 'dist', entry.replace(/\.ts$/, '.mjs'));
  const { contents, resolveDir } = placedIn(checkout, entry, await readFile(path.join(root, entry), 'utf8'));
  await build({
    absWorkingDir: checkout,
    stdin: { contents, resolveDir, sourcefile: path.basename(entry), loader: 'ts' },
    outfile,
    bundle: true,
    platform: 'node',
    target: 'node26',
    format: 'esm',
    packages: 'external',
    sourcemap: 'inline',
    logLevel: 'warning',
  });
  return outfile;
}

/**
 * Commit 4d571cf, which the benchmarks compare with, has them in `lab-cluster/bench/` and their fixtures in
 * `lab-cluster/testing/`. Commit 7dcde67c6 calls the CLI's folder `command`.
 */
function placedIn(checkout, entry, contents) {
  const earlier = path.join(checkout, 'lab-cluster/bench');
  const hasCli = existsSync(path.join(checkout, 'lab-cluster/cli'));
  if (!existsSync(earlier)) {
    const resolveDir = path.dirname(path.join(checkout, entry));
    return { contents: hasCli ? contents : contents.replaceAll('/cli/', '/command/'), resolveDir };
  }
  return {
    contents: contents.replaceAll("'../../", "'../").replaceAll("'../fixtures/", "'../testing/"),
    resolveDir: earlier,
  };
}

/** Bundles a program that runs inside the extension host. */
export async function bundleForHost(entry) {
  const outfile = path.join(dist, entry.replace(/\.ts$/, '.cjs'));
  /** @type {import('esbuild').BuildOptions} */
  const options = { absWorkingDir: root, entryPoints: [entry], outfile, bundle: true, logLevel: 'warning' };
  await build({ ...options, platform: 'node', target: NODE_OF_VS_CODE, format: 'cjs', external: ['vscode'] });
  return outfile;
}
