// npm run tool -- compare-charts FOLDER: renders each chart in FOLDER with our engine and with a real helm. Passes on
// its flags. A case agrees if both give the same objects from the same templates in the same order, or if both fail. A
// field in which two runs of the real helm differ is random, and is skipped.
//   --helm PROGRAM   names the real helm
//   --cache FOLDER   keeps its answers. Empty the folder after a chart has changed
//   --only A,B       compares only these charts
//   --downloads      with --only, serves the charts on loopback and compares the downloads. FOLDER must also have their
//                    dependencies
import { bundleForNode } from '../lib/bundle.mjs';
import { mustRun, run } from '../lib/exec.mjs';

const downloads = process.argv.includes('--downloads');
await mustRun(
  process.execPath,
  downloads ? ['scripts/build/build.mjs', '--command'] : ['scripts/generate/generate.mjs'],
);
const program = await bundleForNode(
  downloads
    ? 'lab-cluster/testing/charts/compare-downloads.node.ts'
    : 'lab-cluster/testing/charts/compare-charts.node.ts',
);
const result = await run(process.execPath, [program, ...process.argv.slice(2)], { show: true });
process.exit(result.code);
