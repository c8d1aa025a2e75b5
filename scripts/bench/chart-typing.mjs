// Measures the time from a keystroke in a template to the problems of a small and a large chart.
import { bundleForNode } from '../lib/bundle.mjs';
import { measureJson } from './lab.mjs';

export async function measureChartTyping({ say }) {
  say('typing in a small and a large chart …');
  const figures = await measureJson([await bundleForNode('lab-cluster/testing/bench/chart-typing.ts')]);
  return figures.flatMap(({ objects, firstMs, keystrokeMs }) => [
    {
      what: `keystroke to problems, chart with ${objects} objects, CPU`,
      measured: `${keystrokeMs.toFixed(0)} ms`,
      aim: '≤ 100 ms',
      met: keystrokeMs <= 100,
    },
    { what: `first problems, chart with ${objects} objects, CPU`, measured: `${firstMs.toFixed(0)} ms` },
  ]);
}
