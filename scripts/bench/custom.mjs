// Measures a custom resource beside a built-in one of the same shape, and clusters with many definitions.
import { bundleForNode } from '../lib/bundle.mjs';
import { measureJson } from './lab.mjs';
import { median } from './median.mjs';

const time = (seconds) => `${(seconds * 1000).toFixed(seconds < 0.01 ? 2 : 0)} ms`;
const sum = (figures) => Object.values(figures).reduce((total, seconds) => total + seconds, 0);

export async function measureCustom({ quick, say }) {
  const program = await bundleForNode('lab-cluster/testing/bench/custom.ts');
  say('custom objects beside PodTemplates …');
  const count = quick ? 1000 : 4000;
  const [builtIn, custom] = await inTurns(
    quick,
    [program, 'objects', 'built-in', `${count}`],
    [program, 'objects', 'custom', `${count}`],
  );
  say('100 and 200 definitions …');
  const [none, half, all] = await inTurns(
    quick,
    ...['0', '100', '200'].map((definitions) => [program, 'definitions', definitions]),
  );
  const beside = (what, measured, against, aim) => ({
    what: `${count} custom objects: ${what}, CPU`,
    measured: time(measured),
    against: `PodTemplates: ${time(against)}`,
    ratio: `${(measured / against).toFixed(2)}×`,
    ...(aim && { aim: `≤ ${aim}×`, met: measured / against <= aim }),
  });
  // Twice the definitions would cost four times as much if the cost were quadratic.
  const doubled = (what, figure) => ({
    what: `200 definitions, ten of 1 MB: ${what}, CPU`,
    measured: time(all[figure]),
    against: `100: ${time(half[figure])}${figure === 'install' ? '' : `, none: ${time(none[figure])}`}`,
    ratio: `${(all[figure] / half[figure]).toFixed(2)}×`,
    aim: '≤ 2.3×',
    met: all[figure] / half[figure] <= 2.3,
  });
  return [
    beside('all requests', sum(custom), sum(builtIn), 1.3),
    ...Object.keys(custom).map((verb) => beside(verb, custom[verb], builtIn[verb])),
    doubled('creation until all are established', 'install'),
    doubled('aggregated discovery', 'discovery'),
    doubled('start of the saved cluster', 'start'),
  ];
}

/** The medians of each command's figures. The commands take turns, so that a slow moment of the computer hits all. */
async function inTurns(quick, ...commands) {
  const runs = commands.map(() => []);
  for (let round = 0; round < (quick ? 1 : 3); round++) {
    for (const [at, command] of commands.entries()) runs[at].push(await measureJson(command));
  }
  return runs.map((all) =>
    Object.fromEntries(Object.keys(all[0]).map((figure) => [figure, median(all.map((run) => run[figure]))])),
  );
}
