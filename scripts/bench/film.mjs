// Measures the film of the café's opening day: what recording it costs, when it starts, and its frames in Chromium.
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { bundleForNode } from '../lib/bundle.mjs';
import { launchChromium } from '../lib/chromium.mjs';
import { pageFolder, writePage } from '../lib/page-build.mjs';
import { root } from '../lib/paths.mjs';
import { measureJson } from './lab.mjs';
import { median } from './median.mjs';

const MAX_COST = 1.1;
const MIN_FRAMES = 50;

export async function measureFilm({ quick, say }) {
  say('the check with and without its film …');
  const lesson = path.join(root, 'walkthroughs/lessons/79-cafe-opening-day');
  const rounds = await measureJson([
    await bundleForNode('lab-cluster/testing/bench/film.ts'),
    lesson,
    quick ? '4' : '12',
  ]);
  const [filmedS, plainS] = ['filmedS', 'plainS'].map((key) => median(rounds.map((round) => round[key])));
  say('the film in Chromium …');
  const { firstActMs, checkMs, perSecond } = await watchInChromium();
  return [
    {
      what: 'the check of opening day with its film, CPU',
      measured: `${filmedS.toFixed(2)} s`,
      against: `without: ${plainS.toFixed(2)} s`,
      ratio: (filmedS / plainS).toFixed(2),
      aim: `≤ ${MAX_COST}×`,
      met: filmedS <= MAX_COST * plainS,
    },
    {
      what: 'from Check my files to the first act',
      measured: `${firstActMs} ms`,
      against: `the whole check: ${checkMs} ms`,
      ratio: (firstActMs / checkMs).toFixed(2),
      aim: '< 1×',
      met: firstActMs < checkMs,
    },
    {
      what: 'frames a second of the film',
      measured: perSecond.toFixed(0),
      aim: `≥ ${MIN_FRAMES}`,
      met: perSecond >= MIN_FRAMES,
    },
  ];
}

async function watchInChromium() {
  await writePage();
  const drive = await import(pathToFileURL(await bundleForNode('extension/test/bench/film-frames.ts')).href);
  const [site, browser] = [await drive.serveSite(pageFolder), await launchChromium()];
  try {
    const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, reducedMotion: 'no-preference' });
    page.setDefaultTimeout(180_000);
    return await drive.watchFilm(page, site.url);
  } finally {
    await browser.close();
    site.close();
  }
}
