// Measures the CPU time and the elapsed time of a whole `kubelab run` of the sample with each preset, beside those of another version.
import path from 'node:path';
import { mustRun } from '../lib/exec.mjs';
import { root } from '../lib/paths.mjs';
import { median } from './median.mjs';

const sample = path.join(root, 'walkthroughs/samples/my-app.yaml');
const printUsage =
  "data:text/javascript,process.on('exit', () => console.log('usage', JSON.stringify({ ...process.cpuUsage(), ms: performance.now() })))";

/** The first is the command as users type it. The others end at a fixed time, so that both versions simulate equally long. */
const runs = [
  { preset: 'managed', flags: [], aim: 'under 1×, aim 0.5×' },
  { preset: 'kubeadm', flags: ['--preset', 'kubeadm', '--until', '20s'] },
  { preset: 'stacked', flags: ['--preset', 'stacked', '--until', '20s'] },
];

export async function measurePresets({ quick, say, other }) {
  const rows = [];
  for (const { preset, flags, aim } of runs) {
    say(`the sample with the preset ${preset} …`);
    const checkouts = [root, other].filter(Boolean);
    const samples = checkouts.map(() => []);
    for (let round = 0; round < (quick ? 5 : 15); round++)
      for (const [index, checkout] of checkouts.entries()) samples[index].push(await usageOf(checkout, flags));
    for (const figure of ['CPU', 'elapsed']) {
      const [own, before] = samples.map((usages) => median(usages.map((usage) => usage[figure])));
      rows.push({
        what: `kubelab run of the sample with ${preset}, ${figure}`,
        measured: `${own.toFixed(0)} ms`,
        ...(before && { against: `the other version: ${before.toFixed(0)} ms`, ratio: `${(own / before).toFixed(2)}×` }),
        ...(before && aim && { aim, met: own < before }),
      });
    }
  }
  return rows;
}

/** In milliseconds. */
async function usageOf(checkout, flags) {
  const program = path.join(checkout, 'dist/serve/kubelab.cjs');
  const { output } = await mustRun(process.execPath, ['--import', printUsage, program, 'run', sample, ...flags]);
  const { user, system, ms } = JSON.parse(/^usage (.*)$/m.exec(output)[1]);
  return { CPU: (user + system) / 1000, elapsed: ms };
}
