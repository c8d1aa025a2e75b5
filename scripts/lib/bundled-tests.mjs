// Bundles test files before vitest runs them. Vitest alone loads each of their thousand modules one by one, which takes
// three times as long as most tests.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'esbuild';
import { root } from './paths.mjs';
import { testAliases, withTestWindow } from './test-sources.mjs';

/** It exports a function for each test file, which loads that file. */
const LOADERS_FILE = 'loaders.mjs';

/**
 * Writes a file of the same name into `folder` for each test file, which loads the bundled code.
 * `rewrite` may change each source file. It gets the path from the root, and the text.
 */
export async function bundleTests(files, folder, rewrite = (_file, text) => text) {
  await rm(folder, { recursive: true, force: true });
  // esbuild is a Go program. With more memory, it spends less time on garbage collection.
  process.env.GOGC ??= '400';
  const loaders = files.map((file) => `'${file}': () => import('./${file}')`);
  const preloaded = new Set();
  // In one file, each module still runs at its first import. With shared chunks, Node would resolve over 200,000
  // imports.
  await build({
    absWorkingDir: root,
    stdin: { contents: `export default { ${loaders.join(',\n')} };`, resolveDir: root },
    outfile: path.join(folder, 'bundle.mjs'),
    bundle: true,
    format: 'esm',
    platform: 'node',
    target: 'node26',
    packages: 'external',
    alias: testAliases,
    sourcemap: 'linked',
    sourcesContent: false,
    logLevel: 'warning',
    plugins: [keepPlaces(rewrite), preloadWindow(preloaded)],
  });
  const imports = [...preloaded].map((url) => `import ${JSON.stringify(url)};\n`).join('');
  writeFileSync(path.join(folder, LOADERS_FILE), `${imports}export default (await import('./bundle.mjs')).default;\n`);
  for (const file of files) {
    const loadersFile = path.posix.relative(path.posix.dirname(file), LOADERS_FILE);
    mkdirSync(path.dirname(path.join(folder, file)), { recursive: true });
    writeFileSync(path.join(folder, file), `import loaders from '${loadersFile}';\nawait loaders['${file}']();\n`);
  }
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

/**
 * test-window.mjs sets a browser's globals while it loads, so it must finish before the bundle imports any other
 * package.
 */
const preloadWindow = (preloaded) => ({
  name: 'preload-window',
  setup({ onResolve }) {
    onResolve({ filter: /\btest-window\.mjs$/ }, () => {
      const { href } = new URL('test-window.mjs', import.meta.url);
      preloaded.add(href);
      return { path: href, external: true };
    });
  },
});
