// npm run unit -- [PATH …] [-t NAME]: bundles the tests that need no browser, and runs them with vitest. PATH is a part
// of the path of test files. vitest gets all flags but these:
//   --quick, --slow, --sweep, --rules   run only these kinds of files (scripts/lib/test-files.mjs)
//   --except=PATH   leaves out these files
//   --slice         runs a sample of the generated inputs, as .ci/run and test:all do
//   --slowest       lists the 50 slowest files
import { existsSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { bundleTests } from '../lib/bundled-tests.mjs';
import { duration, mustRun, run } from '../lib/exec.mjs';
import { out } from '../lib/paths.mjs';
import { packageProgram } from '../lib/programs.mjs';
import { createReport } from '../lib/report.mjs';
import { describeSeed, sampleSeed } from '../lib/sample-seed.mjs';
import { printTable } from '../lib/table.mjs';
import { readChoice } from '../lib/test-files.mjs';

if (process.argv.includes('--slice')) process.env.KUBELAB_SLICE = 'yes';
const seed = sampleSeed();

const { paths, files, flags } = readChoice(
  process.argv.slice(2).filter((word) => !['--slice', '--slowest'].includes(word)),
);
if (files.length === 0) {
  console.error(`No test file of the chosen kinds has ${paths.join(' or ')} in its path.`);
  process.exit(1);
}

console.log(`bundling ${files.length === 1 ? files[0] : `${files.length} test files`} …`);
// Generated code is not committed. This is fast if it is up to date.
await mustRun(process.execPath, ['scripts/generate/generate.mjs']);
// Two parts of test:all can run at the same time.
const bundles = path.join(out, 'unit', String(process.pid));
process.once('exit', () => rmSync(bundles, { recursive: true, force: true, maxRetries: 5 }));
await bundleTests(files, bundles);

const { code, results } = await runVitest();
// In a folder whose name has a space, vitest does not find the source maps of the bundles.
if (code !== 0) console.log('`npx vitest run FILE` repeats a failed file, and shows the failing line of its source.');
if (process.argv.includes('--slowest')) printSlowest();
const tests = results.flatMap(({ assertionResults }) => assertionResults);
const count = (status) => tests.filter((test) => test.status === status).length;
console.log(describeSeed(seed));
const report = createReport();
report.add({
  passed: count('passed'),
  // A test file that does not load has no failed tests, but counts as a failure.
  failed: Math.max(count('failed'), code === 0 ? 0 : 1),
  skipped: tests
    .filter(({ status }) => status !== 'passed' && status !== 'failed')
    .map(({ meta }) => [meta?.skipReason ?? 'were not chosen, or their set-up failed', 1]),
});
report.end();

async function runVitest() {
  const file = path.join(bundles, 'results.json');
  const reporters = ['./scripts/lib/progress-reporter.mjs', 'minimal', 'json'].map((name) => `--reporter=${name}`);
  const env = { ...process.env, KUBELAB_TEST_BUNDLES: bundles };
  const { code } = await run(packageProgram('vitest'), ['run', ...reporters, `--outputFile.json=${file}`, ...flags], {
    show: true,
    env,
  });
  return { code, results: existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')).testResults : [] };
}

function printSlowest() {
  const times = results.map(({ name, startTime, endTime }) => ({
    file: path.relative(bundles, name),
    ms: endTime - startTime,
  }));
  const slowest = times.sort((a, b) => b.ms - a.ms).slice(0, 50);
  printTable(
    ['file', 'time'],
    slowest.map(({ file, ms }) => [file, duration(ms)]),
  );
}
