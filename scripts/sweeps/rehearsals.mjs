// npm run tool -- rehearsals: rehearses the applications with known weaknesses. Passes on its flags.
import { bundleForNode } from '../lib/bundle.mjs';
import { run } from '../lib/exec.mjs';

const program = await bundleForNode('lab-cluster/testing/rehearsals/sweep.node.ts');
process.exit((await run(process.execPath, [program, ...process.argv.slice(2)], { show: true })).code);
