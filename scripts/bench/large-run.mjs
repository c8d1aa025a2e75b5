// Measures the CPU time and the peak memory of a whole `kubelab run` with many pods, beside those of another version.
import { mkdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { mustRun } from '../lib/exec.mjs';
import { out, root } from '../lib/paths.mjs';

const PODS_PER_NODE = 50;
const printUsage = "data:text/javascript,process.on('exit', () => console.log('usage', JSON.stringify(process.resourceUsage())))";

export async function measureLargeRun({ quick, say, other }) {
  const pods = quick ? 1000 : 5000;
  say(`kubelab run with ${pods} pods …`);
  const file = path.join(out, 'large-run.json');
  await mkdir(out, { recursive: true });
  await writeFile(file, JSON.stringify(deployment(pods)));
  const own = await usageOf(root, file, pods);
  const before = other && (await usageOf(other, file, pods));
  const row = (what, figure, text) => ({
    what: `kubelab run with ${pods} pods, ${what}`,
    measured: text(own[figure]),
    ...(before && { against: `the other version: ${text(before[figure])}`, ratio: `${(own[figure] / before[figure]).toFixed(2)}×` }),
  });
  return [row('CPU', 'cpuS', (s) => `${s.toFixed(1)} s`), row('peak memory', 'peakMiB', (size) => `${size.toFixed(0)} MiB`)];
}

function deployment(replicas) {
  const labels = { app: 'web' };
  const template = { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'nginx:1.27' }] } };
  const spec = { replicas, selector: { matchLabels: labels }, template };
  return { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'web' }, spec };
}

async function usageOf(checkout, file, pods) {
  const program = path.join(checkout, 'dist/serve/kubelab.cjs');
  const { output } = await mustRun(process.execPath, ['--import', printUsage, program, 'run', file, '--nodes', `${pods / PODS_PER_NODE}`]);
  const { userCPUTime, systemCPUTime, maxRSS } = JSON.parse(/^usage (.*)$/m.exec(output)[1]);
  return { cpuS: (userCPUTime + systemCPUTime) / 1e6, peakMiB: maxRSS / 1024 };
}
