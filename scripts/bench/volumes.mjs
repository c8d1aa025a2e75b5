// Measures saving and opening a cluster with a small and with a large volume.
import { bundleForNode } from '../lib/bundle.mjs';
import { mustRun } from '../lib/exec.mjs';

const ms = (value) => `${value.toFixed(0)} ms`;

export async function measureVolumes({ say }) {
  const program = await bundleForNode('lab-cluster/testing/bench/volumes.ts');
  const rows = [];
  for (const mib of [1, 100]) {
    say(`A volume with ${mib} MiB of random bytes …`);
    const { output } = await mustRun(process.execPath, [program, String(mib)]);
    const times = JSON.parse(output.trimEnd().split('\n').at(-1));
    const row = (what, measured) => ({ what: `a volume of ${mib} MiB: ${what}`, measured, against: '', ratio: '' });
    rows.push(
      row('first save of a data directory', ms(times.saveMs)),
      row('save after one more line in its file', `${ms(times.changeMs)}, ${times.changeBytes} bytes`),
      row('snapshot for a bookmark', ms(times.snapshotMs)),
      row('load of the data directory', ms(times.openMs)),
      row('write a session file', ms(times.sessionSaveMs)),
      row('read that file', ms(times.sessionReadMs)),
    );
  }
  return rows;
}
