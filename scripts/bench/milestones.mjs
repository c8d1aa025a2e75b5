// Measures the check of the café's milestones with their reference files, beside `kubelab try` of the same folder.
import { cpSync, existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { run } from '../lib/exec.mjs';
import { root } from '../lib/paths.mjs';
import { printUsage } from './side-by-side.mjs';

const MAX_RATIO = 3;
const lessons = path.join(root, 'walkthroughs/lessons');

export async function measureMilestones({ quick, say }) {
  const folder = mkdtempSync(path.join(tmpdir(), 'kubelab-cafe-'));
  const names = readdirSync(lessons).filter((name) => /^\d+-cafe-/.test(name));
  const rows = [];
  for (const name of names.sort((a, b) => (a < b ? -1 : 1))) {
    const parts = ['files', 'solution'].map((part) => path.join(lessons, name, part));
    for (const part of parts.filter((each) => existsSync(each))) cpSync(part, folder, { recursive: true });
    if (quick && name !== names.at(-1)) continue;
    say(`  ${name} …`);
    const [tried, checked] = [
      await cpuSeconds(['try', folder]),
      await cpuSeconds(['grade', path.join(lessons, name), '--submission', folder]),
    ];
    rows.push({
      what: `the check of ${name.replace(/^\d+-/, '')}: CPU`,
      measured: `${checked.toFixed(1)} s`,
      against: `kubelab try: ${tried.toFixed(1)} s`,
      ratio: (checked / tried).toFixed(2),
      aim: `≤ ${MAX_RATIO}×`,
      met: checked <= MAX_RATIO * tried,
    });
  }
  rmSync(folder, { recursive: true });
  return rows;
}

/** The first run of a build also fills the cache of compiled code. */
async function cpuSeconds(words) {
  return Math.min(await measureOnce(words), await measureOnce(words));
}

async function measureOnce(words) {
  const { output, code } = await run(process.execPath, [
    '--import',
    printUsage,
    path.join(root, 'dist/serve/kubelab.cjs'),
    ...words,
  ]);
  if (code !== 0) throw new Error(output);
  const { userCPUTime, systemCPUTime } = JSON.parse(/^usage (.*)$/m.exec(output)[1]);
  return (userCPUTime + systemCPUTime) / 1e6;
}
