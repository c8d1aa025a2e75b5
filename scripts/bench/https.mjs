// Measures the API server over HTTPS (`kubelab serve` in a separate process), compared with a real 1.34 API server on a
// similar machine.
import path from 'node:path';
import { bundleForNode } from '../lib/bundle.mjs';
import { mustRun } from '../lib/exec.mjs';
import { dist } from '../lib/paths.mjs';

export async function measureHttps({ quick, say }) {
  const program = await bundleForNode('lab-cluster/testing/bench/https.ts');
  const count = quick ? 300 : 1000;
  say('five starts, then requests one at a time …');
  const { output } = await mustRun(process.execPath, [program, path.join(dist, 'serve/kubelab.cjs'), String(count)]);
  const {
    readyMs,
    floorPerSecond,
    postsPerSecond,
    warmPostsPerSecond,
    listMs,
    listFloorMs,
    watchMs,
    idleBytes,
    fullBytes,
  } = JSON.parse(output.trimEnd().split('\n').at(-1));
  const section = 'API server over HTTPS';
  return [
    {
      what: `${section}: LIST of ${count} pods as JSON, median after a warm-up`,
      measured: ms(listMs),
      against: `real 1.34: 60-75 ms · minimal Node server, same size: ${ms(listFloorMs)}`,
      aim: '≤ 20 ms',
      met: listMs <= 20,
    },
    {
      what: `${section}: POST of ${count} ConfigMaps, one at a time`,
      measured: `${postsPerSecond.toFixed(0)}/s`,
      against: `real: 554/s · minimal Node HTTPS server: ${floorPerSecond.toFixed(0)}/s`,
      aim: '≥ 1,700/s',
      met: postsPerSecond >= 1700,
    },
    {
      what: `${section}: the same, the last ${count} of 10,000`,
      measured: `${warmPostsPerSecond.toFixed(0)}/s`,
      against: `minimal Node HTTPS server: ${floorPerSecond.toFixed(0)}/s`,
    },
    {
      what: `${section}: PATCH → watch event, median`,
      measured: ms(watchMs),
      against: 'real: 1.93 ms',
      aim: '≤ 1 ms',
      met: watchMs <= 1,
    },
    {
      what: `${section}: start of the process until it is ready, median`,
      measured: ms(readyMs),
      against: 'real: 3,960 ms',
      aim: '≤ 500 ms',
      met: readyMs <= 500,
    },
    { what: `${section}: memory when idle, ten nodes`, measured: mebibytes(idleBytes), against: 'real: 754 MiB' },
    { what: `${section}: memory with 10,000 more objects`, measured: mebibytes(fullBytes) },
  ];
}

const ms = (value) => `${value < 10 ? value.toFixed(2) : value.toFixed(0)} ms`;
const mebibytes = (bytes) => `${(bytes / 1024 / 1024).toFixed(0)} MiB`;
