// npm run build: builds the extension, the CLI, the code of the web app and the VS Code tests into dist/, unless they
// are up to date. It also renews THIRD-PARTY-NOTICES.md.
//   --extension, --command, --page   build only the extension, the CLI or the code of the web app. They can be combined
//   --workers, --page-code, --demo   build only the cluster's worker, the web app's own code, or the sample run of npm
//                                    start
//   --dev      keep names, and write source maps
//   --small    compress as much as the npm package needs
//   --sizes    print a table of sizes
//   --partly   succeed even if a bundle does not build
import { isAscii } from 'node:buffer';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import * as esbuild from 'esbuild';
import { openBuildRecord } from './build-record.mjs';
import { bundlesOf, PARTS } from './bundles.mjs';
import { dataFiles, finishBundle } from './data-files.mjs';
import { currentCommit, esbuildOptions, LARGE_PROGRAMS } from './esbuild-options.mjs';
import { duration, run } from '../lib/exec.mjs';
import { readFlags } from '../lib/flags.mjs';
import { writeGenerated } from '../lib/generated-file.mjs';
import { SEARCH_INDEXES, writeManual, writeSearchIndexes } from '../lib/manual.mjs';
import { bundledPackages, writeNotices } from '../lib/notices.mjs';
import { QUICK_QUALITY, writePageKit } from '../lib/page-build.mjs';
import { dist, out, root } from '../lib/paths.mjs';
import { printTable } from '../lib/table.mjs';

/** All that the bundles and the data files are made from. */
const SOURCES = [
  'extension',
  'lab-cluster',
  'webview',
  'walkthroughs',
  'scripts',
  'package.json',
  'tsconfig.base.json',
];

const flags = readFlags([...Object.keys(PARTS), 'dev', 'small', 'sizes', 'partly']);
const parts = Object.keys(PARTS).filter((part) => flags[part]);
const isWanted = (part) => parts.length === 0 || parts.includes(part);
const settings = { isDev: flags.dev === true, commit: currentCommit() };

// esbuild is a Go program. With these settings, it collects garbage only when its memory reaches the limit.
process.env.GOGC ??= 'off';
process.env.GOMEMLIMIT ??= '800MiB';

await import('../generate/generate.mjs');
const sources = SOURCES.map((name) => path.join(root, name));
const packages = readFileSync(path.join(root, 'package-lock.json'), 'utf8');
const record = openBuildRecord(dist, sources, [settings, packages, process.version]);
const built = [];
let isBroken = false;
for (const bundle of bundlesOf(parts)) {
  try {
    const result = await record.once(bundle.file, () => build(bundle));
    for (const module of result.shared) bundle.shared.add(module);
    built.push({ ...bundle, ...result });
  } catch (error) {
    isBroken = true;
    console.error(`${bundle.entry} does not build:\n${error.message}`);
  }
}
// Outside the record, so that a changed page makes no bundle stale.
await writeManual();
await esbuild.stop();
for (const { file, write } of dataFiles) await record.once(file, write);
if (flags.sizes) reportSizes();
if (isBroken) process.exit(flags.partly ? 0 : 1);
if (isWanted('extension') && isWanted('command')) {
  writeNotices(
    built.filter(({ file, shipped }) => shipped || file.startsWith('serve/')).flatMap((bundle) => bundle.packages),
  );
}
if (isWanted('command')) {
  await record.once(SEARCH_INDEXES, writeSearchIndexes);
  await writePageKit(flags.small ? undefined : QUICK_QUALITY);
}
if (parts.length === 0 && !flags.dev) await record.once('serve/program.v8', saveCodeCache);

async function build(bundle) {
  const { entry, file, shared = [] } = bundle;
  const started = performance.now();
  const { warnings, metafile } = await esbuild.build(esbuildOptions(bundle, settings));
  for (const warning of warnings) console.warn(`${entry}: ${warning.text}`);
  finishBundle(file, metafile);
  // One character outside Latin-1 doubles the memory of such a text. esbuild escapes them in strings, but not in
  // regular expressions.
  if (LARGE_PROGRAMS.includes(file) && !flags.dev && !isAscii(readFileSync(path.join(dist, file))))
    console.warn(
      `dist/${file} is not ASCII, so it loads more slowly. In regular expressions, write other characters as \\uXXXX.`,
    );
  return { shared: [...shared], packages: [...new Set(bundledPackages(metafile))], ms: performance.now() - started };
}

/**
 * Tests and benchmarks start the CLI many times. After any other build, it saves its V8 code cache at its first run.
 */
async function saveCodeCache() {
  const { code, output } = await run(process.execPath, [
    'scripts/build/keep-compiled.mjs',
    path.join(dist, 'serve/program.cjs'),
  ]);
  if (code !== 0) console.warn(`could not save the V8 code cache of the CLI:\n${output}`);
}

function reportSizes() {
  const sizes = built.map(({ file, ms }) => {
    const code = readFileSync(path.join(dist, file));
    return { file, bytes: code.length, gzipped: gzipSync(code).length, ms };
  });
  const rows = sizes.map(({ file, bytes, gzipped, ms }) => [
    `dist/${file}`,
    (bytes / 1024).toFixed(1),
    (gzipped / 1024).toFixed(1),
    duration(ms),
  ]);
  printTable(['bundle', 'KB', 'KB gzipped', 'built in'], rows);
  writeGenerated(path.join(out, 'sizes.json'), JSON.stringify(sizes));
}
