// npm run tool -- kubectl: runs a scripted session with each kubectl version on this computer. Passes on its flags.
// With --record it records the answers of a stock kubectl 1.34 instead
// (lab-cluster/testing/kubectl-comparison/groups.ts). That needs bash, and the group's version of kubectl in PATH, or
// as `kubectl.1.34` in KUBECTL_DIR. Both programs get the same seed and virtual times. In a recording, a line `~` names
// the masked uids, times and suffixes, and `# differs:` marks a known difference.
import { bundleForNode } from '../lib/bundle.mjs';
import { mustRun, run } from '../lib/exec.mjs';

await mustRun(process.execPath, ['scripts/generate/generate.mjs']);
const result = await run(
  process.execPath,
  [await bundleForNode('lab-cluster/testing/clients/kubectl.node.ts'), ...process.argv.slice(2)],
  {
    show: true,
  },
);
process.exit(result.code);
