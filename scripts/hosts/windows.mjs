// npm run tool -- windows: runs the built command and the extension's worker with Node for Windows, in a folder with a
// space and umlauts. On Linux it uses Wine. --built uses the existing build. --slice has 12 kills instead of 28.
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { build } from 'esbuild';
import { mustRun, run } from '../lib/exec.mjs';
import { dist, root } from '../lib/paths.mjs';
import { createReport, readCounts } from '../lib/report.mjs';
import { driveC, prepareWine, runWindowsNode, stopWine } from '../lib/wine.mjs';

const SAMPLE = 'walkthroughs/samples/my-app.yaml';
const COPIED = ['dist', 'walkthroughs', 'lab-cluster/migrations/testdata/state-format-1.jsonl'];

const isWindows = process.platform === 'win32';
const isSlice = process.argv.includes('--slice');
const report = createReport();
const obstacle = isWindows ? '' : await prepareWine((line) => console.log(line));
if (obstacle !== '') {
  report.skip(`Windows: ${obstacle}`, `the whole part windows. ${obstacle.split('\n')[0]}`);
  report.end();
}
if (!process.argv.includes('--built')) await mustRun(process.execPath, ['scripts/build/build.mjs']);

const folder = mkdtempSync(path.join(isWindows ? tmpdir() : driveC, 'Jörg Müller '));
try {
  // V8's compiled code belongs to the Node that built it.
  for (const name of COPIED)
    cpSync(path.join(root, name), path.join(folder, name), {
      recursive: true,
      filter: (file) => !file.endsWith('.v8'),
    });
  await build({
    absWorkingDir: root,
    entryPoints: { use: 'lab-cluster/testing/windows/use.node.ts', kills: 'lab-cluster/testing/kills/kills.node.ts' },
    outdir: folder,
    outExtension: { '.js': '.mjs' },
    bundle: true,
    platform: 'node',
    format: 'esm',
    banner: {
      js: "import { createRequire as requireFor } from 'node:module'; const require = requireFor(import.meta.url);",
    },
    logLevel: 'warning',
  });
  const { output } = await mustRun(process.execPath, [path.join(dist, 'serve/kubelab.cjs'), 'run', SAMPLE]);
  await inWindows(['use.mjs', SAMPLE, /^trace hash: (\w+)$/m.exec(output)[1]]);
  await inWindows(['kills.mjs', 'dist', '--only', 'serve', '--kills', isSlice ? '8' : '20']);
  await inWindows(['kills.mjs', 'dist', '--only', 'worker', '--kills', isSlice ? '4' : '8']);
} finally {
  if (!isWindows) await stopWine();
  rmSync(folder, { recursive: true, force: true });
}
report.end();

async function inWindows(args) {
  const { code, output } = await (isWindows
    ? run(process.execPath, args, { cwd: folder })
    : runWindowsNode(args, folder));
  console.log(output.trimEnd());
  report.add(readCounts(output, code));
}
