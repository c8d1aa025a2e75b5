// Runs the tests inside the extension host, in desktop VS Code and in code-server.
import { tests } from './all-tests.ts';

/**
 * VS Code's test runner calls this. It prints a line with `ok`, `skip` or `FAIL` for each test, and throws if a test
 * failed.
 */
export async function run(): Promise<void> {
  let failed = 0;
  for (const { name, obstacle, run: runTest } of tests) {
    const reason = obstacle?.();
    if (reason !== undefined) {
      console.log(`skip ${name}: ${reason}`);
      continue;
    }
    const started = Date.now();
    try {
      await runTest();
      console.log(`ok   ${name} (${Date.now() - started} ms)`);
    } catch (error) {
      failed += 1;
      console.log(`FAIL ${name}\n${error instanceof Error ? (error.stack ?? error.message) : String(error)}`);
    }
  }
  if (failed > 0) throw new Error(`${failed} of ${tests.length} tests failed`);
}
