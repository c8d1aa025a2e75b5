// Measures large clusters: the start of 1,000 nodes, 5,000 nodes that each run a pod, and 150,000 pods on them.
import path from 'node:path';
import { bundleForNode } from '../lib/bundle.mjs';
import { root } from '../lib/paths.mjs';
import { measureJson, measurePods } from './lab.mjs';
import { commandUsages, compared } from './side-by-side.mjs';

const sample = path.join(root, 'walkthroughs/samples/my-app.yaml');

/** `other` is the checkout of another version, to measure too. */
export async function measureNodes({ quick, say, other }) {
  return [
    ...(await measureStart(quick ? 200 : 1000, say, other)),
    ...(await measureManyNodes(quick ? 500 : 5000, say)),
  ];
}

async function measureStart(nodes, say, other) {
  say(`the start of ${nodes} nodes …`);
  const [own, before] = await measurePods({ pods: 1, nodes }, say, other);
  const [ownRun, runBefore] = await commandUsages([root, other].filter(Boolean), [
    'run',
    sample,
    '--nodes',
    `${nodes}`,
  ]);
  const seconds = (s) => `${s.toFixed(1)} s`;
  return [
    {
      what: `the start of ${nodes} nodes without add-ons, until all are Ready, CPU`,
      ...compared(own.bootCpuS, before?.bootCpuS, seconds),
      ...(before && { aim: '≤ 0.6×, aim 0.3×', met: own.bootCpuS <= 0.6 * before.bootCpuS }),
    },
    {
      what: `a whole kubelab run of the sample on ${nodes} nodes, CPU`,
      ...compared(ownRun.cpuS, runBefore?.cpuS, seconds),
    },
  ];
}

async function measureManyNodes(nodes, say) {
  say(`${nodes} nodes, each with a pod …`);
  const program = await bundleForNode('lab-cluster/testing/bench/nodes.ts');
  const { readyNodes, ranges, nodesWithReadyPod, cpuS, peakBytes } = await measureJson([
    '--max-old-space-size=8192',
    program,
    `${nodes}`,
  ]);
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

/** Kubernetes' own limits, with room for garbage: in a heap of 6,250 MiB, collecting it takes half of the time. */
export async function measureLargest({ quick, say }) {
  const [pods, nodes] = quick ? [3000, 100] : [150_000, 5000];
  say(`${pods} pods on ${nodes} nodes …`);
  const program = await bundleForNode('lab-cluster/testing/bench/largest.ts');
  const { ready, virtualS, cpuS, peakBytes } = await measureJson([
    '--max-old-space-size=8500',
    program,
    `${pods}`,
    `${nodes}`,
  ]);
  const what = `${pods} pods on ${nodes} nodes`;
  return [
    { what, measured: `${ready} Ready after ${virtualS.toFixed(0)} virtual seconds`, aim: 'all', met: ready === pods },
    { what: `${what}, CPU`, measured: `${cpuS.toFixed(0)} s` },
    {
      what: `${what}, peak memory`,
      measured: `${(peakBytes / 2 ** 20).toFixed(0)} MiB`,
      aim: '≤ 4 GB',
      met: peakBytes <= 4e9,
    },
  ];
}
