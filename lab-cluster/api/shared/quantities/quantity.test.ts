// Tests how quantities are parsed, printed, compared and added.
import { describe, expect, it } from 'vitest';
import {
  addQuantities,
  canonicalQuantity,
  compareQuantities,
  isQuantity,
  milliValue,
  parseQuantity,
  wholeValue,
} from './quantity.ts';

describe('quantities', () => {
  it.each([
    ['0.5', '500m'],
    ['1024Mi', '1Gi'],
    ['1.5Gi', '1536Mi'],
    ['1000m', '1'],
    ['0', '0'],
    ['1e3', '1e3'],
    ['12345', '12345'],
    ['2000', '2k'],
    ['100', '100'],
    ['0.1', '100m'],
    ['128974848', '128974848'],
    ['-1', '-1'],
    ['1Ki', '1Ki'],
    ['1023', '1023'],
    ['.5Gi', '512Mi'],
    ['3M', '3M'],
    ['4Ti', '4Ti'],
  ])('%s has the canonical form %s', (text, canonical) => {
    expect(canonicalQuantity(text)).toBe(canonical);
  });

  it('accept numbers like texts', () => {
    expect(canonicalQuantity(2)).toBe('2');
    expect(canonicalQuantity(0.25)).toBe('250m');
  });

  it.each(['', 'abc', '1.2.3', '1 Gi', '--1', 'Gi'])('reject %j, which is not a number with a suffix', (text) => {
    expect(parseQuantity(text)).toMatch(/^quantities must match/);
  });

  it.each(['1x', '100mm', '1Gib', '5MB'])('reject %j, which has an unknown suffix', (text) => {
    expect(parseQuantity(text)).toBe("unable to parse quantity's suffix");
    expect(isQuantity(text)).toBe(false);
  });

  it('are rounded up to thousandths or to whole units', () => {
    expect(milliValue('250m')).toBe(250);
    expect(milliValue('2')).toBe(2000);
    expect(milliValue('0.0001')).toBe(1);
    expect(milliValue(undefined)).toBe(0);
    expect(wholeValue('64Mi')).toBe(64 * 1024 * 1024);
    expect(wholeValue('1.5')).toBe(2);
  });

  it('can be compared across suffixes, and added in the format of the first', () => {
    expect(compareQuantities('1Gi', '1024Mi')).toBe(0);
    expect(compareQuantities('1G', '1Gi')).toBe(-1);
    expect(compareQuantities('1500m', '1')).toBe(1);
    expect(addQuantities('1Gi', '512Mi')).toBe('1536Mi');
    expect(addQuantities('500m', '1')).toBe('1500m');
  });
});
