// Measures the first paint of the cluster view in Chromium, beside that of another version.
import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { ensureChromium } from '../lib/chromium.mjs';
import { root } from '../lib/paths.mjs';
import { launchBrowser } from '../lib/workbench.mjs';
import { median } from './median.mjs';

/** Stands in for VS Code. The page gets no cluster, as in the moment after Start Cluster. */
const editor = 'acquireVsCodeApi = () => ({ postMessage() {}, getState() {}, setState() {} })';

export async function measureFirstPaint({ quick, say, other }) {
  say('the first paint of the cluster view …');
  const pages = await Promise.all([root, other].filter(Boolean).map(pageOf));
  const samples = pages.map(() => []);
  const browser = await launchBrowser(await ensureChromium(say));
  try {
    for (let round = 0; round < (quick ? 11 : 31); round++)
      for (const [index, page] of pages.entries()) samples[index].push(await paint(browser, page));
  } finally {
    await browser.close();
  }
  return Object.entries({ clockMs: 'time', cpuMs: 'CPU time of the page' }).map(([key, what]) => {
    const [own, before] = samples.map((each) => median(each.map((sample) => sample[key])));
    const beside = before && {
      against: `the other version: ${before.toFixed(0)} ms`,
      ratio: `${(own / before).toFixed(2)}×`,
    };
    return { what: `first paint of the cluster view, ${what}`, measured: `${own.toFixed(0)} ms`, ...beside };
  });
}

/** As in VS Code, the page contains its script. */
async function pageOf(checkout) {
  const script = await readFile(path.join(checkout, 'dist/webview/main.js'), 'utf8');
  return `<!doctype html><meta charset="utf-8"><body><script>${editor}</script><script>${script.replaceAll(/<(?=!--|\/script)/gi, '\\x3C')}</script>`;
}

async function paint(browser, body) {
  const page = await browser.newPage({ viewport: { width: 1000, height: 700 } });
  await page.route('**/*', (route) => route.fulfill({ contentType: 'text/html', body }));
  await browser.startTracing(page, { categories: ['devtools.timeline'] });
  await page.goto('http://localhost/');
  const painted = await page.waitForFunction(
    () => performance.getEntriesByName('first-contentful-paint')[0]?.startTime,
  );
  const clockMs = await painted.jsonValue();
  const events = JSON.parse(await browser.stopTracing()).traceEvents.sort((a, b) => a.ts - b.ts);
  await page.close();
  // `tts` is the CPU time of the thread, in µs. Other programs disturb it less than the clock.
  const script = events.filter(({ name }) => name === 'EvaluateScript').reduce((a, b) => (a.tdur > b.tdur ? a : b));
  const own = events.filter(({ pid, tid }) => pid === script.pid && tid === script.tid);
  const [start, end] = [
    own.find(({ name }) => name === 'CommitLoad'),
    own.find(({ name, ts }) => name === 'Paint' && ts > script.ts),
  ];
  return { clockMs, cpuMs: (end.tts - start.tts) / 1000 };
}
