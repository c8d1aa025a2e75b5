// Tests which regular expressions of scripts count as too slow to run.
import { expect, test } from 'vitest';
import { isRiskyPattern } from './safe-pattern.ts';

test.each(['(a+)+', '(a*b)*', '(a{2})+', '(\\d+){3}', '(x(a)*)+'])(
  'rejects %s, which repeats a repetition',
  (source) => {
    expect(isRiskyPattern(source)).toBe(true);
  },
);

test.each(['a+b*', '(ab)+', '(a+)b+', '(a+)?', '(\\+)+'])('accepts %s', (source) => {
  expect(isRiskyPattern(source)).toBe(false);
});
