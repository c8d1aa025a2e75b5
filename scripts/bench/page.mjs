// Measures the page: its bytes, and the time from opening to the first running pod, beside the extension. Each visit
// has a new profile.
import { statSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { gzipSync } from 'node:zlib';
import { bundleForNode } from '../lib/bundle.mjs';
import { ensureChromium } from '../lib/chromium.mjs';
import { installCodeServer } from '../lib/code-server-install.mjs';
import { remoteUri } from '../lib/code-server.mjs';
import { mustRun } from '../lib/exec.mjs';
import { pageFolder, writePage } from '../lib/page-build.mjs';
import { withVscode } from '../lib/session.mjs';
import { launchBrowser, openWorkbench } from '../lib/workbench.mjs';
import { median } from './median.mjs';

export async function measurePage({ quick, say }) {
  await writePage();
  await installCodeServer(say);
  await mustRun(process.execPath, ['scripts/release/package.mjs', '--built']);
  const drive = await import(pathToFileURL(await bundleForNode('extension/test/bench/first-pod.ts')).href);
  const [site, browser] = [await drive.serveSite(), await launchBrowser(await ensureChromium(say))];
  const rounds = [];
  try {
    while (rounds.length < (quick ? 1 : 5)) rounds.push(await measureRound(browser, drive, site));
  } finally {
    await browser.close();
    site.close();
  }
  const middle = (pick) => median(rounds.map(pick));
  const seconds = (ms) => `${(ms / 1000).toFixed(2)} s`;
  const size = (what, bytes, aim) => ({
    what,
    measured: `${(bytes / 1e6).toFixed(2)} MB`,
    aim: `≤ ${aim} MB`,
    met: bytes <= aim * 1e6,
  });
  const beside = (what, form, key) => {
    const [own, other] = [form, 'extension'].map((name) => middle((round) => round[name][key]));
    const aim = key === 'podMs' && { aim: '≤ 3 s', met: own <= 3000 };
    return {
      what,
      measured: seconds(own),
      against: `the extension: ${seconds(other)}`,
      ratio: `${(own / other).toFixed(2)}×`,
      ...aim,
    };
  };
  return [
    // In a slow round, the page may already fetch the other parts in the background.
    size(
      'page, gzipped bytes until the first command of lesson 1 has answered',
      Math.min(...rounds.map(({ bytes }) => bytes)),
      2,
    ),
    size('page, size of kubelab.html', statSync(path.join(pageFolder, 'kubelab.html')).size, 4),
    { what: 'page, from opening until lesson 1 is usable', measured: seconds(middle(({ lessonMs }) => lessonMs)) },
    beside('page, from opening until the sample offers Apply', 'served', 'applyMs'),
    beside('page, from opening to the first running pod', 'served', 'podMs'),
    beside('kubelab.html, from opening to the first running pod', 'file', 'podMs'),
  ];
}

async function measureRound(browser, drive, site) {
  const visit = async (act) => {
    const profile = await drive.newProfile(browser, {
      viewport: { width: 1400, height: 900 },
      reducedMotion: 'reduce',
    });
    return act(await profile.newPage()).finally(() => profile.close());
  };
  const firstPod = (url) =>
    visit(async (page) => {
      await page.goto(`${url}#/playground`, { waitUntil: 'domcontentloaded' });
      return drive.firstPod(page, '.lenses button');
    });
  site.sent.length = 0;
  const lessonMs = await visit((page) => drive.firstLesson(page, `${site.url}#/lesson/what-a-cluster-is`));
  // The packs are gzipped already.
  const bytes = site.sent.reduce(
    (sum, sent) => sum + (sent.name.endsWith('.html') ? gzipSync(sent.bytes) : sent.bytes).length,
    0,
  );
  const [served, file] = [await firstPod(site.url), await firstPod(site.singleFileUrl)];
  const extension = await withVscode({}, async ({ folder, server }) => {
    const payload = [['openFile', remoteUri(server, path.join(folder, 'first-app.yaml'))]];
    const { page, context } = await openWorkbench(browser, server, { folder, payload });
    return drive.firstPod(page, '.codelens-decoration a').finally(() => context.close());
  });
  return { lessonMs, bytes, served, file, extension };
}
