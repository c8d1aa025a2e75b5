// Reports test results. The last line of every test script is `N passed, N failed, N skipped`, and its exit code is 1
// after a failure. Above it, a line `N skipped: REASON` gives each reason.

/** Prints and counts results. */
export function createReport() {
  let passed = 0;
  let failed = 0;
  const skipped = new Map();
  const countSkipped = (reason, count) => skipped.set(reason, (skipped.get(reason) ?? 0) + count);
  return {
    pass(name) {
      passed += 1;
      console.log(`ok   ${name}`);
    },
    fail(name, reason) {
      failed += 1;
      console.log(`FAIL ${name}\n${indent(reason)}`);
    },
    skip(name, reason) {
      countSkipped(reason, 1);
      console.log(`skip ${name}`);
    },
    /** Counts results that another program has printed. `skipped` has pairs of a reason and a number. */
    add(counts) {
      passed += counts.passed;
      failed += counts.failed;
      for (const [reason, count] of counts.skipped) countSkipped(reason, count);
    },
    /** Prints the last lines and ends the process. */
    end() {
      for (const line of countLines({ passed, failed, skipped })) console.log(line);
      process.exit(failed === 0 ? 0 : 1);
    },
  };
}

/** The last lines of a test script. `skipped` has a number for each reason. */
export function countLines({ passed, failed, skipped }) {
  const reasons = [...skipped].map(([reason, count]) => `${count} skipped: ${reason}`);
  const sum = [...skipped.values()].reduce((all, count) => all + count, 0);
  return [...reasons, `${passed} passed, ${failed} failed, ${sum} skipped`];
}

/** Reads the counts from a script's output. A script that fails without counts has one failure. */
export function readCounts(output, code) {
  const last = output.trimEnd().split('\n').at(-1) ?? '';
  const found = /^(\d+) passed, (\d+) failed/.exec(last);
  const passed = Number(found?.[1] ?? 0);
  const failed = Number(found?.[2] ?? 0);
  const skipped = [...output.matchAll(/^(\d+) skipped: (.*)$/gm)].map(([, count, reason]) => [reason, Number(count)]);
  return { passed, failed: failed === 0 && code !== 0 ? 1 : failed, skipped };
}

function indent(text) {
  return String(text)
    .trimEnd()
    .split('\n')
    .map((line) => `     ${line}`)
    .join('\n');
}
