// npm run tool -- updates: records 20 links and 10 session files, and opens them in two changed simulators, which stand
// for later releases. It fails if an object, file, fault or bookmark is lost. With --slice it takes one link and one
// session file.
import path from 'node:path';
import { bundleWithSimulator, SIMULATOR_CHANGES } from '../lib/changed-simulators.mjs';
import { run } from '../lib/exec.mjs';
import { readFlags } from '../lib/flags.mjs';
import { out } from '../lib/paths.mjs';

const { slice } = readFlags(['slice']);
const folder = path.join(out, 'updates');

async function runIn(change, action) {
  const program = await bundleWithSimulator(
    'lab-cluster/testing/sessions/updates.node.ts',
    path.join(folder, 'program.cjs'),
    change,
  );
  console.log(`${action}: ${change ?? 'this simulator'}`);
  const args = [program, action, path.join(folder, 'work.json'), ...(slice ? ['--slice'] : [])];
  const { code, output } = await run(process.execPath, args, { show: true });
  if (code !== 0) process.exit(1);
  return output;
}

await runIn(undefined, 'record');
let output = '';
for (const change of SIMULATOR_CHANGES) output += await runIn(change, 'open');
const [passed, failed] = [/^ok /gm, /^FAIL /gm].map((line) => output.match(line)?.length ?? 0);
console.log(`${passed} passed, ${failed} failed, 0 skipped`);
process.exit(passed === SIMULATOR_CHANGES.length * (slice ? 2 : 30) ? 0 : 1);
