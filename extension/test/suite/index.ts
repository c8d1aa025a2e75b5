// Runs the tests inside the extension host, in desktop VS Code and in code-server. KUBELAB_SEED changes their order,
// and KUBELAB_SUITE chooses those whose name matches a regular expression.
import { sampleRng } from '../../../lab-cluster/testing/slice.ts';
import { tests } from './all-tests.ts';
import { quietAtFirst } from './editing.ts';
import { setUp } from './set-up.ts';
import type { SuiteTest } from './suite-test.ts';

/**
 * VS Code's test runner calls this. It prints a line with `ok`, `skip` or `FAIL` for each test, and throws if a test
 * failed.
 */
export async function run(): Promise<void> {
  const wanted = new RegExp(process.env['KUBELAB_SUITE'] ?? '');
  const chosen = shuffled(tests).filter(({ name }) => wanted.test(name));
  if (chosen.length === 0) throw new Error(`No test matches ${wanted}.`);
  // This one is about a window in which nothing has happened yet, so it has no set-up.
  const results = [await runTest(quietAtFirst)];
  for (const test of chosen) results.push(await runTest(test, setUp));
  const failed = results.filter((result) => result === 'failed').length;
  if (failed > 0) throw new Error(`${failed} of ${results.length} tests failed`);
}

function shuffled(all: readonly SuiteTest[]): readonly SuiteTest[] {
  const rng = sampleRng('extension host');
  const drawn = all.map((test) => ({ test, place: rng.below(1_000_000) }));
  return drawn.toSorted((a, b) => a.place - b.place).map(({ test }) => test);
}

async function runTest(test: SuiteTest, prepare?: typeof setUp): Promise<'passed' | 'skipped' | 'failed'> {
  const reason = test.obstacle?.();
  if (reason !== undefined) {
    console.log(`skip ${test.name}: ${reason}`);
    return 'skipped';
  }
  const started = Date.now();
  try {
    await prepare?.(test);
    await test.run();
    console.log(`ok   ${test.name} (${Date.now() - started} ms)`);
    return 'passed';
  } catch (error) {
    console.log(`FAIL ${test.name}\n${error instanceof Error ? (error.stack ?? error.message) : String(error)}`);
    return 'failed';
  }
}
