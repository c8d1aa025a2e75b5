// Tests that no regular expression of a user can take exponential time.
import { expect, test } from 'vitest';
import { isRiskyPattern, perlPattern } from './user-pattern.ts';

test.each(['(a+)+', '(a*b)*', '(a{2})+', '(\\d+){3}', '(x(a)*)+'])(
  'rejects %s, which repeats a repetition',
  (source) => {
    expect(isRiskyPattern(source)).toBe(true);
  },
);

test.each(['a+b*', '(ab)+', '(a+)b+', '(a+)?', '(\\+)+'])('accepts %s', (source) => {
  expect(isRiskyPattern(source)).toBe(false);
});

test.each([
  ['^/([a-z0-9]+-?)+$', `/${'a'.repeat(5000)}.html`, undefined],
  ['^/(?P<name>\\w+)(/x)?', '/shop', { groups: ['/shop', 'shop', undefined], named: { name: 'shop' } }],
  ['(?i)^/(?!api)(.*)', '/Shop', { groups: ['/Shop', 'Shop'], named: {} }],
  ['(?i)^/(?!api)(.*)', '/API', undefined],
])('the pattern %s of PCRE is matched at once', (source, text, expected) => {
  const pattern = perlPattern(source);
  expect(typeof pattern === 'string' ? pattern : pattern(text)).toEqual(expected);
});

test.each([
  ['[a', 'invalid'],
  ['^(?!api)(a+)+$', 'too slow'],
  ['^(?!api)(a|aa)*$', 'too slow'],
  ['.*a.*a.*a(?=b)', 'too slow'],
])('the pattern %s is %s', (source, verdict) => {
  expect(perlPattern(source)).toBe(verdict);
});
