// Compares our prompt with the bash of this computer. `--record` renews the recordings; `--seed N --count N` draws new
// sequences.
import { spawn } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { text } from 'node:stream/consumers';
import { parseArgs } from 'node:util';
import { createRng } from '../../base/sim/rng.ts';
import { drawKeys, inputOf, lineIn, type RecordedCase, runOurs } from './cases.ts';

const RECORDINGS = 'lab-cluster/testing/bash-keys/testdata/recorded.jsonl';

async function askBash(keys: string): Promise<RecordedCase> {
  const env = { PATH: process.env['PATH'], TERM: 'xterm', LANG: 'C.UTF-8', INPUTRC: '/dev/null', HISTFILE: '' };
  // Detached, because an interactive bash would take over the caller's terminal.
  const bash = spawn('bash', ['--norc', '-i'], {
    env,
    stdio: ['pipe', 'pipe', 'ignore'],
    detached: true,
    timeout: 20_000,
    killSignal: 'SIGKILL',
  });
  bash.stdin.end(inputOf(keys));
  const line = lineIn(await text(bash.stdout));
  if (line === '') throw new Error(`bash gave no answer for ${keys}`);
  return { keys, line };
}

const { values } = parseArgs({
  options: { record: { type: 'boolean' }, seed: { type: 'string' }, count: { type: 'string', default: '200' } },
});
const isNew = values.seed !== undefined;
const rng = createRng(Number(values.seed ?? 0), 'keys');
const known = (readFileSync(RECORDINGS, 'utf8').match(/.+/g) ?? []).map((line) => JSON.parse(line) as RecordedCase);
const cases: RecordedCase[] = [];
if (isNew) while (cases.length < Number(values.count)) cases.push(await askBash(drawKeys(rng)));
else for (const each of known) cases.push(values.record === true ? await askBash(each.keys) : each);
if (values.record === true)
  writeFileSync(RECORDINGS, [...(isNew ? known : []), ...cases].map((each) => `${JSON.stringify(each)}\n`).join(''));
const differing = cases.filter(({ keys, line }) => runOurs(keys) !== line);
for (const { keys, line } of differing) console.log(`${keys}\n  bash: ${line}\n  ours: ${runOurs(keys)}`);
console.log(`The same line and cursor: ${cases.length - differing.length} of ${cases.length}`);
process.exitCode = differing.length === 0 ? 0 : 1;
