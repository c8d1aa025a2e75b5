// Measures the model of an application for 10,000 objects beside 1,000, and the links of a few objects as the editor
// asks for them.
import { bundleForNode } from '../lib/bundle.mjs';
import { measureJson } from './lab.mjs';

const time = (seconds) => `${(seconds * 1000).toFixed(seconds < 0.01 ? 1 : 0)} ms`;

export async function measureLinks({ quick, say }) {
  say('the model of 1,000 and 10,000 objects …');
  const figures = await measureJson([
    await bundleForNode('lab-cluster/testing/bench/links.ts'),
    quick ? 'quick' : 'all',
  ]);
  return Object.entries(figures).flatMap(([references, { small, large, few }]) => [
    {
      what: `model of 10,000 objects, references ${references}, CPU`,
      measured: time(large),
      against: `1,000: ${time(small)}`,
      ratio: `${(large / small).toFixed(1)}×`,
      aim: '≤ 12×',
      met: large / small <= 12,
    },
    { what: `links of 10 objects among 1,000, references ${references}, CPU`, measured: time(few) },
  ]);
}
