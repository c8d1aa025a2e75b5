// Bundles test files before vitest runs them. Vitest alone loads each of their thousand modules one by one, which takes three times
// as long as most tests.
import { readdirSync, readFileSync } from 'node:fs';
import { rename, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'esbuild';
import { root } from './paths.mjs';
import { testAliases, withTestWindow } from './test-sources.mjs';

const folders = ['lab-cluster', 'extension', 'webview', 'walkthroughs', 'scripts'];

/** Returns the test files whose path contains one of `words`, or all. */
export function testFiles(words) {
  const files = folders.flatMap((folder) =>
    readdirSync(path.join(root, folder), { recursive: true, encoding: 'utf8' })
      .filter((file) => file.endsWith('.test.ts') && !file.includes('node_modules'))
      .map((file) => path.posix.join(folder, file.replaceAll(path.sep, '/'))),
  );
  const wanted = words.map((word) => path.posix.normalize(word.replaceAll(path.sep, '/')));
  return files.filter((file) => wanted.length === 0 || wanted.some((word) => file.includes(word))).sort();
}

/**
 * Writes a file of the same name into `folder` for each test file, which loads the bundled code.
 * `rewrite` may change each source file. It gets the path from the root, and the text.
 */
export async function bundleTests(files, folder, rewrite = (_file, text) => text) {
  await rm(folder, { recursive: true, force: true });
  // esbuild is a Go program. With more memory, it spends less time on garbage collection.
  process.env.GOGC ??= '400';
  await build({
    absWorkingDir: root,
    entryPoints: files,
    outdir: folder,
    outbase: '.',
    outExtension: { '.js': '.mjs' },
    chunkNames: 'chunks/[hash]',
    bundle: true,
    splitting: true,
    format: 'esm',
    platform: 'node',
    target: 'node20',
    packages: 'external',
    alias: testAliases,
    sourcemap: 'linked',
    sourcesContent: false,
    logLevel: 'warning',
    plugins: [keepPlaces(rewrite), oneWindow],
  });
  await Promise.all(
    files.map(async (file) => {
      const bundled = path.join(folder, file.replace(/\.ts$/, '.mjs'));
      const code = bundled.replace(/\.test\.mjs$/, '.bundle.mjs');
      await rename(bundled, code);
      await writeFile(path.join(folder, file), `import './${path.basename(code)}';\n`);
    }),
  );
}

/** Files that tests read stand beside their source, so `import.meta` names the place of the source. */
const keepPlaces = (rewrite) => ({
  name: 'keep-places',
  setup({ onLoad }) {
    onLoad({ filter: /\.ts$|[\\/]paths\.mjs$/ }, ({ path: file }) => {
      const text = readFileSync(file, 'utf8');
      const contents = withTestWindow(rewrite(path.relative(root, file).replaceAll(path.sep, '/'), text))
        .replaceAll('import.meta.url', JSON.stringify(pathToFileURL(file).href))
        .replaceAll('import.meta.dirname', JSON.stringify(path.dirname(file)));
      return contents === text ? undefined : { contents, loader: 'ts' };
    });
  },
});

/** test-window.mjs stays outside the bundle, whose chunks load in any order. */
const oneWindow = {
  name: 'one-window',
  setup({ onResolve }) {
    onResolve({ filter: /\btest-window\.mjs$/ }, () => ({ path: new URL('test-window.mjs', import.meta.url).href, external: true }));
  },
};
