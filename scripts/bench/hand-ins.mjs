// Measures `kubelab grade` for a class of random learners, and counts the hand-ins that get the marks that their
// learners saw.
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { bundleForNode } from '../lib/bundle.mjs';
import { mustRun } from '../lib/exec.mjs';
import { dist, out } from '../lib/paths.mjs';

const LESSON = 'walkthroughs/lessons/06-services';
const LEARNERS = 30;
const folder = path.join(out, 'hand-ins');

export async function measureHandIns({ quick, say }) {
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  say(`${LEARNERS} random learners take a lesson …`);
  await mustRun(process.execPath, [
    await bundleForNode('lab-cluster/testing/bench/hand-ins.ts'),
    LESSON,
    folder,
    String(LEARNERS),
  ]);
  const one = await measureClass(LEARNERS, say);
  if (quick) return [one];
  // The grader replays each file, also if another one has the same work.
  for (const file of readdirSync(folder)) {
    const handIn = JSON.parse(readFileSync(path.join(folder, file), 'utf8'));
    for (let copy = 1; copy < 10; copy++)
      writeFileSync(
        path.join(folder, `${copy}-${file}`),
        JSON.stringify({ ...handIn, name: `${handIn.name}.${copy}` }),
      );
  }
  return [one, await measureClass(10 * LEARNERS, say)];
}

async function measureClass(count, say) {
  say(`kubelab grade of ${count} hand-ins …`);
  const started = performance.now();
  const { output } = await mustRun(process.execPath, [path.join(dist, 'serve/kubelab.cjs'), 'grade', folder]);
  const seconds = (performance.now() - started) / 1000;
  const same = output
    .split('\n')
    .filter((line) => line.startsWith('Learner ') && !/differed|another mark/.test(line)).length;
  return {
    what: `kubelab grade of ${count} hand-ins`,
    measured: `${seconds.toFixed(1)} s`,
    against: `${same} replay exactly, with the marks that their learners saw`,
    aim: `≤ ${2 * count} s`,
    met: seconds <= 2 * count && same === count,
  };
}
