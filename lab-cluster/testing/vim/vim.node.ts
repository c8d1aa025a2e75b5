// Compares our vi with the Vim of this computer. `--record` renews the recordings; `--seed N --count N` draws new
// sequences.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { createRng } from '../../base/sim/rng.ts';
import { KEY_NOTATION } from '../../unix/editors/testing.ts';
import { changesOf, ENDING, type KeyCase, type RecordedCase, runOurs, SETUPS } from './cases.ts';
import { drawCase } from './grammar.ts';

const RECORDINGS = 'lab-cluster/testing/vim/testdata/recorded.jsonl';
const AT_ONCE = 8;

async function runReal({ setup, keys }: KeyCase): Promise<readonly string[]> {
  const { name, text, vimrc } = SETUPS[setup];
  const home = mkdtempSync(path.join(tmpdir(), 'kubelab-vim-'));
  try {
    writeFileSync(path.join(home, name), text);
    if (vimrc !== undefined) writeFileSync(path.join(home, '.vimrc'), vimrc);
    const quoted = (keys + ENDING).replace(/[\\"]/g, '\\$&').replace(KEY_NOTATION, '\\$&');
    writeFileSync(path.join(home, 'keys.vim'), `set lines=24 columns=80\ncall feedkeys("${quoted}", "t")\n`);
    const env = { PATH: process.env['PATH'], HOME: home, TERM: 'xterm', LANG: 'C.UTF-8' };
    // Vim ends at the end of its input, so the pipe stays open.
    const vim = spawn('vim', ['--not-a-term', '-n', '-i', 'NONE', '-S', 'keys.vim', name], {
      cwd: home,
      env,
      stdio: ['pipe', 'ignore', 'ignore'],
      timeout: 20_000,
      killSignal: 'SIGKILL',
    });
    await once(vim, 'exit');
    return changesOf(text, readFileSync(path.join(home, name), 'utf8'));
  } finally {
    rmSync(home, { recursive: true });
  }
}

const { values } = parseArgs({
  options: { record: { type: 'boolean' }, seed: { type: 'string' }, count: { type: 'string', default: '200' } },
});
const rng = createRng(Number(values.seed ?? 0), 'keys');
const known = readFileSync(RECORDINGS, 'utf8')
  .trimEnd()
  .split('\n')
  .map((line) => JSON.parse(line) as RecordedCase);
const chosen = values.seed === undefined ? known : Array.from({ length: Number(values.count) }, () => drawCase(rng));
const asksVim = values.seed !== undefined || values.record === true;
const cases: RecordedCase[] = asksVim ? [] : known;
// Vim pauses for a second after some messages, so several run at once.
for (let at = 0; asksVim && at < chosen.length; at += AT_ONCE)
  cases.push(
    ...(await Promise.all(
      chosen.slice(at, at + AT_ONCE).map(async (each) => ({ ...each, changes: await runReal(each) })),
    )),
  );
if (values.record === true)
  writeFileSync(
    RECORDINGS,
    [...(values.seed === undefined ? [] : known), ...cases].map((each) => `${JSON.stringify(each)}\n`).join(''),
  );
let same = 0;
for (const each of cases) {
  const [real, ours] = [JSON.stringify(each.changes), JSON.stringify(runOurs(each))];
  if (real === ours) same++;
  else console.log(`${each.setup}: ${each.keys}\n  Vim:  ${real}\n  ours: ${ours}`);
}
console.log(`The same file and cursor: ${same} of ${cases.length}`);
process.exitCode = same === cases.length ? 0 : 1;
