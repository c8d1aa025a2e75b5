// Builds all programs: the extension, the workers, the kubelab command, the two pages and the VS Code tests.
// It also renews THIRD-PARTY-NOTICES.md.
// --command builds only the kubelab command, with its page. --sizes prints a table of sizes. --dev keeps names and source maps.
// --workers builds only the cluster's worker with its parts. --page builds only what the page needs, and --page-code only its own code.
// --partly continues when one part does not build.
import { isAscii } from 'node:buffer';
import { readFileSync } from 'node:fs';
import { chmod, copyFile, mkdir, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { courseIndex, examIndex, walkthroughSizes } from './lib/course-index.mjs';
import { duration, mustRun, run } from './lib/exec.mjs';
import { lazyBundles } from './lib/lazy-bundles.mjs';
import { bundledPackages, writeNotices } from './lib/notices.mjs';
import { pageBundles, writePageKit } from './lib/page-build.mjs';
import { dist, out, root } from './lib/paths.mjs';
import { printTable } from './lib/table.mjs';

const flags = new Set(process.argv.slice(2));

const node = { platform: 'node', target: 'node20' };
const browser = { platform: 'browser', target: 'es2022' };

/** One file serves Node's worker and both web workers, because they share almost all code. A browser never runs the modules for Node. */
const WORKER_ENTRY = `'use strict';
const kind = globalThis.kubelabWorker?.kind;
if (kind === undefined) require('./lab-cluster/host/node/worker.ts');
if (kind === 'cluster') require('./lab-cluster/host/web.ts');
if (kind === 'manifests') require('./extension/editor/manifest-web-worker.ts');
`;

/** The bundles with their source files. `shipped` bundles are in the extension's package. */
const bundles = [
  // First, because the others provide the modules that they share.
  ...lazyBundles.map(({ entry, file, options, shipped }) => ({ entry, file, shipped, options: { ...node, format: 'cjs', ...options } })),
  { entry: 'extension/main.ts', file: 'extension/main.cjs', shipped: true, options: { ...node, format: 'cjs', external: ['vscode'] } },
  // VS Code's web extension host loads one file, and no others.
  {
    entry: 'extension/web-main.ts',
    file: 'extension/web.cjs',
    shipped: true,
    options: { ...browser, format: 'cjs', external: ['vscode'] },
  },
  {
    entry: 'extension/lessons/course.ts',
    file: 'extension/course.cjs',
    shipped: true,
    options: { ...node, format: 'cjs', external: ['vscode'] },
  },
  {
    entry: 'extension/editor/manifest-worker.ts',
    file: 'extension/manifest-worker.cjs',
    shipped: true,
    options: { ...node, format: 'cjs' },
  },
  { entry: 'lab-cluster/host/node/worker-launcher.ts', file: 'host/node.cjs', shipped: true, options: { ...node, format: 'cjs' } },
  {
    entry: 'lab-cluster/host/node/worker.ts',
    file: 'host/worker.cjs',
    shipped: true,
    options: { ...node, format: 'cjs', entryPoints: [], stdin: { contents: WORKER_ENTRY, resolveDir: root } },
  },
  { entry: 'lab-cluster/host/browser/loader.ts', file: 'web/loader.js', shipped: true, options: { ...browser, format: 'iife' } },
  {
    entry: 'lab-cluster/command/kubelab.ts',
    file: 'serve/kubelab.cjs',
    shipped: false,
    options: { ...node, format: 'cjs', banner: { js: '#!/usr/bin/env node' } },
  },
  { entry: 'lab-cluster/command/program.ts', file: 'serve/program.cjs', shipped: false, options: { ...node, format: 'cjs' } },
  { entry: 'lab-cluster/command/library/entry.ts', file: 'serve/library.cjs', shipped: false, options: { ...node, format: 'cjs' } },
  { entry: 'webview/main.ts', file: 'webview/main.js', shipped: true, options: { ...browser, format: 'iife' } },
  { entry: 'webview/lesson/main.ts', file: 'webview/lesson.js', shipped: true, options: { ...browser, format: 'iife' } },
  { entry: 'webview/rehearsal/main.ts', file: 'webview/rehearsal.js', shipped: true, options: { ...browser, format: 'iife' } },
  { entry: 'webview/exam/main.ts', file: 'webview/exam.js', shipped: true, options: { ...browser, format: 'iife' } },
  ...pageBundles,
  {
    entry: 'extension/test/suite/index.ts',
    file: 'test/suite.cjs',
    shipped: false,
    options: { ...node, format: 'cjs', external: ['vscode'] },
  },
];

/** One character outside Latin-1 doubles the memory of such a text. esbuild escapes them in strings, but not in regular expressions. */
const LARGE_PROGRAMS = ['serve/program.cjs', 'host/worker.cjs'];

/** Upstream's description of each field. It would be a quarter of each bundle, and most runs do not need it. */
const descriptions = { data: 'lab-cluster/api/generated/descriptions.json', file: 'api/descriptions.json' };

/** Bundles for Node share the descriptions in a separate file, which is read on first use. Browser bundles contain them. */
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

/** The engine for Go's regular expressions is large, and few clusters use it. In this form, V8 compiles it at its first use. */
const lateRegexEngine = {
  name: 'late-regex-engine',
  setup(build) {
    build.onResolve({ filter: /^re2js$/ }, ({ namespace }) => (namespace === 'late' ? undefined : { path: 're2js', namespace: 'late' }));
    build.onLoad({ filter: /./, namespace: 'late' }, () => ({
      contents: `module.exports = { get RE2JS() { return require('re2js').RE2JS; }, get RE2JSException() { return require('re2js').RE2JSException; } };`,
      resolveDir: root,
    }));
  },
};

await generate();
const esbuild = await import('esbuild');
await mkdir(path.join(dist, 'api'), { recursive: true });
await copyFile(path.join(root, descriptions.data), path.join(dist, descriptions.file));
const built = [];
const broken = [];
for (const bundle of bundles) {
  if (flags.has('--command') && !bundle.file.startsWith('serve/') && !isOfPage(bundle)) continue;
  if (flags.has('--workers') && !isOfWorker(bundle)) continue;
  if (flags.has('--page') && !isOfPage(bundle)) continue;
  if (flags.has('--page-code') && !bundle.file.startsWith('page-code/')) continue;
  try {
    built.push(await build(bundle));
  } catch (error) {
    broken.push(bundle.entry);
    console.error(`${bundle.entry} does not build:\n${error.message}`);
  }
}
if (flags.has('--workers')) process.exit(broken.length);
await writeFile(path.join(dist, 'extension/course.json'), JSON.stringify(courseIndex()));
await writeFile(path.join(dist, 'extension/exam-tasks.json'), JSON.stringify(examIndex()));
if (flags.has('--page') || flags.has('--page-code')) process.exit(broken.length);
if (!flags.has('--command')) await writeFile(path.join(dist, 'extension/walkthroughs.json'), JSON.stringify(walkthroughSizes()));
if (!flags.has('--command') && broken.length === 0) {
  writeNotices(built.filter(({ file, shipped }) => shipped || file.startsWith('serve/')).flatMap(({ packages }) => packages));
}
await copyFile(path.join(root, 'lab-cluster/command/library/public-types.ts'), path.join(dist, 'serve/library.d.cts'));
if (broken.length === 0) await writePageKit();
await saveCompiledCode();
if (flags.has('--sizes')) printTable(['bundle', 'KB', 'KB gzipped', 'built in'], built.map(sizeRow));
if (broken.length > 0 && !flags.has('--partly')) process.exit(1);
await mkdir(out, { recursive: true });
await writeFile(path.join(out, 'sizes.json'), JSON.stringify(built.map(({ file, bytes, gzipped }) => ({ file, bytes, gzipped }))));

function isOfWorker({ file, shipped }) {
  return shipped && (/^(host\/|web\/loader)/.test(file) || lazyBundles.some((part) => part.file === file));
}

function isOfPage(bundle) {
  return isOfWorker(bundle) || /^(webview|page-code)\//.test(bundle.file);
}

/** Generates the code that is not committed, such as the descriptions of fields. */
async function generate() {
  await mustRun(process.execPath, ['scripts/generate.mjs']);
}

async function build({ entry, file, shipped, options }) {
  const started = performance.now();
  const outfile = path.join(dist, file);
  const result = await esbuild.build({
    absWorkingDir: root,
    entryPoints: [entry],
    outfile,
    bundle: true,
    minify: !file.startsWith('test/') && !flags.has('--dev'),
    sourcemap: flags.has('--dev') ? 'linked' : false,
    // THIRD-PARTY-NOTICES.md has the licences.
    legalComments: 'none',
    metafile: true,
    logLevel: 'silent',
    plugins: options.platform === 'node' ? [sharedDescriptions, lateRegexEngine, ...lazyBundles.map(({ loader }) => loader)] : [],
    ...options,
  });
  for (const warning of result.warnings) console.warn(`${entry}: ${warning.text}`);
  if (file === 'host/worker.cjs') await writeWorkerParts(result.metafile.outputs[`dist/${file}`].imports);
  if (options.banner) await chmod(outfile, 0o755);
  const code = readFileSync(outfile);
  if (LARGE_PROGRAMS.includes(file) && !flags.has('--dev') && !isAscii(code))
    console.warn(`dist/${file} is not ASCII, so it loads more slowly. In regular expressions, write other characters as \\uXXXX.`);
  return {
    file,
    shipped,
    packages: bundledPackages(result.metafile),
    bytes: code.length,
    gzipped: gzipSync(code).length,
    ms: performance.now() - started,
  };
}

/** A browser cannot list a folder, so this file names what the worker may load. */
async function writeWorkerParts(imports) {
  const parts = imports.flatMap(({ path: name }) => (name.startsWith('../') ? [name.replace('..', 'dist')] : []));
  await mkdir(path.join(dist, 'web'), { recursive: true });
  await writeFile(path.join(dist, 'web/parts.json'), JSON.stringify([...new Set(parts)].sort()));
}

/** Starts the program once and saves V8's compiled code. Without it the command works but starts more slowly. */
async function saveCompiledCode() {
  for (const file of ['run.v8', 'program.v8', 'commands.v8', 'programs.v8']) await rm(path.join(dist, 'serve', file), { force: true });
  const { code, output } = await run(process.execPath, ['scripts/keep-compiled.mjs', path.join(dist, 'serve/program.cjs')]);
  if (code !== 0) console.warn(`could not save the compiled code of the command:\n${output}`);
}

function sizeRow({ file, bytes, gzipped, ms }) {
  return [`dist/${file}`, (bytes / 1024).toFixed(1), (gzipped / 1024).toFixed(1), duration(ms)];
}
