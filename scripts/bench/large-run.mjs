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
    const [own, before] = await commandUsages(
      [root, other].filter(Boolean),
      ['run', file, '--nodes', `${pods / PODS_PER_NODE}`],
      3,
    );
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

/** The default Kubernetes and the newest, beside the default of the other version. */
export async function measureReleases({ quick, say, other }) {
  const file = path.join(out, 'large-run.json');
  await mkdir(out, { recursive: true });
  await writeFile(file, JSON.stringify(deployment(1000)));
  const runs = [
    {
      what: 'the start and the sample',
      words: [path.join(root, 'walkthroughs/samples/my-app.yaml')],
      rounds: quick ? 5 : 15,
    },
    { what: '1,000 pods', words: [file, '--nodes', `${1000 / PODS_PER_NODE}`], rounds: quick ? 1 : 3 },
  ];
  const rows = [];
  for (const { what, words, rounds } of runs) {
    say(`${what} on two releases of Kubernetes …`);
    const [usual, newest, before] = await commandUsages(
      [root, root, other].filter(Boolean),
      ['run', ...words],
      rounds,
      [[], ['--kubernetes', 'latest']],
    );
    for (const [name, { cpuS }] of Object.entries({ default: usual, newest }))
      rows.push({
        what: `${what} on the ${name} Kubernetes, CPU`,
        ...compared(cpuS, before?.cpuS, (s) => `${s.toFixed(2)} s`),
        ...(before && { aim: '≤ 1.05', met: cpuS <= 1.05 * before.cpuS }),
      });
  }
  return rows;
}

function deployment(replicas) {
  const labels = { app: 'web' };
  const template = { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'nginx:1.27' }] } };
  const spec = { replicas, selector: { matchLabels: labels }, template };
  return { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'web' }, spec };
}
