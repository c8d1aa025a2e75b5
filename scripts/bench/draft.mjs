// Measures how soon the draft of an edit is in the picture, with the built manifest worker and a running cluster.
import { pathToFileURL } from 'node:url';
import { bundleForNode } from '../lib/bundle.mjs';
import { withManifestWorker } from './manifest-worker.mjs';
import { median } from './median.mjs';

export async function measureDraft() {
  const { typeBesideCluster } = await import(pathToFileURL(await bundleForNode('extension/test/bench/draft.ts')).href);
  const times = await withManifestWorker((call) => typeBesideCluster(call, 100, 30));
  const [ms, cpuMs] = ['ms', 'cpuMs'].map((field) => median(times.map((time) => time[field])));
  return [
    {
      what: 'keystroke to the painted draft, 1,000 objects in 100 files and in the cluster, without VS Code',
      measured: `${ms.toFixed(0)} ms (CPU: ${cpuMs.toFixed(0)} ms)`,
      aim: '≤ 150 ms',
      met: ms <= 150,
    },
  ];
}
