// npm run tool -- raft: runs Raft under random faults, and checks its safety. Passes on its flags; --help lists them.
import { bundleForNode } from '../lib/bundle.mjs';
import { run } from '../lib/exec.mjs';

const result = await run(
  process.execPath,
  [await bundleForNode('lab-cluster/testing/raft/seeds.node.ts'), ...process.argv.slice(2)],
  {
    show: true,
  },
);
process.exit(result.code);
