// Runs the sample in the terminal, and serves the web app until the user stops it.
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { serveSite } from '../lib/local-site.mjs';
import { pageFolder, QUICK_QUALITY, writePage } from '../lib/page-build.mjs';
import { dist } from '../lib/paths.mjs';
import { step } from '../lib/steps.mjs';
import { lastingPort, openBrowser, untilInterrupted } from './browser.mjs';
import { sample } from './sample-workspace.mjs';

const PORT = 5823;

export async function openWebApp() {
  const files = await step('Packing the web app', () => writePage(QUICK_QUALITY));
  console.log('Running a sample on a simulated Kubernetes cluster …');
  const { showFlow } = createRequire(import.meta.url)(path.join(dist, 'demo/show-flow.cjs'));
  await showFlow(path.basename(sample), readFileSync(sample, 'utf8'));
  if (!process.stdout.isTTY) {
    console.log(
      `For the course and a cluster of your own, open this file in a browser:\n${path.join(pageFolder, 'kubelab.html')}`,
    );
    return;
  }
  const site = await serveSite((url) => files.get(url.split('?')[0].slice(1) || 'index.html'), await lastingPort(PORT));
  console.log(`Try it yourself at  ${site.url}#/start  (Ctrl+C stops the server)`);
  console.log('Without a browser:  npx --no kubelab shell');
  openBrowser(`${site.url}#/start`);
  await untilInterrupted();
  site.close();
}
