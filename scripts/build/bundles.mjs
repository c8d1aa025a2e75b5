// Lists the bundles, and says which of them each part of the product needs.
import { NODE_OF_VS_CODE } from '../lib/bundle.mjs';
import { boxesOfView, lazyBundles, lazyInBrowsers } from '../lib/lazy-bundles.mjs';
import { pageBundles } from '../lib/page-build.mjs';
import { root } from '../lib/paths.mjs';

// The CLI shares its worker and its lazy bundles with the extension.
const node = { platform: 'node', target: NODE_OF_VS_CODE };
const browser = { platform: 'browser', target: 'es2022' };

/**
 * One file serves Node's worker and both web workers, because they share almost all code. A browser never runs the
 * modules for Node.
 */
const WORKER_ENTRY = `'use strict';
const kind = globalThis.kubelabWorker?.kind;
if (kind === undefined) require('./lab-cluster/host/node/worker.ts');
if (kind === 'cluster') require('./lab-cluster/host/web.ts');
if (kind === 'manifests') require('./extension/editor/manifest-web-worker.ts');
`;

/**
 * Users get the `shipped` bundles in the extension or the web app. `shared` has the modules that a lazy bundle takes
 * from its program. The shared modules of a program's `rareParts` run only when such a part is loaded.
 * @type {{ entry: string, file: string, shipped: boolean, shared?: Set<string>, loaders?: { source: string }[],
 * rareParts?: string[], options: object }[]}
 */
const bundles = [
  // First, because the others provide the modules that they share.
  ...lazyBundles.map(({ entry, file, options, shipped, shared }) => ({
    entry,
    file,
    shipped,
    shared,
    options: { ...node, format: 'cjs', ...options },
  })),
  {
    entry: 'extension/main.ts',
    file: 'extension/main.cjs',
    shipped: true,
    options: { ...node, format: 'cjs', external: ['vscode'] },
  },
  // VS Code's web extension host loads one file, and has no `require` for others.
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
  {
    entry: 'lab-cluster/host/node/worker-launcher.ts',
    file: 'host/node.cjs',
    shipped: true,
    options: { ...node, format: 'cjs' },
  },
  {
    entry: 'lab-cluster/host/node/worker.ts',
    file: 'host/worker.cjs',
    shipped: true,
    options: { ...node, format: 'cjs', entryPoints: [], stdin: { contents: WORKER_ENTRY, resolveDir: root } },
  },
  {
    entry: 'lab-cluster/host/browser/loader.ts',
    file: 'web/loader.js',
    shipped: true,
    options: { ...browser, format: 'iife' },
  },
  {
    entry: 'lab-cluster/cli/kubelab.ts',
    file: 'serve/kubelab.cjs',
    shipped: false,
    options: { ...node, format: 'cjs', banner: { js: '#!/usr/bin/env node' } },
  },
  {
    entry: 'lab-cluster/cli/program.ts',
    file: 'serve/program.cjs',
    shipped: false,
    options: { ...node, format: 'cjs' },
  },
  {
    entry: 'lab-cluster/cli/small-program.ts',
    file: 'serve/small.cjs',
    shipped: false,
    // It builds the images of a project, and shares all programs of a node.
    rareParts: ['computer/docker.cjs'],
    options: { ...node, format: 'cjs' },
  },
  {
    entry: 'lab-cluster/cli/rehearsal/thread-entry.ts',
    file: 'serve/thread.cjs',
    shipped: false,
    options: { ...node, format: 'cjs' },
  },
  {
    entry: 'lab-cluster/cli/library/entry.ts',
    file: 'serve/library.cjs',
    shipped: false,
    options: { ...node, format: 'cjs' },
  },
  { ...boxesOfView, options: { ...browser, format: 'cjs', ...boxesOfView.options } },
  {
    entry: 'webview/main.ts',
    file: 'webview/main.js',
    shipped: true,
    options: { ...browser, format: 'iife', plugins: [boxesOfView.viewLoader] },
  },
  {
    entry: 'webview/lesson/main.ts',
    file: 'webview/lesson.js',
    shipped: true,
    options: { ...browser, format: 'iife' },
  },
  { entry: 'webview/tour/main.ts', file: 'webview/tour.js', shipped: true, options: { ...browser, format: 'iife' } },
  {
    entry: 'webview/rehearsal/main.ts',
    file: 'webview/rehearsal.js',
    shipped: true,
    options: { ...browser, format: 'iife' },
  },
  {
    entry: 'webview/app-page/main.ts',
    file: 'webview/app-page.js',
    shipped: true,
    options: { ...browser, format: 'iife' },
  },
  {
    entry: 'webview/events/main.ts',
    file: 'webview/events.js',
    shipped: true,
    options: { ...browser, format: 'iife' },
  },
  { entry: 'webview/home/main.ts', file: 'webview/home.js', shipped: true, options: { ...browser, format: 'iife' } },
  {
    entry: 'webview/manual/main.ts',
    file: 'webview/manual.js',
    shipped: true,
    options: { ...browser, format: 'iife' },
  },
  { entry: 'webview/exam/main.ts', file: 'webview/exam.js', shipped: true, options: { ...browser, format: 'iife' } },
  {
    entry: 'lab-cluster/cli/demo/show-flow.ts',
    file: 'demo/show-flow.cjs',
    shipped: false,
    options: { ...node, format: 'cjs' },
  },
  ...pageBundles,
  {
    entry: 'extension/test/suite/index.ts',
    file: 'test/suite.cjs',
    shipped: false,
    options: { ...node, format: 'cjs', external: ['vscode'] },
  },
];

const isLazy = (file) => lazyBundles.some((bundle) => bundle.file === file);
const isOfWorker = ({ file, shipped }) => shipped && (isLazy(file) || /^(host|web)\//.test(file));
const isDemo = ({ file }) => file.startsWith('demo/');
const isPageCode = ({ file }) => file.startsWith('page-code/');
const isOfPage = (bundle) => isOfWorker(bundle) || isPageCode(bundle) || bundle.file.startsWith('webview/');

/** Each name is a flag of the build. */
export const PARTS = {
  extension: (bundle) => bundle.shipped && !isPageCode(bundle),
  // `kubelab page` writes the web app.
  command: (bundle) => bundle.file.startsWith('serve/') || isOfPage(bundle),
  page: isOfPage,
  'page-code': (bundle) => isPageCode(bundle) || lazyInBrowsers.some(({ file }) => file === bundle.file),
  workers: isOfWorker,
  demo: (bundle) => isDemo(bundle) || isLazy(bundle.file),
};

/** Without names, it returns all bundles but the demo, which only `npm start` runs. */
export function bundlesOf(parts) {
  return bundles.filter((bundle) => (parts.length === 0 ? !isDemo(bundle) : parts.some((part) => PARTS[part](bundle))));
}
