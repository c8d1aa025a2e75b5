// Measures `npm run dev`: the time from saving a file to its rebuilt bundle. It edits a copy of the sources.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, readFileSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { duration } from '../lib/exec.mjs';
import { inCopyOf } from '../lib/manifest.mjs';
import { root } from '../lib/paths.mjs';
import { median } from './median.mjs';

const SOURCES = [
  'extension',
  'lab-cluster',
  'webview',
  'walkthroughs',
  'container-images',
  'scripts',
  'tsconfig.base.json',
];
const EDITS = [
  ['the extension', 'extension/explorer/explorer.ts', 'dist/extension/main.cjs'],
  ['the cluster view', 'webview/main.ts', 'dist/webview/main.js'],
  ['kubectl', 'lab-cluster/clients/kubectl/commands/version.ts', 'dist/computer/computers.cjs'],
  ['the scheduler', 'lab-cluster/components/scheduler/registry.ts', 'dist/host/worker.cjs'],
];
const AIM_MS = 2000;

export function measureRebuild({ quick }) {
  return inCopyOf(SOURCES, {}, async (folder) => {
    symlinkSync(path.join(root, 'node_modules'), path.join(folder, 'node_modules'), 'junction');
    const dev = spawn(process.execPath, ['scripts/build/dev.mjs'], {
      cwd: folder,
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    const closed = once(dev, 'close');
    const lines = createInterface({ input: dev.stdout })[Symbol.asyncIterator]();
    try {
      await untilLine(lines, 'Done.');
      const rows = [];
      for (const [what, source, bundle] of EDITS) {
        const runs = [];
        while (runs.length < (quick ? 1 : 5)) runs.push(await save(lines, { folder, source, bundle }));
        const [ms, allMs] = ['ms', 'allMs'].map((name) => median(runs.map((run) => run[name])));
        const against = `all affected bundles: ${duration(allMs)}`;
        rows.push({
          what: `from saving a file of ${what} to its bundle`,
          measured: duration(ms),
          against,
          aim: duration(AIM_MS),
          met: ms <= AIM_MS,
        });
      }
      return rows;
    } finally {
      dev.kill();
      await closed;
    }
  });
}

async function save(lines, { folder, source, bundle }) {
  const started = performance.now();
  const mark = `saved at ${started}`;
  appendFileSync(path.join(folder, source), `console.log('${mark}');\n`);
  const [ms, allMs] = [(await untilLine(lines, bundle)) - started, (await untilLine(lines, 'Done.')) - started];
  if (!readFileSync(path.join(folder, bundle), 'utf8').includes(mark))
    throw new Error(`${bundle} lacks the change to ${source}`);
  return { ms, allMs };
}

/** Returns the time at which the text was printed. */
async function untilLine(lines, text) {
  for (;;) {
    const { value, done } = await lines.next();
    if (value?.includes(text)) return performance.now();
    if (done || /error:|Waiting/.test(value)) throw new Error(`npm run dev did not print "${text}". ${value ?? ''}`);
  }
}
