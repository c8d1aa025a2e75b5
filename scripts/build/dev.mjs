// npm run dev: builds the extension and the CLI with source maps, and rebuilds the affected bundles whenever you save a
// file. F5 in VS Code starts it for you. Start it again after a change to scripts/ or package.json.
//   --page   also keep the web app in dist/page/ up to date
import { rmSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { bundlesOf } from './bundles.mjs';
import { dataFiles, finishBundle } from './data-files.mjs';
import { currentCommit, esbuildOptions } from './esbuild-options.mjs';
import { createLiveBundle } from './live-bundle.mjs';
import { watchFolders } from './watch-folders.mjs';
import { duration, mustRun } from '../lib/exec.mjs';
import { readFlags } from '../lib/flags.mjs';
import { writeManual } from '../lib/manual.mjs';
import { pageKit } from '../lib/page-build.mjs';
import { dist, root } from '../lib/paths.mjs';
import { sampleWorkspace } from '../start/sample-workspace.mjs';

const FOLDERS = ['extension', 'lab-cluster', 'webview', 'walkthroughs', 'container-images'];
const GENERATED_FROM = /\.(yaml|py)$|go-types\.json$/;
/** An editor may save in several steps. */
const SETTLE_MS = 30;

const flags = readFlags(['page']);
const settings = { isDev: true, commit: currentCommit() };
const wanted = bundlesOf(['extension', 'command']).filter(({ file }) => flags.page || !file.startsWith('page-code/'));
const bundles = await Promise.all(
  wanted.map(async (bundle) => ({ ...bundle, ...(await createLiveBundle(esbuildOptions(bundle, settings))) })),
);
// The first round builds everything.
const pending = new Set(dataFiles.map(({ source }) => path.join(root, source)));
let isBuilding = false;

sampleWorkspace();
// It would not fit the new bundles.
rmSync(pageKit, { force: true });
await writeManual();
await generate();
watchFolders(
  FOLDERS.map((name) => path.join(root, name)),
  (file) => {
    pending.add(file);
    if (!isBuilding) void buildPending();
  },
);
await buildPending();

async function buildPending() {
  isBuilding = true;
  while (pending.size > 0) {
    await pause(SETTLE_MS);
    const changed = [...pending];
    pending.clear();
    if (changed.some((file) => GENERATED_FROM.test(file))) await generate();
    await rebuild(changed);
  }
  isBuilding = false;
}

/** .vscode/tasks.json looks for the first and the last line that this prints. */
async function rebuild(changed) {
  const staleData = dataFiles.filter(({ source }) => changed.some((file) => file.startsWith(path.join(root, source))));
  const isStale = ({ dependsOn }) => changed.some(dependsOn);
  if (staleData.length === 0 && !bundles.some(isStale)) return;
  console.log('Building …');
  const started = performance.now();
  const errors = new Set();
  const attempt = async (file, write) => {
    try {
      await write();
      console.log(`${duration(performance.now() - started).padStart(8)}  dist/${file}`);
    } catch (error) {
      for (const line of error.errors?.map(errorLine) ?? [`dist/${file}: ${error.message}`]) errors.add(line);
    }
  };
  for (const bundle of bundles) {
    if (!isStale(bundle)) continue;
    const { file, shared = [], loaders = [] } = bundle;
    const before = new Set(shared);
    await attempt(file, async () => finishBundle(file, await bundle.rebuild()));
    // The programs that load a lazy bundle must provide exactly the modules that it shares.
    if ([...shared].some((module) => !before.delete(module)) || before.size > 0)
      changed.push(path.join(dist, file), ...loaders.map(({ source }) => path.join(root, source)));
  }
  for (const { file, write } of staleData) await attempt(file, write);
  if (flags.page && errors.size === 0)
    await attempt('page/', () => mustRun(process.execPath, ['scripts/build/page.mjs', '--built', '--quick']));
  for (const line of errors) console.log(line);
  console.log(`${errors.size === 0 ? 'Done' : 'The build failed'}. Waiting for changes …`);
}

/** The watch then reports each generated file that has changed. */
function generate() {
  return mustRun(process.execPath, ['scripts/generate/generate.mjs']).catch((error) => console.error(error.message));
}

function errorLine({ location, text }) {
  return `${location ? `${location.file}:${location.line}:${location.column + 1}: ` : ''}error: ${text}`;
}
