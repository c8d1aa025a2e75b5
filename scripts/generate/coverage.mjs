// npm run tool -- coverage: writes docs/reference/coverage.md from the registries.
import { bundleForNode } from '../lib/bundle.mjs';
import { mustRun } from '../lib/exec.mjs';
import { root } from '../lib/paths.mjs';

await mustRun(process.execPath, ['scripts/generate/generate.mjs']);
await mustRun(process.execPath, [await bundleForNode('lab-cluster/testing/coverage/coverage.node.ts')], { cwd: root });
console.log('docs/reference/coverage.md written');
