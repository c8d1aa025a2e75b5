// Measures a What if: after long traffic beside another version, and in Chromium with the sample beside the start of a
// cluster.
import { execFileSync } from 'node:child_process';
import path from 'node:path';
import { hashOf, reach, shell } from '../../webview/dev/cluster-stories.mjs';
import { servePage } from '../../webview/dev/serve-page.mjs';
import { bundleForNode } from '../lib/bundle.mjs';
import { ensureChromium } from '../lib/chromium.mjs';
import { out } from '../lib/paths.mjs';
import { median } from './median.mjs';

const MAX_RATIO = 3;
const MAX_SHARE_OF_BEFORE = 0.4;
const story = {
  do: ['file~first-app.yaml', 'skip~580000', shell('kubectl set image deployment/web nginx=nginx:1.28'), 'skip~20000'],
  box: { kind: 'workload', name: 'deployments/default/web' },
  whatIf: {},
};

export async function measureWhatIf({ quick, say, other }) {
  return [...(await measureAfterTraffic({ quick, say, other })), ...(await measureInPage({ quick, say }))];
}

/** In CPU time. The versions take turns, so that both meet the same load of the computer. */
async function measureAfterTraffic({ quick, say, other }) {
  const entry = 'lab-cluster/testing/bench/what-if.ts';
  const [own, older] = [await bundleForNode(entry), other && (await bundleForNode(entry, other))];
  const run = (program, ...args) =>
    JSON.parse(execFileSync(process.execPath, [program, ...args], { encoding: 'utf8' }));
  const ms = (value) => `${Math.round(value)} ms`;
  const rowOf = (type) => {
    say(`What if after ten minutes of traffic to a ${type} Service …`);
    const timeOf = (program) => program && run(program, '10', 'checking', type).shownMs;
    const rounds = Array.from({ length: quick ? 1 : 3 }, () => [timeOf(own), timeOf(older)]);
    const [ownMs, olderMs] = [0, 1].map((index) => median(rounds.map((round) => round[index] || 0)));
    const row = {
      what: `What if after ten minutes with 10 requests a second to a ${type} Service`,
      measured: ms(ownMs),
    };
    const met = ownMs <= MAX_SHARE_OF_BEFORE * olderMs;
    return older
      ? {
          ...row,
          against: `--before: ${ms(olderMs)}`,
          ratio: (ownMs / olderMs).toFixed(2),
          aim: `≤ ${MAX_SHARE_OF_BEFORE}×`,
          met,
        }
      : row;
  };
  const rows = ['LoadBalancer', 'ClusterIP'].map(rowOf);
  const { shownMs, doneMs, longestStepMs } = run(own, '10', 'done');
  const laterMs = run(own, '25').shownMs;
  return [
    ...rows,
    {
      what: 'the same after 25 minutes',
      measured: ms(laterMs),
      against: 'ten minutes',
      ratio: (laterMs / shownMs).toFixed(2),
    },
    {
      what: 'until the long watch and three more seeds have checked it',
      measured: ms(doneMs),
      ratio: (doneMs / shownMs).toFixed(2),
    },
    { what: "its longest step, for which the user's cluster waits", measured: ms(longestStepMs) },
  ];
}

async function measureInPage({ quick, say }) {
  const site = await servePage(path.join(out, 'bench-what-if'), await ensureChromium(say));
  const rounds = [];
  try {
    for (let round = 0; round < (quick ? 1 : 3); round++) rounds.push(await measureOnce(site));
  } finally {
    await site.close();
  }
  const [startMs, shownMs, checkedMs] = ['startMs', 'shownMs', 'checkedMs'].map((key) =>
    median(rounds.map((round) => round[key])),
  );
  const row = (what, ms) => ({
    what,
    measured: `${Math.round(ms)} ms`,
    against: `the start of a cluster: ${Math.round(startMs)} ms`,
    ratio: (ms / startMs).toFixed(2),
  });
  return [
    {
      ...row('What if after ten minutes: both runs on screen', shownMs),
      aim: `≤ ${MAX_RATIO}×`,
      met: shownMs <= MAX_RATIO * startMs,
    },
    row('the same, until it is checked', checkedMs),
  ];
}

async function measureOnce(site) {
  const { page } = await site.open(hashOf('workers=3'), { width: 510, height: 660 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await reach(page, story);
  const times = {
    ...(await page.evaluate(timeWhatIf)),
    startMs: await page.evaluate(timeStart, page.workers()[0].url()),
  };
  await page.close();
  return times;
}

/** In a new worker, and without its picture. */
async function timeStart(workerUrl) {
  const beganMs = performance.now();
  const worker = new Worker(workerUrl);
  worker.postMessage({ id: 1, method: 'start', params: { workers: 3 } });
  await new Promise((resolve) =>
    worker.addEventListener('message', ({ data }) => data.state?.phase === 'running' && resolve(undefined)),
  );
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
  return {
    shownMs: await until('.what-if-paper'),
    checkedMs: await until('.panel:has(.clock-chip.copy) .card:not(:has(progress))'),
  };
}
