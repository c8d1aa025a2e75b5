// npm run tool -- overlays FOLDER [--kustomize PROGRAM] [--helm PROGRAM] [--messages]: compares every kustomization
// below the folder with the result of a real kustomize, or of a real kubectl. With --messages it also prints the errors
// that are worded differently. Both must give the same objects in the same order, or both must fail. Kustomizations
// that need a network are left out.
import { bundleForNode } from '../lib/bundle.mjs';
import { mustRun, run } from '../lib/exec.mjs';

await mustRun(process.execPath, ['scripts/generate/generate.mjs']);
const program = await bundleForNode('lab-cluster/testing/oracle/overlays.node.ts');
process.exit((await run(process.execPath, [program, ...process.argv.slice(2)], { show: true })).code);
