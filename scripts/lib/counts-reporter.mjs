// A reporter of Playwright Test that ends the output as our other test scripts do: with the failures, the reasons for
// skipped tests, and the counts.
import { stripVTControlCharacters } from 'node:util';
import { countLines } from './report.mjs';

export default class CountsReporter {
  /** @type {import('@playwright/test/reporter').TestCase[]} */
  #tests = [];
  /** Errors outside any test, such as a file that does not load. */
  #errors = 0;

  onBegin(_config, suite) {
    this.#tests = suite.allTests();
  }

  onError() {
    this.#errors += 1;
  }

  onExit() {
    const started = this.#tests.filter(({ results }) => results.length > 0);
    if (started.length === 0 && this.#errors === 0) return;
    const withOutcome = (outcome) => started.filter((test) => test.outcome() === outcome);
    const failed = withOutcome('unexpected');
    for (const { title, results } of failed)
      console.log(`FAIL ${title}\n${stripVTControlCharacters(results[0].error?.message ?? '').split('\n')[0]}`);
    const skipped = new Map();
    for (const { annotations } of withOutcome('skipped')) {
      const reason = annotations.find(({ type }) => type === 'skip')?.description ?? 'the run ended early';
      skipped.set(reason, (skipped.get(reason) ?? 0) + 1);
    }
    const counts = { passed: withOutcome('expected').length, failed: failed.length + this.#errors, skipped };
    console.log(countLines(counts).join('\n'));
  }
}
