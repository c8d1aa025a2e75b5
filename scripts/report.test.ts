// Tests how a report counts a part that is run twice.
import { afterEach, expect, test, vi } from 'vitest';
import { createReport } from './lib/report.mjs';

afterEach(() => vi.restoreAllMocks());

test.each([
  ['passes at once', [0], ['1 passed, 0 failed, 0 skipped'], 0],
  ['fails once', [1], ['FLAKY part 0', '1 passed, 0 failed, 0 skipped'], 0],
  ['fails twice', [2], ['0 passed, 1 failed, 0 skipped'], 1],
  ['is the third to fail', [1, 1, 1], ['FLAKY part 0', 'FLAKY part 1', '2 passed, 1 failed, 0 skipped'], 1],
])('counts a part that %s', async (_, failures, lines, code) => {
  const log = vi.spyOn(console, 'log').mockReturnValue();
  const exit = vi.spyOn(process, 'exit').mockReturnValue(undefined as never);
  const report = createReport();
  for (const [index, count] of failures.entries()) {
    let runs = 0;
    await report.retryOnce(() => (runs++ < count ? report.fail(`part ${index}`, '') : report.pass(`part ${index}`)));
  }
  report.end();
  expect(log.mock.calls.flat().filter((line: string) => !/^(?:ok|FAIL)/.test(line))).toEqual(lines);
  expect(exit).toHaveBeenCalledWith(code);
});
