// Measures the web app's waits for lessons and the CPU time of drawn traffic, in turns with an older build. Each visit
// has a new browser.
import { existsSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { bundleForNode } from '../lib/bundle.mjs';
import { openChromiumProfile } from '../lib/chromium.mjs';
import { pageFolder, writePage } from '../lib/page-build.mjs';
import { median } from './median.mjs';

/** The targets are shares of the figures of 0.9.0. */
const FIGURES = [
  { key: 'first', what: 'from Home to lesson 1', unit: 'ms', share: 0.85 },
  { key: 'next', what: 'to the next lesson', unit: 'ms', share: 0.7 },
  { key: 'traffic', what: 'CPU time of drawn traffic', unit: 'ms per second', share: 0.7 },
];
/** Chromium's own throttling leaves workers at full speed, so the whole browser is paused instead. */
const THROTTLE = { runsMs: 5, pausesMs: 15 };

export async function measureLessons({ quick, say, olderSite }) {
  if (olderSite !== undefined && !existsSync(path.join(olderSite, 'index.html')))
    throw new Error(`"${olderSite}" has no index.html`);
  await writePage();
  const drive = await import(pathToFileURL(await bundleForNode('extension/test/bench/lesson-waits.ts')).href);
  const sites = await Promise.all(
    [pageFolder, olderSite].filter(Boolean).map((folder) => drive.serveSite(path.resolve(folder))),
  );
  const rows = [];
  try {
    for (const isThrottled of process.platform === 'win32' ? [false] : [false, true]) {
      const samples = sites.map(() => []);
      for (let round = 0; round < (quick ? 1 : 5); round++) {
        const turns = [...sites.entries()];
        for (const [side, { url }] of round % 2 === 0 ? turns : turns.toReversed()) {
          samples[side].push(await visit(drive, url, { isThrottled, trafficMs: quick ? 5000 : 15_000 }));
          say(`${side === 0 ? 'this' : 'the other'} version: ${JSON.stringify(samples[side].at(-1))}`);
        }
      }
      rows.push(...FIGURES.map((figure) => rowOf(figure, samples, isThrottled)));
    }
  } finally {
    for (const site of sites) site.close();
  }
  return rows;
}

function rowOf({ key, what, unit, share }, samples, isThrottled) {
  const [own, older] = samples.map((each) => median(each.map((sample) => sample[key])));
  return {
    what: `web app${isThrottled ? ' at a quarter of the speed' : ''}, ${what}`,
    measured: `${own} ${unit}`,
    ...(older && {
      against: `--site: ${older}`,
      ratio: `${(own / older).toFixed(2)}×`,
      aim: `≤ ${share}× of 0.9.0`,
      met: own <= older * share,
    }),
  };
}

async function visit(drive, url, { isThrottled, trafficMs }) {
  const folder = await mkdtemp(path.join(tmpdir(), 'kubelab-bench-'));
  const profile = await openChromiumProfile(folder);
  try {
    profile.setDefaultTimeout(180_000);
    const session = await profile.browser().newBrowserCDPSession();
    const processes = async () => (await session.send('SystemInfo.getProcessInfo')).processInfo;
    const cpuMs = async () => (await processes()).reduce((sum, { cpuTime }) => sum + cpuTime * 1000, 0);
    const paced = async (measure) => (isThrottled ? throttled(await processes(), measure) : measure());
    const page = await profile.newPage();
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    const waits = await drive.lessonWaits(page, url, paced);
    await drive.startTraffic(page, url);
    // The worker for the next lesson warms up meanwhile.
    await sleep(8000);
    const [startMs, beforeMs] = [performance.now(), await cpuMs()];
    await paced(() => sleep(trafficMs));
    return { ...waits, traffic: Math.round((1000 * ((await cpuMs()) - beforeMs)) / (performance.now() - startMs)) };
  } finally {
    await profile.close();
    await rm(folder, { recursive: true, force: true });
  }
}

async function throttled(processes, measure) {
  const running = new Set(processes.map(({ id }) => id));
  const signal = (name) => {
    for (const id of running) {
      try {
        process.kill(id, name);
      } catch {
        // The browser has ended this process.
        running.delete(id);
      }
    }
  };
  const state = { isOver: false };
  const pause = async () => {
    while (!state.isOver) {
      signal('SIGSTOP');
      await sleep(THROTTLE.pausesMs);
      signal('SIGCONT');
      await sleep(THROTTLE.runsMs);
    }
  };
  const [result] = await Promise.all([measure().finally(() => (state.isOver = true)), pause()]);
  return result;
}
