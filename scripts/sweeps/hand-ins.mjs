// npm run tool -- hand-ins: records 30 hand-ins, and grades them in two changed simulators, which stand for later
// releases. It fails if a mark is lower. With --slice it takes two hand-ins.
import { mkdirSync, rmSync } from 'node:fs';
import path from 'node:path';
import { bundleWithSimulator, SIMULATOR_CHANGES } from '../lib/changed-simulators.mjs';
import { mustRun } from '../lib/exec.mjs';
import { readFlags } from '../lib/flags.mjs';
import { out } from '../lib/paths.mjs';

/** A claim is never lower, so a grader that verifies nothing must fail in another way. */
const MAX_CLAIMED = 6;
const { slice } = readFlags(['slice']);
const folder = path.join(out, 'later-hand-ins');
const total = { passed: 0, failed: 0 };

async function runIn(change, action) {
  const program = await bundleWithSimulator(
    'lab-cluster/testing/hand-in/later-release.node.ts',
    `${folder}.cjs`,
    change,
  );
  const { output } = await mustRun(process.execPath, [program, action, folder, ...(slice ? ['--slice'] : [])], {
    show: true,
  });
  const [verified, claimed, failed] = [/^verified /gm, /^claimed /gm, /^FAIL /gm].map(
    (line) => output.match(line)?.length ?? 0,
  );
  if (change !== undefined)
    console.log(`${change}: ${verified} verified, ${claimed} only claimed (at most ${MAX_CLAIMED} may be)`);
  total.passed += verified + Math.min(claimed, MAX_CLAIMED);
  total.failed += failed + Math.max(0, claimed - MAX_CLAIMED);
}

await mustRun(process.execPath, ['scripts/generate/generate.mjs']);
rmSync(folder, { recursive: true, force: true });
mkdirSync(folder, { recursive: true });
await runIn(undefined, 'record');
for (const change of SIMULATOR_CHANGES) await runIn(change, 'grade');
console.log(`${total.passed} passed, ${total.failed} failed, 0 skipped`);
process.exit(total.passed === SIMULATOR_CHANGES.length * (slice ? 2 : 30) ? 0 : 1);
