// Measures in a real VS Code how long a learner waits, from a click to the finished picture. Two versions take turns.
import { writeFile } from 'node:fs/promises';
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

/** Wide enough for the side bar beside the columns of a lesson. */
const viewport = { width: 1920, height: 1080 };

export async function measureWaits({ quick, say, other }) {
  const checkouts = [root, other].filter(Boolean);
  const rounds = quick ? 1 : 3;
  await installCodeServer(say);
  for (const cwd of checkouts) await mustRun('npm', ['run', 'package', '--', '--built'], { cwd });
  const drive = await import(pathToFileURL(await bundleForNode('extension/test/bench/waits.ts')).href);
  const browser = await launchBrowser(await ensureChromium(say));
  const samples = checkouts.map(() => []);
  try {
    for (let round = 1; round <= rounds; round++) {
      for (const [index, checkout] of checkouts.entries()) {
        const waits = await measureOnce(browser, drive, checkout);
        say(`round ${round} of ${rounds}, ${index === 0 ? 'this' : 'the other'} version: ${[...waits.values()].join(', ')} ms`);
        samples[index].push(waits);
      }
    }
  } finally {
    await browser.close();
  }
  return [...samples[0][0].keys()].map((what) => {
    const [own, before] = samples.map((each) => median(each.map((waits) => waits.get(what))));
    const aimMs = what.startsWith('Undo') ? 300 : 1000;
    const beside = before && { against: `the other version: ${before} ms`, ratio: `${(own / before).toFixed(2)}×` };
    return { what, measured: `${own} ms`, ...beside, aim: `≤ ${aimMs} ms`, met: own <= aimMs };
  });
}

function measureOnce(browser, drive, checkout) {
  return withVscode({ vsixFiles: [path.join(checkout, 'dist/kubelab.vsix')] }, async ({ profile, folder, server }) => {
    await writeFile(path.join(profile.userData, 'User/keybindings.json'), JSON.stringify(drive.keybindings));
    const { page, context } = await openWorkbench(browser, server, { folder, viewport });
    try {
      return await drive.measureWaits(page);
    } catch (error) {
      await page.screenshot({ path: path.join(out, 'waits-failure.png') });
      throw error;
    } finally {
      await context.close();
    }
  });
}
