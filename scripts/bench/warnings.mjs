// Measures the warnings about applications: from a keystroke to the answer of the built manifest worker, and the growth
// of `kubelab check`.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { bundleForNode } from '../lib/bundle.mjs';
import { dist } from '../lib/paths.mjs';
import { withManifestWorker } from './manifest-worker.mjs';
import { median } from './median.mjs';

export async function measureWarnings() {
  const { manifestFiles, typeInFolder } = await import(
    pathToFileURL(await bundleForNode('extension/test/bench/warnings.ts')).href
  );
  const { first, times } = await withManifestWorker((call) => typeInFolder(call, manifestFiles(100), 40));
  const [ms, cpuMs] = ['ms', 'cpuMs'].map((field) => median(times.map((time) => time[field])));
  const [small, large] = [100, 1000].map((count) => checkSeconds(manifestFiles(count)));
  return [
    {
      what: 'keystroke to warnings, 1,000 objects in 100 files, without VS Code',
      measured: `${ms.toFixed(0)} ms (CPU: ${cpuMs.toFixed(0)} ms)`,
      aim: '≤ 50 ms',
      met: ms <= 50,
    },
    {
      what: 'the first warnings in that folder',
      measured: `${first.ms.toFixed(0)} ms (CPU: ${first.cpuMs.toFixed(0)} ms)`,
    },
    {
      what: 'kubelab check of 10,000 objects in one folder, compared with 1,000, CPU',
      measured: `${large.toFixed(1)} s`,
      against: `${small.toFixed(1)} s`,
      ratio: `${(large / small).toFixed(1)}×`,
      aim: '≤ 12×',
      met: large / small <= 12,
    },
  ];
}

const PRINTS_CPU =
  'data:text/javascript,process.on("exit",()=>{const{user,system}=process.cpuUsage();console.error((user+system)/1e6)})';

function checkSeconds(texts) {
  const folder = mkdtempSync(path.join(tmpdir(), 'kubelab-warnings-'));
  try {
    for (const [index, text] of texts.entries()) writeFileSync(path.join(folder, `${index}.yaml`), text);
    const words = ['--import', PRINTS_CPU, path.join(dist, 'serve/kubelab.cjs'), 'check', folder, '--format', 'json'];
    const { stdout, stderr } = spawnSync(process.execPath, words, { encoding: 'utf8', maxBuffer: 100_000_000 });
    const { length } = JSON.parse(stdout);
    if (length !== texts.length / 10)
      throw new Error(`kubelab check printed ${length} findings instead of ${texts.length / 10}`);
    return Number(stderr.trimEnd().split('\n').at(-1));
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
