// Checks how texts are shortened, wrapped and compared.
import { describe, expect, test } from 'vitest';
import { rateWords } from './captions.ts';
import { difference, shortened, wrapped } from './words.ts';

const measure = (text: string): number => 10 * Array.from(text).length;

describe('words', () => {
  test.each([
    ['frontend', 80, ['frontend']],
    ['frontend', 79, ['fronte…']],
    ['😀😀😀', 20, ['😀…']],
    ['frontend', 9, []],
  ])('shortens %s to a width of %d', (text, width, expected) => {
    expect(shortened(measure, [{ text }], width).map((run) => run.text)).toEqual(expected);
  });

  test('wraps at spaces, and shortens the last line', () => {
    const lines = wrapped(measure, { text: 'The policy drops this call now.' }, 110, 2);
    expect(lines.map(([run]) => run?.text)).toEqual(['The policy', 'drops this…']);
  });

  test.each([
    ['app=wbe', 'app=web', ['app=', 'wbe', '']],
    ['app=web,tier=a', 'ap=web,tier=a', ['', 'app', '=web,tier=a']],
    ['80', '8080', ['', '80', '']],
    ['app=web', 'app=web,tier=a', ['', 'app=web', '']],
    ['db', '', ['', 'db', '']],
  ])('marks where %s differs from %s', (value, other, expected) => {
    expect(difference(value, other)).toEqual(expected);
  });

  test.each([
    [720, 626, 12, 'status 500', '12/s, 87 % fail'],
    [1200, 0, 20, '', '20/s, none fail'],
    [1200, 1, 20, 'refused', '20/s, 1 % fail'],
    [1200, 1199, 20, 'refused', '20/s, 99 % fail'],
    [1, 0, 0.017, '', '1 call, none failed'],
    [2, 1, 0.7, 'status 404', '2 calls, 1 failed'],
    [6, 6, 0.1, 'timed out', '6/min, all time out'],
  ])('words %d requests of which %d failed', (total, failed, perSecond, failure, expected) => {
    expect(rateWords({ total, failed, perSecond, failure }).join(', ')).toBe(expected);
  });
});
