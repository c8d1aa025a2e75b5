// Measures how soon the view follows an edit or the cursor, with the built manifest worker and a running cluster.
import { pathToFileURL } from 'node:url';
import { bundleForNode } from '../lib/bundle.mjs';
import { withManifestWorker } from './manifest-worker.mjs';
import { median } from './median.mjs';

export async function measureDraft() {
  const { moveBesideCluster, typeBesideCluster } = await import(
    pathToFileURL(await bundleForNode('extension/test/bench/draft.ts')).href
  );
  return [
    rowOf('keystroke to the painted draft', 150, await withManifestWorker((call) => typeBesideCluster(call, 100, 30))),
    rowOf('cursor to the card of its line', 50, await withManifestWorker((call) => moveBesideCluster(call, 100))),
  ];
}

function rowOf(what, aimMs, times) {
  const [ms, cpuMs] = ['ms', 'cpuMs'].map((field) => median(times.map((time) => time[field])));
  return {
    what: `${what}, 1,000 objects in 100 files and in the cluster, without VS Code`,
    measured: `${ms.toFixed(0)} ms (CPU: ${cpuMs.toFixed(0)} ms; first: ${times[0].ms.toFixed(0)} ms)`,
    aim: `≤ ${aimMs} ms`,
    met: ms <= aimMs,
  };
}
