// Tests that no regular expression takes exponential time, and which ones are refused for their size.
import { expect, test } from 'vitest';
import { compileRegex } from './regex.ts';

const extended = (pattern: string): ReturnType<typeof compileRegex> =>
  compileRegex(pattern, { extended: true, ignoreCase: false });

test.each(['(a*)*b', '(a|aa)+b', 'a**b', '(a+a+)+b', `${'a*'.repeat(12)}b`])(
  '%s fails on a long text without trying all ways',
  (pattern) => {
    const text = 'a'.repeat(300);
    expect([extended(pattern).test(text), extended(pattern).find(text)]).toEqual([false, undefined]);
  },
);

test.each([
  ['a+', 2, { start: 3, end: 5 }],
  ['a|aa', 2, { start: 3, end: 5 }],
  ['x*|y', 5, { start: 5, end: 5 }],
  ['x*|y', 6, undefined],
])('%s is searched from the position %i', (pattern, from, place) => {
  const found = extended(pattern).find('aa-aa', from);
  expect(found && { start: found.start, end: found.end }).toEqual(place);
});

test('a group that did not take part has no text', () => {
  expect(extended('(a)|(bc)').find('bc')?.groups).toEqual(['bc', undefined, 'bc']);
});

test('a back reference works only while the time stays in bounds', () => {
  const regex = extended('(a*)b\\1c');
  expect(regex.test(`${'x'.repeat(9994)}aabaa`)).toBe(false);
  expect(() => regex.test('x'.repeat(10_000))).toThrow(
    'regular expression with a back reference needs too much time for this text',
  );
});

test('a repetition at the end of a pattern costs no time', () => {
  expect(extended('(a*)b\\1(c*)').test(`aba${'c'.repeat(5000)}`)).toBe(true);
});

test('250 groups may be nested, and no more', () => {
  const nested = (depth: number): string => `${'('.repeat(depth)}a${')'.repeat(depth)}`;
  expect(extended(nested(250)).groupCount).toBe(250);
  expect(() => extended(nested(251))).toThrow('Regular expression too big');
});

test('the same text means different things in each dialect', () => {
  const dialects = [false, true].flatMap((isExtended) =>
    [false, true].map((ignoreCase) => ({ extended: isExtended, ignoreCase })),
  );
  expect(dialects.map((dialect) => compileRegex('a+', dialect).find('A+ a+')?.groups[0])).toEqual([
    'a+',
    'A+',
    'a',
    'A',
  ]);
});
