// npm run tool -- bash-keys: compares our prompt with that of the real bash, key by key. Passes on its flags.
import { bundleForNode } from '../lib/bundle.mjs';
import { mustRun, run } from '../lib/exec.mjs';

await mustRun(process.execPath, ['scripts/generate/generate.mjs']);
const program = await bundleForNode('lab-cluster/testing/bash-keys/bash-keys.node.ts');
const result = await run(process.execPath, [program, ...process.argv.slice(2)], { show: true });
process.exit(result.code);
