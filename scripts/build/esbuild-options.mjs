// Gives esbuild's options for a bundle, with the plugins that the bundles share.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { lazyBundles, lazyInBrowsers } from '../lib/lazy-bundles.mjs';
import { dist, root } from '../lib/paths.mjs';
import { latePackages } from './late-packages.mjs';
import { narrowIndex } from './narrow-index.mjs';

/** These contain nearly all of the lab. */
export const LARGE_PROGRAMS = ['serve/program.cjs', 'host/worker.cjs'];

/** Upstream's description of each field. It would be a quarter of each bundle, and most runs do not need it. */
export const descriptions = { data: 'lab-cluster/api/generated/descriptions.json', file: 'api/descriptions.json' };

/**
 * Bundles for Node share the descriptions in a separate file, which is read on first use. Browser bundles contain them.
 */
const sharedDescriptions = {
  name: 'shared-descriptions',
  setup(build) {
    const fromBundle = `../${descriptions.file}`;
    build.onLoad({ filter: /[\\/]api[\\/]generated[\\/]descriptions\.ts$/ }, () => ({
      contents: `export const descriptions = () => require('${fromBundle}');`,
    }));
    build.onResolve({ filter: /descriptions\.json$/ }, () => ({ path: fromBundle, external: true }));
  },
};

/** `kubelab help` in the simulated terminal reads the same file as the manual's tab. */
const sharedManual = {
  name: 'shared-manual',
  setup(build) {
    build.onLoad({ filter: /[\\/]shipped-manual\.ts$/ }, () => ({
      contents: `export const shippedManual = () => require('../manual/manual.json');`,
    }));
    build.onResolve({ filter: /manual\.json$/ }, ({ path: name }) => ({ path: name, external: true }));
  },
};

/**
 * The engine for Go's regular expressions is large, and few clusters use it. In this form, V8 compiles it at its first
 * use.
 */
const lateRegexEngine = {
  name: 'late-regex-engine',
  setup(build) {
    build.onResolve({ filter: /^re2js$/ }, ({ namespace }) =>
      namespace === 'late' ? undefined : { path: 're2js', namespace: 'late' },
    );
    build.onLoad({ filter: /./, namespace: 'late' }, () => ({
      contents: `module.exports = { get RE2JS() { return require('re2js').RE2JS; }, get RE2JSException() { return require('re2js').RE2JSException; } };`,
      resolveDir: root,
    }));
  },
};

/** bcryptjs imports Node's crypto only to make a salt. We pass our own, and helm must also load in a browser. */
const bcryptWithoutNode = {
  name: 'bcrypt-without-node',
  setup(build) {
    build.onResolve({ filter: /^crypto$/ }, ({ importer }) =>
      /[\\/]bcryptjs[\\/]/.test(importer) ? { path: 'crypto', namespace: 'left-out' } : undefined,
    );
    build.onLoad({ filter: /./, namespace: 'left-out' }, () => ({ contents: 'export default undefined;' }));
  },
};

/** esbuild leaves a style sheet as it is if the code imports it as text. */
const compactStyles = {
  name: 'compact-styles',
  setup(build) {
    build.onLoad({ filter: /\.css$/ }, async ({ path: file, with: { type } }) => {
      if (type !== 'text') return undefined;
      const options = { loader: 'css', minifyWhitespace: true, sourcefile: file };
      const { code, warnings } = await build.esbuild.transform(readFileSync(file, 'utf8'), options);
      return { contents: code, loader: 'text', warnings };
    });
  },
};

/** @returns {import('esbuild').BuildOptions & { metafile: true }} */
export function esbuildOptions({ entry, file, options, rareParts = [] }, { isDev, commit }) {
  const loaders = lazyBundles.map((part) => (rareParts.includes(part.file) ? part.rareLoader : part.loader));
  const usual =
    options.platform === 'node'
      ? [sharedDescriptions, sharedManual, lateRegexEngine, ...loaders]
      : lazyInBrowsers.map(({ browserLoader }) => browserLoader);
  return {
    absWorkingDir: root,
    entryPoints: [entry],
    outfile: path.join(dist, file),
    bundle: true,
    minify: !file.startsWith('test/') && !isDev,
    sourcemap: isDev ? 'linked' : false,
    // A debugger reads the sources from the checkout.
    sourcesContent: false,
    define: { BUILD_COMMIT: JSON.stringify(commit) ?? 'undefined' },
    // THIRD-PARTY-NOTICES.md has the licences.
    legalComments: 'none',
    metafile: true,
    logLevel: 'silent',
    ...options,
    plugins: [
      latePackages,
      bcryptWithoutNode,
      ...(options.plugins ?? usual),
      compactStyles,
      ...(LARGE_PROGRAMS.includes(file) ? [] : [narrowIndex(path.join(root, 'lab-cluster/index.ts'))]),
    ],
  };
}

/** Undefined without Git, and in a downloaded copy, which may lie inside another repository. */
export function currentCommit() {
  if (!existsSync(path.join(root, '.git'))) return undefined;
  const { status, stdout } = spawnSync('git', ['rev-parse', 'HEAD'], { cwd: root, encoding: 'utf8' });
  return status === 0 ? stdout.slice(0, 7) : undefined;
}
