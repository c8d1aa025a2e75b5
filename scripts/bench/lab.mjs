// Measures clusters without an editor: how they scale, their CPU time when idle, and a comparison with webernetes.
import path from 'node:path';
import { bundleForNode } from '../lib/bundle.mjs';
import { mustRun } from '../lib/exec.mjs';
import { root } from '../lib/paths.mjs';
import { median } from './median.mjs';
import { compared, jsonSideBySide } from './side-by-side.mjs';
import { ensureWebernetes } from './webernetes.mjs';

/** Numbers of pods and nodes. Both grow together, as in real clusters. */
const sizes = [
  { pods: 1000, nodes: 20 },
  { pods: 5000, nodes: 100 },
  { pods: 10_000, nodes: 200 },
  { pods: 30_000, nodes: 600 },
];
const quickSizes = [sizes[0], { pods: 3000, nodes: 60 }];

/** `other` is the checkout of another version, to measure too. */
export async function measureScale({ quick, say, other }) {
  const rows = [];
  let smaller;
  for (const size of quick ? quickSizes : sizes) {
    const [ours, theirs] = await measurePods(size, say, other);
    const name = `${size.pods} pods on ${size.nodes} nodes`;
    rows.push({
      what: `${name}, from the start until ${ours.ready} are Ready after ${ours.virtualS.toFixed(0)} virtual seconds, CPU`,
      ...compared(ours.cpuS, theirs?.cpuS, seconds),
    });
    rows.push({
      what: `${name}, memory`,
      ...compared(ours.bytesPerPod, theirs?.bytesPerPod, (bytes) => `${(bytes / 1024).toFixed(1)} KB/pod`),
      aim: '≤ 15 KB',
      met: ours.bytesPerPod <= 15 * 1024,
    });
    if (smaller !== undefined) {
      const exponent = growth(smaller.ours, ours);
      rows.push({
        what: `growth of CPU, ${smaller.ours.pods} → ${size.pods} pods`,
        ...compared(exponent, theirs && growth(smaller.theirs, theirs), (value) => `n^${value.toFixed(2)}`),
        aim: '≤ n^1.1',
        met: exponent <= 1.1,
      });
    }
    smaller = { ours, theirs };
  }
  return rows;
}

const growth = (from, to) => Math.log(to.cpuS / from.cpuS) / Math.log(to.pods / from.pods);

/** How many pods the scheduler places in a large cluster. A real one places 800 to 900 a second. */
export async function measureScheduling({ quick, say }) {
  const pods = 5000;
  const nodes = quick ? 200 : 1000;
  say(`${pods} pods for ${nodes} nodes …`);
  const { podsPerS } = await measureJson([
    await bundleForNode('lab-cluster/testing/bench/scheduling.ts'),
    String(pods),
    String(nodes),
  ]);
  const measured = `${Math.round(podsPerS)} pods per second of CPU time`;
  return [
    { what: `scheduling decisions, ${pods} pods on ${nodes} nodes`, measured, aim: '≥ 5,000', met: podsPerS >= 5000 },
  ];
}

/** The CPU time of running containers: servers without requests, and scripts that wake up every five seconds. */
export async function measureContainers({ quick, say, other }) {
  const pods = 1000;
  say(`${pods} pods that run …`);
  const programs = [];
  for (const checkout of other ? [undefined, other] : [undefined])
    programs.push(await bundleForNode('lab-cluster/testing/bench/containers.ts', checkout));
  const rows = [];
  for (const { name, what, rounds } of [
    { name: 'empty', what: 'no pods', rounds: 3 },
    { name: 'nginx', what: `${pods} pods of nginx`, rounds: 7 },
    { name: 'loops', what: `${pods} pods that loop with sleep 5`, rounds: 1 },
  ]) {
    // The versions take turns, so that a slow moment of the computer hits both.
    const times = programs.map(() => []);
    for (let round = 0; round < rounds; round++) {
      for (const [at, program] of programs.entries())
        times[at].push((await measureJson(['--expose-gc', program, name, String(pods), '20', quick ? '2' : '5'])).cpuS);
    }
    const [ours, theirs] = times.map(median);
    rows.push({
      what: `20 nodes with ${what}, CPU for a virtual minute`,
      ...compared(ours, theirs, (s) => `${(s * 1000).toFixed(1)} ms`),
    });
  }
  return rows;
}

export async function measureWebernetes({ quick, say }) {
  const theirs = await ensureWebernetes(say);
  const program = await bundleForNode('lab-cluster/testing/bench/webernetes.ts');
  const rows = [];
  for (const { pods, nodes, aim } of [
    { pods: 100, nodes: 3, aim: 20 },
    { pods: 1000, nodes: 20, aim: 50 },
  ].slice(0, quick ? 1 : 2)) {
    const [ours] = await measurePods({ pods, nodes }, say);
    say(`webernetes: ${pods} pods …`);
    const other = await measureJson([program, theirs, String(pods), String(nodes)]);
    if (rows.length === 0) {
      const ratio = ours.startCpuS / other.startCpuS;
      const from = { measured: seconds(ours.startCpuS), against: seconds(other.startCpuS) };
      rows.push({
        what: `start of a cluster of ${nodes}, CPU, webernetes in the same run`,
        ...from,
        ratio: `${ratio.toFixed(2)}×`,
      });
    }
    const ratio = other.rolloutCpuS / ours.rolloutCpuS;
    rows.push({
      what: `${pods} pods, CPU, webernetes in the same run (${other.ready} Ready)`,
      measured: seconds(ours.rolloutCpuS),
      against: seconds(other.rolloutCpuS),
      ratio: `${ratio.toFixed(1)}× faster`,
      aim: `≥ ${aim}×`,
      met: ratio >= aim,
    });
  }
  return rows;
}

