// Builds the development page, serves it on 127.0.0.1, and opens it in Chromium.
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { chromium } from 'playwright-core';
import { boxesOfView } from '../../scripts/lib/lazy-bundles.mjs';

const here = path.dirname(fileURLToPath(import.meta.url));
const types = { '.html': 'text/html', '.json': 'application/json', '.js': 'text/javascript', '.yaml': 'text/yaml' };

/** Serves the page, and opens it in a browser of its own. Tests get their browser from Playwright Test instead. */
export async function servePage(out, executablePath = process.env.CHROMIUM ?? '/usr/bin/chromium') {
  const site = await serveFiles(out);
  const browser = await chromium.launch({ executablePath, args: ['--no-sandbox', '--font-render-hinting=none'] });
  return {
    addFile: site.addFile,
    async open(hash, viewport, deviceScaleFactor = 1) {
      const page = await browser.newPage({ viewport, deviceScaleFactor });
      page.setDefaultTimeout(120_000);
      return { page, errors: await openState(page, site.url, hash) };
    },
    async close() {
      await browser.close();
      site.close();
    },
  };
}

/** `hash` selects the state (dev.ts, exam-states.ts). Returns a list that collects the errors of the page. */
export async function openState(page, url, hash) {
  const errors = [];
  page.on('pageerror', (error) => errors.push(String(error)));
  page.on('console', (message) => ['error', 'warning'].includes(message.type()) && errors.push(message.text()));
  await page.goto(`${url}${hash.startsWith('exam=') ? 'exam' : 'dev'}.html#${hash}`);
  await page.waitForFunction(() => globalThis.view !== undefined);
  return errors;
}

/** The bundles are written to `out`, which also holds recorded scenes. */
export async function serveFiles(out) {
  const work = path.join(out, 'page');
  mkdirSync(work, { recursive: true });
  /** @type {import('esbuild').BuildOptions} */
  const options = { bundle: true, target: 'es2022', logLevel: 'error' };
  const boxes = path.join(here, '../..', boxesOfView.entry);
  await build({
    ...options,
    ...boxesOfView.options,
    entryPoints: [boxes],
    format: 'cjs',
    outfile: path.join(work, 'boxes.js'),
  });
  await build({
    ...options,
    plugins: [boxesOfView.viewLoader],
    entryPoints: ['dev.ts', 'exam-states.ts'].map((name) => path.join(here, name)),
    format: 'esm',
    outdir: work,
  });
  const lab = path.join(here, '../../lab-cluster/host/web.ts');
  await build({ ...options, entryPoints: [lab], format: 'iife', outfile: path.join(work, 'lab.js') });
  copyFileSync(path.join(here, 'shop.yaml'), path.join(work, 'shop.yaml'));
  copyFileSync(path.join(here, '../../walkthroughs/samples/first-app.yaml'), path.join(work, 'first-app.yaml'));
  copyFileSync(path.join(here, 'states/shop-folder.yaml'), path.join(work, 'shop-folder.yaml'));
  copyFileSync(path.join(here, 'states/tiers.yaml'), path.join(work, 'tiers.yaml'));
  copyFileSync(path.join(here, '../../walkthroughs/samples/ingress-nginx.yaml'), path.join(work, 'ingress-nginx.yaml'));
  const folders = { '.html': here, '.json': out, '.js': work, '.yaml': work };
  const server = createServer((request, response) => {
    const name = path.basename(new URL(request.url ?? '/', 'http://localhost').pathname);
    try {
      const body = readFileSync(path.join(folders[path.extname(name)], name));
      response.setHeader('content-type', types[path.extname(name)]).end(body);
    } catch {
      response.writeHead(name === 'favicon.ico' ? 204 : 404).end();
    }
  });
  await new Promise((resolve) => server.listen(0, '127.0.0.1', () => resolve(undefined)));
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
  return {
    url: `http://127.0.0.1:${port}/`,
    /** The action `file~NAME` then applies this text. The name must end with `.yaml`. */
    addFile: (name, text) => writeFileSync(path.join(work, name), text),
    close: () => server.close().closeAllConnections(),
  };
}
