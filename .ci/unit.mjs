// npm run unit [PATH …] [-t NAME]: runs the tests that need no editor, with vitest. PATH is a part of the path of test files.
// The last line is `N passed, N failed`.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { bundleTests, testFiles } from './lib/bundled-tests.mjs';
import { mustRun, run } from './lib/exec.mjs';
import { out } from './lib/paths.mjs';
import { packageProgram } from './lib/programs.mjs';

// Generated code is not committed. This is fast if it is up to date.
await mustRun(process.execPath, ['.ci/generate.mjs']);

const words = process.argv.slice(2);
const firstFlag = words.findIndex((word) => word.startsWith('-'));
const [paths, flags] = firstFlag < 0 ? [words, []] : [words.slice(0, firstFlag), words.slice(firstFlag)];
const files = testFiles(paths);
if (files.length === 0) throw new Error(`no test file contains ${paths.join(' or ')}`);
await bundleTests(files, path.join(out, 'unit'));

const file = path.join(out, 'vitest.json');
const vitest = packageProgram('vitest');
const result = await run(vitest, ['run', '--reporter=default', '--reporter=json', `--outputFile.json=${file}`, ...flags], {
  show: true,
  env: { ...process.env, NODE_OPTIONS: `${process.env.NODE_OPTIONS ?? ''} --enable-source-maps` },
});
const { numPassedTests, numFailedTests } = JSON.parse(readFileSync(file, 'utf8'));
// A test file that does not load has no failed tests, but counts as a failure.
const failed = Math.max(numFailedTests, result.code === 0 ? 0 : 1);
console.log(`${numPassedTests} passed, ${failed} failed`);
process.exit(failed === 0 ? 0 : 1);
