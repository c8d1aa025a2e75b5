// npm run tool -- busybox: compares the containers' shell and tools with the real busybox, script by script. Passes on
// its flags.
import { bundleForNode } from '../lib/bundle.mjs';
import { mustRun, run } from '../lib/exec.mjs';

await mustRun(process.execPath, ['scripts/generate/generate.mjs']);
const program = await bundleForNode('lab-cluster/testing/busybox/busybox.node.ts');
const result = await run(process.execPath, [program, ...process.argv.slice(2)], { show: true });
process.exit(result.code);
