// Measures a query beside the search of another checkout, and in the web app Show me beside the start of a lesson.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { build } from 'esbuild';
import { bundleForNode } from '../lib/bundle.mjs';
import { launchChromium } from '../lib/chromium.mjs';
import { QUICK_QUALITY, writePage } from '../lib/page-build.mjs';
import { root } from '../lib/paths.mjs';
import { median } from './median.mjs';

const FOLDER = 'lab-cluster/features/manual';
/** Each answer with the lesson on its subject. */
const PAIRS = [
  ['port-vs-targetport', 'services'],
  ['crashloopbackoff', 'debugging'],
  ['update-an-image', 'deployments'],
];
/** The worker for the next cluster warms up meanwhile. */
const READING_MS = 4000;

export async function measureSearch({ quick, other }) {
  return [...(await queryRows([root, other].filter(Boolean))), await exampleRow(quick ? 1 : 3)];
}

async function queryRows(checkouts) {
  const texts = ['questions', 'product-questions'].map((name) =>
    readFileSync(path.join(root, FOLDER, `testdata/${name}.txt`), 'utf8'),
  );
  const queries = texts.join('').match(/^.*(?= =>)/gm);
  const sides = await Promise.all(checkouts.map(sideOf));
  for (let round = 0; round < 3; round++)
    for (const { createSearch, manual, indexMs, queryMs } of sides) {
      const startMs = cpuMs();
      const search = createSearch(manual);
      const builtMs = cpuMs();
      for (const query of queries) search(query);
      indexMs.push(builtMs - startMs);
      queryMs.push((cpuMs() - builtMs) / queries.length);
    }
  const rowFor = (what, key) =>
    rowOf(
      what,
      sides.map((side) => median(side[key])),
      'the other checkout',
      2,
    );
  return [rowFor('search: CPU time of a query', 'queryMs'), rowFor('search: CPU time of its index, once', 'indexMs')];
}

async function sideOf(checkout) {
  const { outputFiles } = await build({
    entryPoints: [path.join(checkout, FOLDER, 'search.ts')],
    bundle: true,
    format: 'esm',
    write: false,
  });
  const { createSearch } = await import(`data:text/javascript,${encodeURIComponent(outputFiles[0].text)}`);
  return {
    createSearch,
    manual: JSON.parse(readFileSync(path.join(checkout, 'dist/manual/manual.json'), 'utf8')),
    indexMs: [],
    queryMs: [],
  };
}

function cpuMs() {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

async function exampleRow(rounds) {
  await writePage(QUICK_QUALITY);
  const { serveSite, newProfile, PageTab } = await import(
    pathToFileURL(await bundleForNode('extension/test/web-app/driver.ts')).href
  );
  const [site, browser] = await Promise.all([serveSite(), launchChromium()]);
  const [examples, lessons] = [[], []];
  try {
    const tab = await PageTab.open(await newProfile(browser, { serviceWorkers: 'block' }), `${site.url}#/lesson/dns`);
    await tab.untilTerminalShows('dns $');
    for (let round = 0; round < rounds; round++)
      for (const [answer, lesson] of PAIRS) {
        examples.push(await waitFor(tab, `#/example/answer/${answer}`));
        lessons.push(await waitFor(tab, `#/lesson/${lesson}`));
      }
  } finally {
    await browser.close();
    site.close();
  }
  return rowOf('Show me, until the prompt', [examples, lessons].map(median), 'the start of a lesson', 1);
}

async function waitFor(tab, address) {
  await sleep(READING_MS);
  const name = path.posix.basename(address);
  const startMs = performance.now();
  await tab.page.evaluate((hash) => (location.hash = hash), address);
  await tab.page.waitForFunction(
    (prompt) => document.querySelector('.xterm-rows')?.textContent?.replace(/\s/g, ' ').includes(prompt),
    `${name} $`,
  );
  return performance.now() - startMs;
}

function rowOf(what, figures, otherName, limit) {
  const [own, other] = figures;
  const compared = other && {
    against: `${otherName}: ${other.toFixed(1)} ms`,
    ratio: (own / other).toFixed(2),
    aim: `≤ ${limit}×`,
    met: own <= limit * other,
  };
  return { what, measured: `${own.toFixed(1)} ms`, ...compared };
}
