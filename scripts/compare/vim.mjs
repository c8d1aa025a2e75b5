// npm run tool -- vim: compares our vi with the real Vim, key by key. Passes on its flags.
import { bundleForNode } from '../lib/bundle.mjs';
import { mustRun, run } from '../lib/exec.mjs';

await mustRun(process.execPath, ['scripts/generate/generate.mjs']);
const program = await bundleForNode('lab-cluster/testing/vim/vim.node.ts');
const result = await run(process.execPath, [program, ...process.argv.slice(2)], { show: true });
process.exit(result.code);
