// Measures the cluster view in VS Code: its first paint, and the frame rate of the Architecture tab while 1,000 pods
// start. Two versions take turns.
import { existsSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { bundleForNode } from '../lib/bundle.mjs';
import { ensureChromium } from '../lib/chromium.mjs';
import { installCodeServer } from '../lib/code-server-install.mjs';
import { mustRun } from '../lib/exec.mjs';
import { out, root } from '../lib/paths.mjs';
import { withVscode } from '../lib/session.mjs';
import { launchBrowser, openWorkbench } from '../lib/workbench.mjs';
import { median } from './median.mjs';
import { compared } from './side-by-side.mjs';

/** A node runs at most 110 pods. Users see the animations, so they count. */
const settings = { 'kubelab.workers': 20, 'workbench.reduceMotion': 'off' };
const AIM_FPS = 55;

const vsixOf = (checkout) => path.join(checkout, 'dist/kubelab.vsix');

export async function measureView({ quick, say, other }) {
  const checkouts = [root, other].filter(Boolean);
  const rounds = quick ? 1 : 3;
  await installCodeServer(say);
  for (const cwd of checkouts)
    if (cwd === root || !existsSync(vsixOf(cwd)))
      await mustRun(process.execPath, ['scripts/run.mjs', 'tool', 'package', '--built'], { cwd });
  const drive = await import(pathToFileURL(await bundleForNode('extension/test/drive/measure.ts')).href);
  const browser = await launchBrowser(await ensureChromium(say));
  const samples = checkouts.map(() => []);
  try {
    for (let round = 1; round <= rounds; round++) {
      const turns = [...checkouts.entries()];
      for (const [index, checkout] of round % 2 === 1 ? turns : turns.toReversed()) {
        say(`round ${round} of ${rounds}, ${index === 0 ? 'this' : 'the other'} version …`);
        samples[index].push(await measureOnce(browser, drive, checkout));
      }
    }
  } finally {
    await browser.close();
  }
  const medians = (key) => samples.map((each) => median(each.map((sample) => sample[key])));
  const row = (what, key, unit) => {
    const [own, before] = medians(key);
    return { what, ...compared(own, before, (value) => `${value.toFixed(unit === 'ms' ? 0 : 1)} ${unit}`) };
  };
  return [
    row('cluster view, from loading its page to the first paint', 'fromPageMs', 'ms'),
    row('cluster view, from the command to the first paint', 'fromCommandMs', 'ms'),
    {
      ...row('Architecture tab, during a rollout of 1,000 pods', 'fps', 'frames/s'),
      aim: `≥ ${AIM_FPS}`,
      met: medians('fps')[0] >= AIM_FPS,
    },
    row('the longest frame of that rollout', 'longestMs', 'ms'),
    row('the measured part of that rollout', 'seconds', 's'),
  ];
}

function measureOnce(browser, drive, checkout) {
  return withVscode({ vsixFiles: [vsixOf(checkout)], settings }, async ({ folder, server }) => {
    const { page, context } = await openWorkbench(browser, server, { folder });
    try {
      await page.emulateMedia({ reducedMotion: 'no-preference' });
      return { ...(await drive.measureFirstPaint(page, folder)), ...(await drive.measureRollout(page)) };
    } finally {
      await page.screenshot({ path: path.join(out, `bench-view${checkout === root ? '' : '-before'}.png`) });
      await context.close();
    }
  });
}