export async function measureIdle({ quick, other }) {
  const measure = async (checkout) =>
    measureJson([
      await bundleForNode('lab-cluster/testing/bench/idle.ts', checkout),
      path.join(checkout, 'dist/host/node.cjs'),
      quick ? '15' : '60',
    ]);
  const { runningPercent, pausedPercent, pausedMessages } = await measure(root);
  const theirs = other && (await measure(other));
  return [
    {
      what: 'idle at ×1, three nodes and kube-system',
      ...compared(runningPercent, theirs?.runningPercent, (percent) => `${percent.toFixed(2)} % of a core`),
      aim: '≤ 0.5 %',
      met: runningPercent <= 0.5,
    },
    {
      what: `paused (${pausedMessages} messages sent)`,
      measured: `${pausedPercent.toFixed(2)} % of a core`,
      aim: 'nothing',
      // The rest is the CPU time of the measuring process.
      met: pausedPercent <= 0.05 && pausedMessages === 0,
    },
  ];
}

export async function measureDay({ quick, say, other }) {
  const hours = quick ? 3 : 24;
  say(`${hours} idle virtual hours …`);
  const programs = await bundleEach('lab-cluster/testing/bench/day.ts', other);
  const [ours, theirs] = await jsonSideBySide(programs.map((program) => [program, '3', String(hours)]));
  const what = `${hours} idle virtual hours with three nodes and 30 pods, ${ours.writes} writes, CPU`;
  return [{ what, ...compared(ours.cpuS, theirs?.cpuS, seconds) }];
}

export async function measureTraffic({ quick, other }) {
  const programs = await bundleEach('lab-cluster/testing/bench/traffic.ts', other);
  const [ours, theirs] = await jsonSideBySide(programs.map((program) => [program, 'cpu', quick ? '5' : '20']));
  return [{ what: `${ours.requests} requests of steady traffic, CPU`, ...compared(ours.cpuS, theirs?.cpuS, seconds) }];
}

/** The heap falls whenever the archive thins out, so the peaks are compared. */
export async function measureTrafficHeap() {
  const { hourlyMiB } = await measureJson([
    '--expose-gc',
    await bundleForNode('lab-cluster/testing/bench/traffic.ts'),
    'heap',
    String(7 * 24),
  ]);
  const peaks = [0, 1, 2, 3, 4, 5, 6].map((day) => Math.max(...hourlyMiB.slice(24 * day, 24 * (day + 1))));
  const ratio = peaks[6] / peaks[3];
  const measured = `${peaks.map((peak) => peak.toFixed(0)).join(', ')} MiB`;
  const what = 'heap: its peak on each day of a busy week, and the ratio of the last day to the fourth';
  return [{ what, measured, ratio: ratio.toFixed(2), aim: '≤ 1.05', met: ratio <= 1.05 }];
}

/** Checks that the memory of a running cluster does not grow with time or with the number of writes. */
export async function measureGrowth({ say }) {
  const program = await bundleForNode('lab-cluster/testing/bench/growth.ts');
  say('30 idle virtual hours, then 50,000 writes …');
  const { idleMb, writingMb, revision } = await measureJson(['--expose-gc', program, 'served']);
  const row = (what, series) => ({
    what: `served: heap ${what}`,
    measured: `${(series.at(-1) - series[1]).toFixed(1)} MB`,
    against: `${series.join(', ')} MB; revision ${revision}`,
    aim: '≤ 5 MB',
    met: series.at(-1) - series[1] <= 5,
  });
  return [row('from 10 to 30 idle hours', idleMb), row('from 20,000 to 50,000 writes', writingMb)];
}

export async function measurePods({ pods, nodes }, say, other) {
  say(`${pods} pods on ${nodes} nodes …`);
  const programs = await bundleEach('lab-cluster/testing/bench/pods.ts', other);
  return jsonSideBySide(
    programs.map((program) => ['--expose-gc', '--max-old-space-size=8192', program, String(pods), String(nodes)]),
  );
}

function bundleEach(entry, other) {
  return Promise.all([root, other].filter(Boolean).map((checkout) => bundleForNode(entry, checkout)));
}

/** Runs a benchmark in a separate process and parses its last line of output as JSON. */
export async function measureJson(args) {
  const { output } = await mustRun(process.execPath, args);
  return JSON.parse(output.trimEnd().split('\n').at(-1));
}

const seconds = (value) => (value < 1 ? `${(value * 1000).toFixed(0)} ms` : `${value.toFixed(2)} s`);
