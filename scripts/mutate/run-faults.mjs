// Bundles the tests of one folder with planted faults, records which tests reach each fault, and runs those tests with
// the fault on.
// @ts-check
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { bundleTests } from '../lib/bundled-tests.mjs';
import { out, root } from '../lib/paths.mjs';
import { plantFaults } from './faults.mjs';

/** @import { Fault } from './faults.mjs' */
/** @import { Baseline, Order, Outcome, Part } from './test-process.mjs' */
/**
 * @typedef {Fault & { verdict: 'caught' | 'survived' | 'not reached' | 'reached', by?: string }} Result
 * @typedef {{ jobs: number, reach: boolean, wholeFiles: boolean }} Options
 */

/**
 * A test file below this time runs as a whole, which costs about as much as checking that one of its tests passes
 * alone.
 */
const MAX_WHOLE_FILE_CPU_MS = 1500;

const IS_NO_ASSERTION = /^crashed with|: timed out$/;

/** @type {Set<() => void>} */
const cleanUps = new Set();
process.on('exit', () => [...cleanUps].reverse().forEach((cleanUp) => cleanUp()));
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => process.exit(1));

/** @type {(faults: Fault[], tests: string[], options: Options) => Promise<Result[]>} */
export async function runFaults(faults, tests, { jobs, reach, wholeFiles }) {
  mkdirSync(out, { recursive: true });
  const bundle = mkdtempSync(path.join(out, 'mutate-'));
  cleanUps.add(() => rmSync(bundle, { recursive: true, force: true }));
  const planted = new Set(faults.map(({ file }) => file));
  /** @type {(file: string, text: string) => string} */
  const plant = (file, text) => (planted.has(file) ? plantFaults(file, text, faults) : text);
  if (tests.length > 0) await bundleTests(tests, bundle, plant);
  /** @type {(active: number, parts: Part[]) => Promise<Outcome>} */
  const run = (active, parts) => runProcess({ bundle, count: faults.length, active, parts });

  const baselines = await inParallel(tests, jobs, async (file) => {
    const { baseline, failure } = await run(-1, [{ file }]);
    if (!baseline)
      console.log(
        `  left out, because it fails without a fault: ${failure?.startsWith(file) ? failure : `${file}: ${failure}`}`,
      );
    for (const { name, error } of Object.values(baseline?.steps ?? {}))
      if (error) console.log(`  left out, because it fails without a fault: ${file} > ${name}: ${error}`);
    return baseline ? [baseline] : [];
  });
  const joinsText = new Set(baselines.flatMap((baseline) => baseline.joinsText));
  const reached = new Set(
    baselines.flatMap(({ steps }) => Object.values(steps).flatMap((step) => (step.error ? [] : step.reached))),
  );

  let done = 0;
  return inParallel([...faults.entries()], jobs, async ([id, fault]) => {
    if (joinsText.has(id)) return [];
    if (reach || !reached.has(id))
      return [/** @type {Result} */ ({ ...fault, verdict: reached.has(id) ? 'reached' : 'not reached' })];
    const parts = baselines
      .flatMap((baseline) => partFor(id, baseline, { wholeFiles }))
      .sort((a, b) => a.cpuMs - b.cpuMs);
    let outcome = await run(id, parts);
    const { file, test } = outcome;
    const failed = parts.find((part) => part.file === file && part.only);
    // A test may have failed only because it needs an earlier test that was left out.
    if (failed && test && (await run(-1, [{ ...failed, only: [test] }])).failure)
      outcome = await run(
        id,
        parts.slice(parts.indexOf(failed)).map(({ file, baseline }) => ({ file, baseline })),
      );
    // A busy computer can also kill a process or make it late. So these count only if the same tests end well without
    // the fault.
    if (outcome.failure && IS_NO_ASSERTION.test(outcome.failure) && (await run(-1, parts)).failure) outcome = {};
    const verdict = outcome.failure ? 'caught' : 'survived';
    console.log(`  ${++done}/${reached.size - joinsText.size} ${verdict} ${fault.file}:${fault.line}`);
    return [{ ...fault, verdict, ...(outcome.failure && { by: outcome.failure }) }];
  });
}

/**
 * @type {(id: number, baseline: Baseline, options: { wholeFiles: boolean }) => (Part & { baseline: Baseline, cpuMs:
 * number })[]}
 */
function partFor(id, baseline, { wholeFiles }) {
  const { file, steps } = baseline;
  const tests = Object.keys(steps).filter((step) => step !== 'setup');
  const only = Object.keys(steps).filter((step) => !steps[step]?.error && steps[step]?.reached.includes(id));
  if (only.length === 0) return [];
  /** @type {(chosen: string[]) => number} */
  const cost = (chosen) => chosen.reduce((sum, step) => sum + (steps[step]?.cpuMs ?? 0), 0);
  // Other tests may use what the setup made, or what the first test left in a cache.
  const isShared = only.includes('setup') || (only.length === 1 && only[0] === tests[0]);
  const isWhole = wholeFiles || isShared || cost(tests) < MAX_WHOLE_FILE_CPU_MS;
  return [{ file, baseline, cpuMs: cost(['setup', ...(isWhole ? tests : only)]), ...(!isWhole && { only }) }];
}

/** @type {(order: Order) => Promise<Outcome>} */
async function runProcess(order) {
  // A fault may write to the wrong place or skip a clean-up, so the process gets its own home and temporary folder.
  const home = mkdtempSync(path.join(tmpdir(), 'mutate-'));
  const folders = ['HOME', 'USERPROFILE', 'LOCALAPPDATA', 'XDG_DATA_HOME', 'XDG_STATE_HOME', 'TMPDIR', 'TEMP', 'TMP'];
  const env = { ...process.env, ...Object.fromEntries(folders.map((name) => [name, home])), NODE_ENV: 'test' };
  const [orderFile, outcomeFile] = [path.join(home, 'order.json'), path.join(home, 'outcome.json')];
  writeFileSync(orderFile, JSON.stringify(order));
  const words = [
    '--max-old-space-size=2048',
    path.join(root, 'scripts/mutate/test-process.mjs'),
    orderFile,
    outcomeFile,
  ];
  // A process group also ends the programs that a test started. On Windows they end with their parent.
  const detached = process.platform !== 'win32';
  const child = spawn(process.execPath, words, { cwd: root, env, detached, stdio: 'ignore' });
  const cleanUp = () => {
    try {
      if (detached && child.pid) process.kill(-child.pid, 'SIGKILL');
      else child.kill();
    } catch {
      // The group has already ended.
    }
    rmSync(home, { recursive: true, force: true, maxRetries: 5 });
    cleanUps.delete(cleanUp);
  };
  cleanUps.add(cleanUp);
  const [code, signal] = await once(child, 'exit');
  const outcome = existsSync(outcomeFile)
    ? JSON.parse(readFileSync(outcomeFile, 'utf8'))
    : { failure: `crashed with ${code ?? signal}` };
  cleanUp();
  return outcome;
}

/**
 * @type {<T, R>(items: T[], jobs: number, work: (item: T) => Promise<R[]>) => Promise<R[]>} Keeps the order of `items`.
 */
async function inParallel(items, jobs, work) {
  const queue = items.entries();
  const results = Array(items.length);
  const takeItems = async () => {
    for (const [index, item] of queue) results[index] = await work(item);
  };
  await Promise.all(Array.from({ length: jobs }, takeItems));
  return results.flat();
}
