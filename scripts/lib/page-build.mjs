// Says what the page consists of. It writes dist/page/, and the kit from which an installed `kubelab page` makes the
// same.
import { readdirSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { lazyInBrowsers } from './lazy-bundles.mjs';
import { dist, root } from './paths.mjs';

export const pageFolder = path.join(dist, 'page');
export const pageKit = path.join(dist, 'serve/page-kit.json.br');
/** This quality of Brotli saves seconds, for files that stay on this computer. */
export const QUICK_QUALITY = 3;

/** @type {import('esbuild').BuildOptions} */
const browser = { platform: 'browser', target: 'es2022', format: 'iife' };
/** @type {import('esbuild').BuildOptions} */
const forThisScript = { platform: 'node', target: 'node26', format: 'esm', packages: 'external', plugins: [] };

/** @type {{ entry: string, file: string, shipped: boolean, options: import('esbuild').BuildOptions }[]} */
export const pageBundles = [
  {
    entry: 'extension/web-app/main.ts',
    file: 'page-code/main.js',
    shipped: true,
    options: { ...browser, alias: { vscode: './extension/web-app/vscode.ts' } },
  },
  { entry: 'extension/web-app/early/main.ts', file: 'page-code/early.js', shipped: true, options: browser },
  {
    entry: 'extension/web-app/offline/service-worker.ts',
    file: 'page-code/service-worker.js',
    shipped: true,
    options: browser,
  },
  { entry: 'extension/web-app/loader/served.ts', file: 'page-code/served.js', shipped: true, options: browser },
  {
    entry: 'extension/web-app/loader/single-file.ts',
    file: 'page-code/single-file.js',
    shipped: true,
    options: browser,
  },
  {
    entry: 'webview/lesson/markdown.ts',
    file: 'page-code/markdown.js',
    shipped: true,
    options: { ...browser, format: 'esm' },
  },
  { entry: 'lab-cluster/cli/page/site.ts', file: 'page-code/site.mjs', shipped: false, options: forThisScript },
  {
    entry: 'extension/web-app/frame/outline.ts',
    file: 'page-code/outline.mjs',
    shipped: false,
    options: forThisScript,
  },
];

const HOME_PICTURE = 'media/manual/home.png';
const FOLDERS = ['lessons', 'drills', 'exam-tasks', 'samples'].map((name) => `walkthroughs/${name}`);
const FILES = [
  'dist/host/worker.cjs',
  'dist/web/loader.js',
  'dist/web/parts.json',
  'dist/extension/course.json',
  'dist/extension/exam-tasks.json',
  'dist/extension/paths.json',
  ...['home', 'main', 'boxes', 'lesson', 'tour', 'exam', 'rehearsal', 'manual', 'app-page', 'events'].map(
    (name) => `dist/webview/${name}.js`,
  ),
  ...lazyInBrowsers.map(({ file }) => `dist/${file}`),
  'dist/manual/manual.json',
  'dist/manual/examples.json',
  'media/cluster-light.svg',
];

/**
 * `quality` is that of Brotli, by default a high one. With `pageUrl`, links to the page get a picture. Returns the
 * files by their names.
 */
export async function writePage(quality, pageUrl) {
  const { siteFiles, writeSite } = await importBuilt('site.mjs');
  const preview = pageUrl === undefined ? undefined : { pageUrl, picture: readFileSync(path.join(root, HOME_PICTURE)) };
  const files = siteFiles({ ...(await pageParts(filesBelow('dist/manual/pictures'))), preview }, quality);
  writeSite(pageFolder, files);
  return files;
}

/**
 * The kit only names the files that the npm package has anyway. It lacks the manual's pictures, which would add a
 * quarter to it.
 */
export async function writePageKit(quality) {
  const { files, ...parts } = await pageParts();
  const packed = read('.npmignore').split(/\r?\n/);
  const isInstalled = (file) => packed.includes(`!/${file}`) || packed.includes(`!/${file.split('/', 2).join('/')}/**`);
  const own = Object.fromEntries(Object.entries(files).filter(([file]) => !isInstalled(file)));
  const kit = JSON.stringify({ ...parts, files: own, installed: Object.keys(files).filter(isInstalled) });
  const { tightlyPacked } = await importBuilt('site.mjs');
  // A test may read the kit while it is packed again for the npm package.
  const draft = `${pageKit}.${process.pid}`;
  writeFileSync(draft, tightlyPacked(kit, quality));
  renameSync(draft, pageKit);
}

/** The `PageParts` of lab-cluster/cli/page/site.ts. */
async function pageParts(pictures = []) {
  const shipped = [...FILES, ...pictures, ...JSON.parse(read('dist/web/parts.json')), ...FOLDERS.flatMap(filesBelow)];
  const files = Object.fromEntries([
    ...shipped.map((file) => [file, read(file)]),
    ...['early.js', 'early.css', 'main.js', 'main.css', 'markdown.js'].map((name) => [
      `page/${name}`,
      read(`dist/page-code/${name}`),
    ]),
    ['licences.txt', ['NOTICE', 'LICENSE', 'THIRD-PARTY-NOTICES.md'].map(read).join('\n\n')],
  ]);
  const { outlineHtml } = await importBuilt('outline.mjs');
  return {
    loaders: {
      served: read('dist/page-code/served.js'),
      singleFile: read('dist/page-code/single-file.js'),
      serviceWorker: read('dist/page-code/service-worker.js'),
    },
    outline: outlineHtml,
    files,
  };
}

function filesBelow(folder) {
  return readdirSync(path.join(root, folder), { recursive: true, encoding: 'utf8' })
    .map((name) => `${folder}/${name.replaceAll(path.sep, '/')}`)
    .filter((file) => statSync(path.join(root, file)).isFile());
}

function read(file) {
  return readFileSync(path.join(root, file), 'utf8');
}

function importBuilt(name) {
  return import(pathToFileURL(path.join(dist, 'page-code', name)).href);
}
