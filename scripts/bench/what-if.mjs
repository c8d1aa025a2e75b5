// Measures in Chromium how long a What if takes after ten virtual minutes with the sample, beside the start of a cluster.
import path from 'node:path';
import { hashOf, reach, shell } from '../../webview/dev/cluster-stories.mjs';
import { servePage } from '../../webview/dev/serve-page.mjs';
import { ensureChromium } from '../lib/chromium.mjs';
import { out } from '../lib/paths.mjs';
import { median } from './median.mjs';

const MAX_RATIO = 3;
/** The rollout comes last, so each run repeats all ten minutes. */
const story = {
  do: ['file~first-app.yaml', 'skip~580000', shell('kubectl set image deployment/web nginx=nginx:1.28'), 'skip~20000'],
  box: { kind: 'workload', name: 'deployments/default/web' },
  whatIf: {},
};

export async function measureWhatIf({ quick, say }) {
  const site = await servePage(path.join(out, 'bench-what-if'), await ensureChromium(say));
  const rounds = [];
  try {
    for (let round = 0; round < (quick ? 1 : 3); round++) rounds.push(await measureOnce(site));
  } finally {
    await site.close();
  }
  const [startMs, shownMs, checkedMs] = ['startMs', 'shownMs', 'checkedMs'].map((key) => median(rounds.map((round) => round[key])));
  const row = (what, ms) => ({
    what,
    measured: `${Math.round(ms)} ms`,
    against: `the start of a cluster: ${Math.round(startMs)} ms`,
    ratio: (ms / startMs).toFixed(2),
  });
  return [
    { ...row('What if after ten minutes: both runs on screen', shownMs), aim: `≤ ${MAX_RATIO}×`, met: shownMs <= MAX_RATIO * startMs },
    row('the same, until three more seeds have checked it', checkedMs),
  ];
}

async function measureOnce(site) {
  const { page } = await site.open(hashOf('workers=3'), { width: 510, height: 660 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await reach(page, story);
  const times = { ...(await page.evaluate(timeWhatIf)), startMs: await page.evaluate(timeStart, page.workers()[0].url()) };
  await page.close();
  return times;
}

/** In a new worker, and without its picture. */
async function timeStart(workerUrl) {
  const beganMs = performance.now();
  const worker = new Worker(workerUrl);
  worker.postMessage({ id: 1, method: 'start', params: { workers: 3 } });
  await new Promise((resolve) => worker.addEventListener('message', ({ data }) => data.state?.phase === 'running' && resolve(undefined)));
  worker.terminate();
  return performance.now() - beganMs;
}

async function timeWhatIf() {
  const beganMs = performance.now();
  const until = async (selector) => {
    while (document.querySelector(selector) === null) await new Promise((resolve) => setTimeout(resolve, 10));
    await new Promise(requestAnimationFrame);
    return performance.now() - beganMs;
  };
  /** @type {HTMLElement} */ (document.querySelector('.main-button')).click();
  return { shownMs: await until('.what-if-paper'), checkedMs: await until('.panel:has(.chip.copy) .card:not(:has(progress))') };
}
