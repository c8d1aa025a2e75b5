// Measures in Chromium how long the Architecture picture takes for all steps of a replay among 1,000 pods. Two versions
// take turns.
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { hashOf, reach, shell } from '../../webview/dev/cluster-stories.mjs';
import { ensureChromium } from '../lib/chromium.mjs';
import { out, root } from '../lib/paths.mjs';
import { median } from './median.mjs';
import { compared } from './side-by-side.mjs';

const actions = {
  'a replay of the start of 1,000 pods': 'kubectl create deployment many --image=nginx:1.27 --replicas=1000',
  'a replay of an update of 4 pods among them': 'kubectl set image deployment/web nginx=nginx:1.28',
};

export async function measureReplay({ quick, say, other }) {
  const browser = await ensureChromium(say);
  const sites = [];
  try {
    for (const [index, checkout] of [root, other].filter(Boolean).entries()) {
      const { servePage } = await import(pathToFileURL(path.join(checkout, 'webview/dev/serve-page.mjs')).href);
      sites.push(await servePage(path.join(out, `bench-replay-${index}`), browser));
    }
    const pages = await Promise.all(sites.map(openCluster));
    const rows = [];
    for (const [what, command] of Object.entries(actions)) {
      say(`${what} …`);
      await Promise.all(pages.map((page) => reach(page, { do: [shell(command), 'skip~180000'] })));
      const samples = pages.map(() => []);
      for (let round = 0; round < (quick ? 5 : 11); round++)
        for (const [index, page] of pages.entries()) samples[index].push(await page.evaluate(timeReplay));
      const [own, before] = samples.map(median);
      rows.push({ what, ...compared(own, before, (ms) => `${ms.toFixed(0)} ms`) });
    }
    return rows;
  } finally {
    for (const site of sites) await site.close();
  }
}

async function openCluster(site) {
  const { page } = await site.open(hashOf('workers=20'), { width: 1000, height: 620 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await reach(page, { do: [shell('kubectl create deployment web --image=nginx:1.27 --replicas=4'), 'skip~20000'] });
  return page;
}

/** It asks for the steps anew, and waits until each has been drawn. */
async function timeReplay() {
  const view = globalThis.view;
  const live = globalThis.live;
  const drawn = async () => {
    while (JSON.stringify(view.store.state.goal) !== JSON.stringify(view.store.state.cursor))
      await new Promise((resolve) => setTimeout(resolve, 1));
    await view.updateComplete;
    await new Promise(requestAnimationFrame);
  };
  view.conductor.returnToLive();
  await drawn();
  const beganMs = performance.now();
  const { steps } = await live.call('flow', { root: view.store.state.flow.root });
  for (const { number } of steps) {
    view.conductor.goToStep(number);
    await drawn();
  }
  return performance.now() - beganMs;
}
