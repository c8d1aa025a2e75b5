// Measures the writes per second of `kubelab serve --data`, which saves each write before it responds, and of a server
// without --data.
import path from 'node:path';
import { bundleForNode } from '../lib/bundle.mjs';
import { mustRun } from '../lib/exec.mjs';
import { dist } from '../lib/paths.mjs';

/** `before` is the built command of another version, to measure too. */
export async function measureSavedWrites({ quick, say, before }) {
  const program = await bundleForNode('lab-cluster/testing/bench/saved-writes.ts');
  say('ConfigMaps of one client and of many, with and without --data …');
  const command = [
    program,
    path.join(dist, 'serve/kubelab.cjs'),
    quick ? '100' : '300',
    ...(before === undefined ? [] : [before]),
  ];
  const { output } = await mustRun(process.execPath, command);
  const { clients, flushMs, ...rates } = JSON.parse(output.trimEnd().split('\n').at(-1));
  const row = (clientsText, of) => ({
    what: `kubelab serve --data: POST of ConfigMaps, ${clientsText}`,
    measured: `${rates.saved[of].toFixed(0)}/s`,
    against: [
      `without --data: ${rates.unsaved[of].toFixed(0)}/s`,
      ...(rates.before === undefined ? [] : [`the other version: ${rates.before[of].toFixed(0)}/s`]),
      `one flush of the disk: ${flushMs.toFixed(2)} ms`,
    ].join(' · '),
    ratio: (rates.saved[of] / rates.unsaved[of]).toFixed(2),
  });
  return [row('one client', 'alone'), row(`${clients} clients`, 'together')];
}
