// Says what the page consists of. It writes dist/page/, and the kit from which an installed `kubelab page` makes the same.
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { brotliCompressSync, constants } from 'node:zlib';
import { bundleForNode } from './bundle.mjs';
import { dist, root } from './paths.mjs';

export const pageFolder = path.join(dist, 'page');

/** @type {import('esbuild').BuildOptions} */
const browser = { platform: 'browser', target: 'es2022', format: 'iife' };

/** @type {{ entry: string, file: string, shipped: boolean, options: import('esbuild').BuildOptions }[]} */
export const pageBundles = [
  {
    entry: 'extension/page/main.ts',
    file: 'page-code/main.js',
    shipped: true,
    options: { ...browser, alias: { vscode: './extension/page/vscode.ts' } },
  },
  { entry: 'extension/page/files/loader.ts', file: 'page-code/loader.js', shipped: true, options: browser },
  { entry: 'webview/lesson/markdown.ts', file: 'page-code/markdown.js', shipped: true, options: { ...browser, format: 'esm' } },
];

const FOLDERS = ['lessons', 'drills', 'exam-tasks', 'samples'].map((name) => `walkthroughs/${name}`);
const FILES = [
  'dist/host/worker.cjs',
  'dist/web/loader.js',
  'dist/web/parts.json',
  'dist/extension/course.json',
  'dist/extension/exam-tasks.json',
  ...['main', 'lesson', 'exam', 'rehearsal'].map((name) => `dist/webview/${name}.js`),
  'docs/reference/coverage.md',
  'media/cluster-light.svg',
];

export async function writePage() {
  const { siteFiles, writeSite } = await importSource('lab-cluster/command/page/site.ts');
  writeSite(pageFolder, siteFiles(await pageParts()));
}

/** The kit only names the files that the npm package has anyway. Brotli packs the others a fifth tighter than npm would. */
export async function writePageKit() {
  const { files, ...parts } = await pageParts();
  const packed = read('.npmignore').split(/\r?\n/);
  const isInstalled = (file) => packed.includes(`!/${file}`) || packed.includes(`!/${file.split('/', 2).join('/')}/**`);
  const own = Object.fromEntries(Object.entries(files).filter(([file]) => !isInstalled(file)));
  const kit = JSON.stringify({ ...parts, files: own, installed: Object.keys(files).filter(isInstalled) });
  const params = { [constants.BROTLI_PARAM_QUALITY]: 9, [constants.BROTLI_PARAM_LGWIN]: 24 };
  writeFileSync(path.join(dist, 'serve/page-kit.json.br'), brotliCompressSync(kit, { params }));
}

/** The `PageParts` of lab-cluster/command/page/site.ts. */
async function pageParts() {
  const shipped = [...FILES, ...JSON.parse(read('dist/web/parts.json')), ...FOLDERS.flatMap(filesBelow)];
  const files = Object.fromEntries([
    ...shipped.map((file) => [file, read(file)]),
    ...['main.js', 'main.css', 'markdown.js'].map((name) => [`page/${name}`, read(`dist/page-code/${name}`)]),
    ['licences.txt', ['NOTICE', 'LICENSE', 'THIRD-PARTY-NOTICES.md'].map(read).join('\n\n')],
  ]);
  const { outlineHtml } = await importSource('extension/page/frame/outline.ts');
  return { loader: read('dist/page-code/loader.js'), outline: outlineHtml, files };
}

function filesBelow(folder) {
  return readdirSync(path.join(root, folder), { recursive: true, encoding: 'utf8' })
    .map((name) => `${folder}/${name.replaceAll(path.sep, '/')}`)
    .filter((file) => statSync(path.join(root, file)).isFile());
}

function read(file) {
  return readFileSync(path.join(root, file), 'utf8');
}

async function importSource(entry) {
  return import(pathToFileURL(await bundleForNode(entry)).href);
}
