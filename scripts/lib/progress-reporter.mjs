// A reporter for vitest that shows how far a run is, in at most 20 lines.
import { duration } from './exec.mjs';

export default class ProgressReporter {
  #started = performance.now();
  #total = 0;
  #files = 0;
  #tests = { passed: 0, failed: 0, skipped: 0 };

  onTestRunStart(files) {
    this.#total = files.length;
  }

  onTestCaseResult(test) {
    this.#tests[test.result().state] += 1;
  }

  onTestModuleEnd() {
    this.#files += 1;
    const { passed, failed } = this.#tests;
    const line = `file ${this.#files} of ${this.#total}: ${passed} passed, ${failed} failed (${duration(performance.now() - this.#started)})`;
    if (this.#files % Math.ceil(this.#total / 20) === 0) console.log(line);
  }
}
