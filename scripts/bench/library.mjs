// Measures the CPU time of `startCluster` and `stop` of the npm package: the first cluster of a process, and further
// ones.
import { median } from './median.mjs';
import { jsonSideBySide } from './side-by-side.mjs';

const TARGET_S = 0.15;
const FURTHER = 50;
/** A package can import itself by its name. The time includes V8's other threads. */
const program = (options) => `
import { startCluster } from 'kubelab';
const times = [];
while (times.length <= ${FURTHER}) {
  const before = process.cpuUsage();
  await (await startCluster(${JSON.stringify(options)})).stop();
  const { user, system } = process.cpuUsage(before);
  times.push((user + system) / 1e6);
}
console.log(JSON.stringify(times));`;

export async function measureLibrary({ quick }) {
  return [
    ...(await measure(quick, 'the default of three nodes', {})),
    ...(await measure(quick, 'one node', { nodes: 1 })),
  ];
}

async function measure(quick, size, options) {
  const runs = [];
  while (runs.length < (quick ? 1 : 5))
    runs.push(...(await jsonSideBySide([['--input-type=module', '--eval', program(options)]])));
  const [firstS, secondS] = [0, 1].map((index) => median(runs.map((times) => times[index])));
  const meanOfNext = (count) =>
    median(runs.map((times) => times.slice(1, 1 + count).reduce((sum, each) => sum + each) / count));
  const row = (what, s) => ({
    what: `the library starts and stops ${what} with ${size}, CPU`,
    measured: `${s.toFixed(3)} s`,
  });
  return [
    row('the first cluster of a process', firstS),
    row('the second cluster', secondS),
    // V8 still optimises the code during the first clusters.
    ...[10, FURTHER].map((count) => ({
      ...row(`a further cluster (mean of ${count})`, meanOfNext(count)),
      aim: `at most ${TARGET_S} s`,
      met: meanOfNext(count) <= TARGET_S,
    })),
  ];
}
