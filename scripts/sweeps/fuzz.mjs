// npm run tool -- fuzz: sends 100,000 damaged requests to the API server and opens 2,000 damaged connections to the
// HTTPS server. Passes on its flags: --seed N, --requests N, --connections N.
import { bundleForNode } from '../lib/bundle.mjs';
import { mustRun, run } from '../lib/exec.mjs';

await mustRun(process.execPath, ['scripts/generate/generate.mjs']);
const result = await run(
  process.execPath,
  [await bundleForNode('lab-cluster/testing/fuzz/fuzz.node.ts'), ...process.argv.slice(2)],
  {
    show: true,
  },
);
process.exit(result.code);
