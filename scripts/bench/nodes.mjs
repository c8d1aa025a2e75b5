// Measures large clusters: the start of 1,000 nodes, and 5,000 nodes that each run a pod.
import path from 'node:path';
import { bundleForNode } from '../lib/bundle.mjs';
import { mustRun } from '../lib/exec.mjs';
import { root } from '../lib/paths.mjs';
import { measureJson } from './lab.mjs';

const sample = path.join(root, 'walkthroughs/samples/my-app.yaml');
const printCpu = "data:text/javascript,process.on('exit', () => console.log('cpu', JSON.stringify(process.cpuUsage())))";

/** `other` is the checkout of another version, to measure too. */
export async function measureNodes({ quick, say, other }) {
  return [await measureStart(quick ? 200 : 1000, say, other), ...(await measureLargest(quick ? 500 : 5000, say))];
}

async function measureStart(nodes, say, other) {
  say(`the start of ${nodes} nodes …`);
  const own = await runCpuS(root, nodes);
  const row = { what: `kubelab run of the sample on ${nodes} nodes, CPU`, measured: `${own.toFixed(1)} s` };
  if (other === undefined) return row;
  const before = await runCpuS(other, nodes);
  return { ...row, against: `the other version: ${before.toFixed(1)} s`, ratio: (own / before).toFixed(2) };
}

async function measureLargest(nodes, say) {
  say(`${nodes} nodes, each with a pod …`);
  const program = await bundleForNode('lab-cluster/testing/bench/nodes.ts');
  const { readyNodes, ranges, nodesWithReadyPod, cpuS, peakBytes } = await measureJson(['--max-old-space-size=8192', program, `${nodes}`]);
  return [
    {
      what: `${nodes} nodes, each with the pod of kube-proxy`,
      measured: `${readyNodes} Ready, ${ranges} pod ranges, ${nodesWithReadyPod} with a Ready pod`,
      aim: 'all',
      met: [readyNodes, ranges, nodesWithReadyPod].every((count) => count === nodes),
    },
    { what: `${nodes} nodes, CPU`, measured: `${cpuS.toFixed(0)} s`, aim: '≤ 120 s', met: cpuS <= 120 },
    { what: `${nodes} nodes, peak memory`, measured: `${(peakBytes / 2 ** 20).toFixed(0)} MiB` },
  ];
}

async function runCpuS(checkout, nodes) {
  const command = [path.join(checkout, 'dist/serve/kubelab.cjs'), 'run', sample, '--nodes', `${nodes}`];
  const { output } = await mustRun(process.execPath, ['--import', printCpu, ...command]);
  const { user, system } = JSON.parse(/^cpu (.*)$/m.exec(output)[1]);
  return (user + system) / 1e6;
}
