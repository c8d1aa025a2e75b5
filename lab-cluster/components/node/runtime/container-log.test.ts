// Tests a log that is long enough to compress its older lines.
import { expect, test } from 'vitest';
import { ContainerLog } from './container-log.ts';

const lines = Array.from({ length: 6500 }, (_, index) => ({ atUs: index + 1, text: `"\xff\0${index}\n` }));

function longLog(): ContainerLog {
  const log = new ContainerLog();
  for (const { atUs, text } of lines) log.write(0, text, atUs);
  return log;
}

test('returns the exact bytes and times of any period', () => {
  const log = longLog();
  expect(log.between(0, Infinity)).toEqual(lines);
  for (const fromUs of [0, 2047, 2048, 4095, 4096]) expect(log.between(fromUs, fromUs + 1)).toEqual([lines[fromUs]]);
});

test('skips the older lines for a reader of the last ones', () => {
  const log = longLog();
  expect([10, 4096, 6500].map((toUs) => log.between(log.tailFromUs(toUs), toUs).length)).toEqual([10, 2047, 4451]);
});

test('drops the older lines too when it is full', () => {
  const log = longLog();
  log.write(0, `${'x'.repeat(10 * 1024 * 1024)}\n`, 7000);
  expect(log.between(0, 6999)).toEqual([]);
});
