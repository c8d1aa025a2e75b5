// Measures the CPU time and the peak memory of a whole `kubelab run` with many pods, beside those of another version.
import { mkdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { out, root } from '../lib/paths.mjs';
import { commandUsages, compared } from './side-by-side.mjs';

const PODS_PER_NODE = 50;

export async function measureLargeRun({ quick, say, other }) {
  const rows = [];
  const file = path.join(out, 'large-run.json');
  await mkdir(out, { recursive: true });
  for (const pods of quick ? [1000] : [1000, 5000]) {
    say(`kubelab run with ${pods} pods …`);
    await writeFile(file, JSON.stringify(deployment(pods)));
    const [own, before] = await commandUsages([root, other].filter(Boolean), ['run', file, '--nodes', `${pods / PODS_PER_NODE}`], 3);
    const row = (what, figure, text) => ({
      what: `kubelab run with ${pods} pods, ${what}`,
      ...compared(own[figure], before?.[figure], text),
    });
    rows.push(
      row('CPU', 'cpuS', (s) => `${s.toFixed(1)} s`),
      row('peak memory', 'peakMiB', (size) => `${size.toFixed(0)} MiB`),
    );
  }
  return rows;
}

function deployment(replicas) {
  const labels = { app: 'web' };
  const template = { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'nginx:1.27' }] } };
  const spec = { replicas, selector: { matchLabels: labels }, template };
  return { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'web' }, spec };
}
