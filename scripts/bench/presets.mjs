// Measures the CPU time and the elapsed time of a whole `kubelab run` of the sample with each preset, beside those of
// another version.
import path from 'node:path';
import { root } from '../lib/paths.mjs';
import { median } from './median.mjs';
import { commandUsages, compared } from './side-by-side.mjs';

const sample = path.join(root, 'walkthroughs/samples/my-app.yaml');
const milliseconds = (s) => `${(s * 1000).toFixed(0)} ms`;

/**
 * The first is the command as users type it. The others end at a fixed time, so that both versions simulate equally
 * long.
 */
const runs = [
  { preset: 'managed', flags: [], aim: 'under 1×, aim 0.5×' },
  { preset: 'kubeadm', flags: ['--preset', 'kubeadm', '--until', '20s'] },
  { preset: 'stacked', flags: ['--preset', 'stacked', '--until', '20s'] },
];

export async function measurePresets({ quick, say, other }) {
  const checkouts = [root, other].filter(Boolean);
  const rounds = quick ? 5 : 15;
  const rows = [];
  for (const { preset, flags, aim } of runs) {
    say(`the sample with the preset ${preset} …`);
    const words = ['run', sample, ...flags];
    const [own, before] = await commandUsages(checkouts, words, rounds);
    const [ownS, beforeS] = await elapsedInTurns(checkouts, words, rounds);
    const what = `kubelab run of the sample with ${preset}`;
    rows.push(
      {
        what: `${what}, CPU`,
        ...compared(own.cpuS, before?.cpuS, milliseconds),
        ...(before && aim && { aim, met: own.cpuS < before.cpuS }),
      },
      { what: `${what}, elapsed`, ...compared(ownS, beforeS, milliseconds) },
    );
  }
  return rows;
}

async function elapsedInTurns(checkouts, words, rounds) {
  const times = checkouts.map(() => []);
  for (let round = 0; round < rounds; round++)
    for (const [index, checkout] of checkouts.entries())
      times[index].push((await commandUsages([checkout], words))[0].elapsedS);
  return times.map(median);
}
