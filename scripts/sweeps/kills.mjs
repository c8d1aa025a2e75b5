// npm run tool -- kills: kills `kubelab serve --data` and the extension's worker 1,000 times while clients write, and
// checks that no acknowledged write is lost.
// --slice runs the part that `npm run test:all` runs. Passes on its other flags: --kills N, --seed N, --only serve or
// worker.
import { bundleForNode } from '../lib/bundle.mjs';
import { mustRun, run } from '../lib/exec.mjs';
import { dist } from '../lib/paths.mjs';

const flags = process.argv.slice(2).flatMap((flag) => (flag === '--slice' ? ['--kills', '16'] : [flag]));
if (!process.argv.includes('--slice')) await mustRun(process.execPath, ['scripts/build/build.mjs']);
const program = await bundleForNode('lab-cluster/testing/kills/kills.node.ts');
const result = await run(process.execPath, [program, dist, ...flags], { show: true });
process.exit(result.code);
