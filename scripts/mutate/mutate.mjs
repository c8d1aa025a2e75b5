// npm run tool -- mutate [FOLDER …]: plants small faults in the product, and lists those that the tests of their own
// folder do not notice. FOLDER is a folder or a file, as a path from the root or from lab-cluster/. The default is the
// whole product.
//   --count N, --seed N   draws N faults (40) with this seed (1). --all takes every fault
//   --list                only prints the draw
//   --reach               runs no fault, and prints the lines that no test reaches
//   --again               runs only the survivors of the last run, which are in out/mutate.json
//   --quick               runs only the tests of npm test. Otherwise *.slow.test.ts run too
//   --tests WORD …        runs only the test files whose path contains a WORD
//   --whole-files         runs all tests of a file that reaches the fault. It finds faults that tests see only through
//                         a cache
//   --jobs N              runs N processes at once (the number of processors)
// Numbers, texts, `??`, `+=` and tables outside functions get no faults. A fault is active only in the test's own
// process, not in a command or worker from dist/. `vi.mock`, `@vitest-environment` and all snapshots except
// `toMatchFileSnapshot` don't work here.
// @ts-check
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { duration, mustRun } from '../lib/exec.mjs';
import { out, root } from '../lib/paths.mjs';
import { testFiles } from '../lib/test-files.mjs';
import { drawFaults, findFaults } from './faults.mjs';
import { describeFault, ownFolder, printReach, printResults } from './report.mjs';
import { runFaults } from './run-faults.mjs';

/** @import { Result } from './run-faults.mjs' */

const notProduct =
  /\.(test|d)\.ts$|\/(testing|testdata|generated|node_modules)\/|\/testing(-[\w-]+)?\.ts$|^(webview\/dev|extension\/test)\//;

const [flag, word] = /** @type {const} */ ([{ type: 'boolean', default: false }, { type: 'string' }]);
const flags = { all: flag, list: flag, reach: flag, again: flag, quick: flag, tests: flag, 'whole-files': flag };
const { values, tokens } = parseArgs({
  options: { ...flags, count: word, seed: word, jobs: word },
  allowPositionals: true,
  tokens: true,
});
const [count, seed, jobs] = [
  Number(values.count ?? 40),
  Number(values.seed ?? 1),
  Number(values.jobs ?? availableParallelism()),
];
if (![count, seed, jobs].every(Number.isInteger) || count < 1 || jobs < 1)
  throw new Error('--count, --seed and --jobs need whole numbers');
/** @type {(isOfTests: boolean) => string[]} The words that follow --tests, or the others. */
const wordsOf = (isOfTests) =>
  tokens.flatMap((token, index) => {
    const option = tokens.slice(0, index).findLast((earlier) => earlier.kind === 'option');
    return token.kind === 'positional' && (option?.name === 'tests') === isOfTests ? [token.value] : [];
  });

const files = productFiles(wordsOf(false));
const resultFile = path.join(out, 'mutate.json');
/** @type {Result[]} */
const last = values.again ? JSON.parse(readFileSync(resultFile, 'utf8')).faults : [];
/** @type {(fault: { place: string, after: string }) => string} */
const nameOf = ({ place, after }) => `${place} ${after}`;
/** @type {(result: Result) => boolean} */
const runsAgain = ({ file, verdict }) => verdict !== 'caught' && files.includes(file);
const survivors = new Set(last.filter(runsAgain).map(nameOf));
const possible = files
  .filter((file) => !values.again || last.some((result) => result.file === file))
  .flatMap((file) => findFaults(file, readFileSync(path.join(root, file), 'utf8')));
const faults = values.again
  ? possible.filter((fault) => survivors.has(nameOf(fault)))
  : values.all
    ? possible
    : drawFaults(possible, seed, values.reach ? possible.length : count);
if (faults.length < survivors.size)
  console.log(`${survivors.size - faults.length} survivors are left out, because their code has changed`);

if (values.list) for (const fault of faults) console.log(describeFault(fault));
else {
  // Generated code is not committed. This is fast if it is up to date.
  await mustRun(process.execPath, ['scripts/generate/generate.mjs']);
  const tests = testFiles(wordsOf(true), values.quick ? ['quick'] : ['quick', 'slow']);
  const results = last.filter((result) => !runsAgain(result));
  for (const folder of new Set(faults.map(({ file }) => ownFolder(file)))) {
    const ownFaults = faults.filter(({ file }) => ownFolder(file) === folder);
    const ownTests = tests.filter((file) => ownFolder(file) === folder);
    console.log(`${folder}: ${ownFaults.length} faults, ${ownTests.length} test files`);
    const judged = await runFaults(ownFaults, ownTests, {
      jobs,
      reach: values.reach,
      wholeFiles: values['whole-files'],
    });
    if (judged.length < ownFaults.length)
      console.log(`  left out, because + joins strings: ${ownFaults.length - judged.length}`);
    results.push(...judged);
  }
  if (values.reach) printReach(results);
  else {
    const folders = printResults(results);
    const saved = results.map(({ file, line, before, after, verdict, by, place }) => ({
      file,
      line,
      before,
      after,
      verdict,
      by,
      place,
    }));
    mkdirSync(out, { recursive: true });
    writeFileSync(resultFile, `${JSON.stringify({ folders, faults: saved }, undefined, 2)}\n`);
  }
  console.log(`took ${duration(performance.now())}`);
}

/** @type {(folders: string[]) => string[]} */
function productFiles(folders) {
  const all = ['lab-cluster', 'extension', 'webview']
    .flatMap((top) =>
      readdirSync(path.join(root, top), { recursive: true, encoding: 'utf8' }).map((file) => `${top}/${file}`),
    )
    .map((file) => file.replaceAll(path.sep, '/'))
    .filter((file) => file.endsWith('.ts') && !notProduct.test(file));
  const chosen = folders.flatMap((folder) => {
    const start = path.posix.join(folder.replaceAll(path.sep, '/'), '/');
    const inside = all.filter((file) => `${file}/`.startsWith(start) || `${file}/`.startsWith(`lab-cluster/${start}`));
    if (inside.length === 0) throw new Error(`${folder} has no product code`);
    return inside;
  });
  return [...new Set(folders.length > 0 ? chosen : all)].sort();
}
