// Measures how `kubelab why` of a namespace grows with its workloads.
import { bundleForNode } from '../lib/bundle.mjs';
import { measureJson } from './lab.mjs';

const time = ({ seconds }) => `${(seconds * 1000).toFixed(0)} ms`;

export async function measureProblemReport() {
  const { small, large } = await measureJson([await bundleForNode('lab-cluster/testing/bench/problem-report.ts')]);
  const ratio = large.seconds / small.seconds;
  return [
    {
      what: `kubelab why of 200 workloads with ${large.problems} problems, CPU`,
      measured: time(large),
      against: `20 workloads: ${time(small)}`,
      ratio: `${ratio.toFixed(1)}×`,
      aim: '≤ 10×',
      met: ratio <= 10,
    },
    { what: 'objects that it did not examine', measured: String(large.assumed), aim: '0', met: large.assumed === 0 },
  ];
}
