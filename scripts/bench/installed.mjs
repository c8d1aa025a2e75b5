// Measures `kubelab try` and `test` as they are installed: a package has no V8 code cache, and a checkout's build would
// hide that.
import { cpSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { root, samples } from '../lib/paths.mjs';
import { median } from './median.mjs';
import { commandUsages } from './side-by-side.mjs';

const AIM = 0.65;
const FIGURES = { cpuS: 'CPU', elapsedS: 'wall time' };
const seconds = (value) => `${value.toFixed(2)} s`;

/** The second call is compared with that of the `other` version, or else with the first call. */
export async function measureInstalled({ quick, other }) {
  const folder = mkdtempSync(path.join(tmpdir(), 'kubelab-installed-'));
  try {
    const copies = [root, other ?? []]
      .flat()
      .map((checkout, index) => copyOf(checkout, path.join(folder, String(index))));
    const rows = [];
    for (const command of ['try', 'test --only start']) {
      const rounds = [];
      for (let round = 0; round < (quick ? 3 : 7); round++) {
        const calls = [];
        for (const copy of copies)
          calls.push(await twoCalls(copy, [...command.split(' '), path.join(samples, 'my-app.yaml')]));
        rounds.push({ ours: calls[0].second, theirs: calls[1]?.second ?? calls[0].first });
      }
      for (const [figure, name] of Object.entries(FIGURES)) {
        const [ours, theirs] = ['ours', 'theirs'].map((side) => median(rounds.map((round) => round[side][figure])));
        rows.push({
          what: `a second kubelab ${command} of the sample after an installation, ${name}`,
          measured: seconds(ours),
          against: `${other === undefined ? 'the first call' : 'the other version'}: ${seconds(theirs)}`,
          ratio: (ours / theirs).toFixed(2),
          ...(command === 'try' && { aim: `≤ ${AIM}`, met: ours / theirs <= AIM }),
        });
      }
    }
    return rows;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function copyOf(checkout, copy) {
  cpSync(path.join(checkout, 'dist'), path.join(copy, 'dist'), { recursive: true });
  return copy;
}

async function twoCalls(copy, words) {
  const caches = path.join(copy, 'dist/serve');
  for (const name of readdirSync(caches)) if (name.endsWith('.v8')) rmSync(path.join(caches, name));
  const [first] = await commandUsages([copy], words);
  const [second] = await commandUsages([copy], words);
  return { first, second };
}
