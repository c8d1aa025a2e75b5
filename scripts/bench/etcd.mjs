// Measures a cluster with three etcd members beside one with a single member.
import { bundleForNode } from '../lib/bundle.mjs';
import { measureJson } from './lab.mjs';
import { median } from './median.mjs';

const time = ({ cpuS }) => `${Math.round(cpuS * 1000)} ms`;
const rate = ({ cpuS, writes }) => `${Math.round(writes / cpuS)} a second`;

const cases = [
  { name: 'pods', what: 'start and 300 pods on 6 nodes, CPU', text: time, aim: 2 },
  { name: 'idle', what: 'an idle virtual hour, CPU', text: time, aim: 2, rounds: 3 },
  { name: 'api', what: 'writes through the API server, per CPU time', text: rate, aim: 2, rounds: 3 },
  // Each member applies each write, and nothing else takes time here. So this case has no target.
  { name: 'store', what: 'writes to etcd alone, per CPU time', text: rate },
];

export async function measureEtcd({ quick, say }) {
  const program = await bundleForNode('lab-cluster/testing/bench/etcd.ts');
  const rows = [];
  for (const { name, what, text, aim, rounds = 1 } of cases) {
    say(`${what} …`);
    // The two take turns, so that a slow moment of the computer hits both.
    const runs = { 1: [], 3: [] };
    for (let round = 0; round < (quick ? 1 : rounds); round++) {
      for (const members of ['1', '3']) runs[members].push(await measureJson([program, name, members]));
    }
    const [one, three] = Object.values(runs).map((all) => ({
      writes: all[0].writes,
      cpuS: median(all.map(({ cpuS }) => cpuS)),
    }));
    const ratio = three.cpuS / one.cpuS;
    rows.push({
      what: `three etcd members: ${what}`,
      measured: text(three),
      against: `one member: ${text(one)}`,
      ratio: `${ratio.toFixed(2)}× CPU`,
      ...(aim && { aim: `≤ ${aim}×`, met: ratio <= aim }),
    });
  }
  return rows;
}
