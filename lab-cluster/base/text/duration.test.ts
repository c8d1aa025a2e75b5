// Checks the reading of durations in Go's grammar and in dialects, and their printing.
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { type DurationDialect, goDuration, parseDuration, parseDurationIn, parseDurationMs } from './duration.ts';

describe('parseDuration', () => {
  test.each([
    ['0', 0n],
    ['-0', 0n],
    ['+0', 0n],
    ['0s', 0n],
    ['7ns', 7n],
    ['7us', 7000n],
    ['7\u00b5s', 7000n],
    ['7\u03bcs', 7000n],
    ['7ms', 7_000_000n],
    ['7s', 7_000_000_000n],
    ['7m', 420_000_000_000n],
    ['7h', 25_200_000_000_000n],
    ['+2s', 2_000_000_000n],
    ['-1m30s', -90_000_000_000n],
    ['30s1m', 90_000_000_000n],
    ['1s1s', 2_000_000_000n],
    ['007ms', 7_000_000n],
    ['1.1s', 1_100_000_000n],
    ['.25m', 15_000_000_000n],
    ['2.h', 7_200_000_000_000n],
    ['1.9ns', 1n],
    [`0.5${'0'.repeat(400)}h`, 1_800_000_000_000n],
    [`0.${'0'.repeat(400)}1h`, 0n],
    ['9223372036854775807ns', 2n ** 63n - 1n],
    ['-9223372036854775808ns', -(2n ** 63n)],
    ['2562047h', 9_223_369_200_000_000_000n],
  ])('reads %s', (text, nanos) => {
    expect(parseDuration(text)).toBe(nanos);
  });

  test.each([
    ['', 'invalid duration ""'],
    ['-', 'invalid duration "-"'],
    ['s', 'invalid duration "s"'],
    ['.s', 'invalid duration ".s"'],
    ['--1s', 'invalid duration "--1s"'],
    [' 1s', 'invalid duration " 1s"'],
    ['1s.', 'invalid duration "1s."'],
    ['2562048h', 'invalid duration "2562048h"'],
    ['2562047h1h', 'invalid duration "2562047h1h"'],
    ['9223372036854775808ns', 'invalid duration "9223372036854775808ns"'],
    ['-9223372036854775809ns', 'invalid duration "-9223372036854775809ns"'],
    ['99999999999999999999', 'invalid duration "99999999999999999999"'],
    ['30', 'missing unit in duration "30"'],
    ['00', 'missing unit in duration "00"'],
    ['1m30', 'missing unit in duration "1m30"'],
    ['1.2.3s', 'missing unit in duration "1.2.3s"'],
    ['1d', 'unknown unit "d" in duration "1d"'],
    ['1S', 'unknown unit "S" in duration "1S"'],
    ['1 s', 'unknown unit " s" in duration "1 s"'],
    ['1m-1s', 'unknown unit "m-" in duration "1m-1s"'],
    ['1constructor', 'unknown unit "constructor" in duration "1constructor"'],
    ['1é', 'unknown unit "\\xc3\\xa9" in duration "1\\xc3\\xa9"'],
    ['"\\\n', 'invalid duration "\\"\\\\\\x0a"'],
  ])('rejects %j with the message of Go', (text, problem) => {
    expect(parseDuration(text)).toBe(`time: ${problem}`);
  });

  test('gives milliseconds without an error of rounding, or the same message', () => {
    expect(['1.1s', '500us', '-2m', '5'].map(parseDurationMs)).toEqual([
      1100,
      0.5,
      -120_000,
      'time: missing unit in duration "5"',
    ]);
  });
});

describe('goDuration', () => {
  test.each([
    [0, '0s'],
    [0.4, '0s'],
    [-0.4, '0s'],
    [1, '1ms'],
    [999, '999ms'],
    [999.5, '1s'],
    [2345, '2.345s'],
    [59_999, '59.999s'],
    [60_000, '1m0s'],
    [80_500, '1m20.5s'],
    [3_599_000, '59m59s'],
    [3_600_000, '1h0m0s'],
    [90_061_000, '25h1m1s'],
    [-1, '-1ms'],
    [-90_000, '-1m30s'],
  ])('prints %d ms as %s', (ms, text) => {
    expect(goDuration(ms)).toBe(text);
  });

  test('prints what parseDurationMs reads back', async () => {
    const readsBack = fc.property(fc.integer({ min: -1e9, max: 1e9 }), (ms) => {
      expect(parseDurationMs(goDuration(ms))).toBeCloseTo(ms, 5);
    });
    await fc.assert(readsBack, { seed: 1 });
  });
});

describe('parseDurationIn', () => {
  const single: DurationDialect = { units: ['', 's', 'm', 'h', 'd', 'y'], resultUnit: 's' };
  const sums: DurationDialect = {
    units: ['ms', 's', 'm'],
    resultUnit: 'ms',
    number: /^\d{1,3}$/,
    maxParts: 2,
    isSigned: true,
  };

  test.each([
    ['5', 5],
    ['.5', 0.5],
    ['5.', 5],
    ['5s', 5],
    ['1.5m', 90],
    ['2h', 7200],
    ['2d', 172_800],
    ['1y', 31_536_000],
    ['99999999999', 99_999_999_999],
    ['', undefined],
    ['.', undefined],
    ['s', undefined],
    ['5ms', undefined],
    ['1m5', undefined],
    ['1.2.3', undefined],
    ['-5', undefined],
    ['+5', undefined],
  ])('reads %j as %s in a dialect with one part and an optional unit', (text, seconds) => {
    expect(parseDurationIn(text, single)).toBe(seconds);
  });

  test.each([
    ['999ms', 999],
    ['1m5s', 65_000],
    ['-1m5s', -65_000],
    ['+5s', 5000],
    ['1m5s1ms', undefined],
    ['1000ms', undefined],
    ['1.5s', undefined],
    ['5', undefined],
    ['1h', undefined],
    ['--5s', undefined],
  ])('reads %j as %s in a dialect with a sign, two parts and short numbers', (text, ms) => {
    expect(parseDurationIn(text, sums)).toBe(ms);
  });
});
