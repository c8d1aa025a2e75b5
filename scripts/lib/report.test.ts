// Tests how a report counts results.
import { afterEach, expect, test, vi } from 'vitest';
import { createReport, readCounts } from './report.mjs';

afterEach(() => vi.restoreAllMocks());

test.each([
  ['passes', '2 skipped: no kubectl\n3 passed, 0 failed, 2 skipped', 0, '3 passed, 0 failed, 2 skipped'],
  ['fails', '3 passed, 2 failed', 1, '3 passed, 2 failed, 0 skipped'],
  ['crashes', 'out of memory', 1, '0 passed, 1 failed, 0 skipped'],
])('counts a phase that %s', (_, output, code, line) => {
  const log = vi.spyOn(console, 'log').mockReturnValue();
  const exit = vi.spyOn(process, 'exit').mockReturnValue(undefined as never);
  const report = createReport();
  report.add(readCounts(output, code));
  report.end();
  expect(log).toHaveBeenLastCalledWith(line);
  expect(exit).toHaveBeenCalledWith(code);
});
