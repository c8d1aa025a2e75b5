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
/**
 * Single rounds differ by up to a factor of 2. If the versions are equal, one of them wins ten rounds once in 500
 * tries.
 */
const COMPARED_ROUNDS = 10;
/** What the work before a click may add while the window is idle. */
const MAX_PREPARED_MIB = 150;

export async function measureWaits({ quick, say, other, part = 'all' }) {
  const checkouts = [root, other].filter(Boolean);
  const rounds = quick ? 1 : part !== 'all' ? 4 : other === undefined ? 3 : COMPARED_ROUNDS;
  await installCodeServer(say);
  for (const cwd of checkouts)
    await mustRun(process.execPath, ['scripts/run.mjs', 'tool', 'package', '--built'], { cwd });
  const drive = await import(pathToFileURL(await bundleForNode('extension/test/bench/waits.ts')).href);
  const browser = await launchBrowser(await ensureChromium(say));
  const samples = checkouts.map(() => []);
  const memories = checkouts.map(() => []);
  try {
    for (let round = 1; round <= rounds; round++) {
      // The browser's caches and a drift of the computer's speed would otherwise favour one version.
      const turns = [...checkouts.entries()];
      for (const [index, checkout] of round % 2 === 1 ? turns : turns.toReversed()) {
        const { waits, memory } = await measureOnce(browser, drive, checkout, part);
        say(
          `round ${round} of ${rounds}, ${index === 0 ? 'this' : 'the other'} version: ${[...waits.values()].join(', ')} ms`,
        );
        samples[index].push(waits);
        memories[index].push(memory);
      }
    }
  } finally {
    await browser.close();
  }
  const titles = [...samples[0][0].keys()];
  const rows = titles.map((what) => {
    const aimMs = what.startsWith('Undo') ? 300 : 1000;
    const times = samples.map((each) => each.map((waits) => waits.get(what)));
    if (part === 'get-started') return { what, ...compared(times) };
    if (part === 'lesson-starts') return { what, ...compared(times), ...shareOfOther(what, times) };
    return { what, ...compared(times), aim: `≤ ${aimMs} ms`, met: median(times[0]) <= aimMs };
  });
  if (part === 'lesson-starts') return [...rows, ...memoryRows(memories)];
  if (part === 'get-started') return rows;
  const means = samples.map((each) => each.map((waits) => geometricMean([...waits.values()])));
  return [...rows, { what: `the geometric mean of these ${titles.length} waits`, ...compared(means) }];
}

/** Each list has one time for each round. */
function compared(times) {
  const [own, before] = times;
  const measured = `${median(own)} ms`;
  if (before === undefined) return { measured };
  const lost = own.filter((ms, round) => ms > before[round]).length;
  const against = `the other version: ${median(before)} ms, faster in ${lost} of ${own.length} rounds`;
  return { measured, against, ratio: `${(median(own) / median(before)).toFixed(2)}×` };
}

/** The targets are shares of the waits in 0.27.0. */
function shareOfOther(what, times) {
  const [own, before] = times;
  if (before === undefined) return {};
  const share = what.includes('check') ? 0.55 : 0.6;
  return { aim: `≤ ${share}× of 0.27.0`, met: median(own) <= share * median(before) };
}

function memoryRows(memories) {
  return [...memories[0][0].keys()].map((moment) => {
    const [own, before] = memories.map((rounds) => median(rounds.map((memory) => memory.get(moment))));
    const row = { what: `memory of the extension host and its workers ${moment}`, measured: `${own} MiB` };
    if (before === undefined) return row;
    const ratio = `${own < before ? '' : '+'}${own - before} MiB`;
    return {
      ...row,
      against: `the other version: ${before} MiB`,
      ratio,
      aim: `≤ +${MAX_PREPARED_MIB} MiB`,
      met: own - before <= MAX_PREPARED_MIB,
    };
  });
}

/** Its resident memory. */
async function extensionHostMiB({ processGroup }) {
  const { output } = await mustRun('ps', ['-e', '-ww', '-o', 'pgid=,rss=,args=']);
  const [, kibibytes] = new RegExp(`^ *${processGroup} +(\\d+) .*--type=extensionHost`, 'm').exec(output);
  return Math.round(Number(kibibytes) / 1024);
}

function geometricMean(times) {
  return Math.round(Math.exp(times.reduce((sum, ms) => sum + Math.log(ms), 0) / times.length));
}

function measureOnce(browser, drive, checkout, part) {
  return withVscode({ vsixFiles: [path.join(checkout, 'dist/kubelab.vsix')] }, async ({ profile, folder, server }) => {
    await writeFile(path.join(profile.userData, 'User/keybindings.json'), JSON.stringify(drive.keybindings));
    const { page, context } = await openWorkbench(browser, server, { folder, viewport });
    try {
      const memory = new Map();
      const onIdle = async (moment) => void memory.set(moment, await extensionHostMiB(server));
      return { waits: await drive.measureWaits(page, part, { profileFolder: profile.folder, onIdle }), memory };
    } catch (error) {
      await page.screenshot({ path: path.join(out, 'waits-failure.png') });
      throw error;
    } finally {
      await context.close();
    }
  });
}
