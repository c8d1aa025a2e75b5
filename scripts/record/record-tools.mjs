// npm run tool -- record-tools --kubeconfig FILE --helm3 PATH --helm4 PATH [NAME…]: records again what the real tools
// do with our changes. It needs a new, disposable cluster.
import { bundleForNode } from '../lib/bundle.mjs';
import { run } from '../lib/exec.mjs';

const program = await bundleForNode('lab-cluster/testing/tool-comparison/record.node.ts');
const result = await run(process.execPath, [program, ...process.argv.slice(2)], { show: true });
process.exit(result.code);
