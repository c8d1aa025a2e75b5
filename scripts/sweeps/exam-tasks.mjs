// npm run tool -- exam-tasks: checks every exam task with 20 seeds. Passes on its flags; --help lists them.
import path from 'node:path';
import { bundleForNode } from '../lib/bundle.mjs';
import { mustRun, run } from '../lib/exec.mjs';
import { root } from '../lib/paths.mjs';

await mustRun(process.execPath, ['scripts/generate/generate.mjs']);
const program = await bundleForNode('lab-cluster/testing/exam/sweep.node.ts');
const flags = ['--course', path.join(root, 'walkthroughs'), ...process.argv.slice(2)];
// The simulation makes much short-lived garbage, and a larger young generation collects it less often.
process.exit((await run(process.execPath, ['--max-semi-space-size=64', program, ...flags], { show: true })).code);
