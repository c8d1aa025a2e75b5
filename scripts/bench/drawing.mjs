// Measures the Application picture: its layout for 30, 300 and 3,000 cards, and what the lab spends on it while the
// view is hidden.
import { bundleForNode } from '../lib/bundle.mjs';
import { root } from '../lib/paths.mjs';
import { measureJson } from './lab.mjs';
import { median } from './median.mjs';
import { compared } from './side-by-side.mjs';

const time = (seconds) => `${(seconds * 1000).toFixed(seconds < 0.01 ? 1 : 0)} ms`;

/** Ten times the cards may take this many times as long. */
const MAX_GROWTH = 15;

export async function measureDrawing({ quick, say, other }) {
  say('the layout of 30, 300 and 3,000 cards …');
  const programs = [];
  for (const checkout of [root, other].filter(Boolean))
    programs.push(await bundleForNode('lab-cluster/testing/bench/drawing.ts', checkout));
  const samples = programs.map(() => []);
  for (let round = 0; round < (quick ? 1 : 3); round++)
    for (const [index, program] of programs.entries()) samples[index].push(await measureJson([program]));
  const medians = (figure) => samples.map((each) => median(each.map(figure)));
  const row = (what, figure, text = time) => {
    const [own, before] = medians(figure);
    return { what, ...compared(own, before, text) };
  };
  const growth = ({ huge, large }) => huge.fresh / large.fresh;
  return [
    row('layout of 30 cards, CPU', ({ small }) => small.fresh),
    {
      ...row('layout of 300 cards, CPU', ({ large }) => large.fresh),
      aim: '≤ 100 ms',
      met: medians(({ large }) => large.fresh)[0] <= 0.1,
    },
    row('layout of 300 cards after a change of pods, CPU', ({ large }) => large.unchanged),
    row('layout of 3,000 cards, CPU', ({ huge }) => huge.fresh),
    {
      ...row('layout of 3,000 cards, as a multiple of 300', growth, (times) => `${times.toFixed(1)}×`),
      aim: `≤ ${MAX_GROWTH}×`,
      met: medians(growth)[0] <= MAX_GROWTH,
    },
  ];
}

export async function measureHiddenView({ quick, say, other }) {
  say('40 rollouts, with the cluster view shown and hidden …');
  const entry = 'lab-cluster/testing/bench/hidden-view.ts';
  const own = await bundleForNode(entry, root);
  const runs = [[own, 'hidden'], [own, 'shown'], ...(other ? [[await bundleForNode(entry, other), 'hidden']] : [])];
  const samples = runs.map(() => []);
  for (let round = 0; round < (quick ? 3 : 7); round++)
    for (const [index, run] of runs.entries()) samples[index].push(await measureJson(run));
  const [hidden, shown, before] = samples.map((each) => median(each.map(({ seconds }) => seconds)));
  const beside = (name, seconds) => ({
    what: '40 rollouts while the view is hidden, CPU',
    measured: time(hidden),
    against: `${name}: ${time(seconds)}`,
    ratio: `${(hidden / seconds).toFixed(2)}×`,
  });
  const [{ pictures }] = samples[0];
  return [
    beside('shown', shown),
    ...(other ? [beside('the other version', before)] : []),
    { what: 'pictures sent while the view is hidden', measured: String(pictures), aim: '0', met: pictures === 0 },
  ];
}
