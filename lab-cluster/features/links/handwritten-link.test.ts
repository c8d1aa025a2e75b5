// Tests links that are written by hand: what they mean, and what the author reads after a mistake.
import { expect, test } from 'vitest';
import { readLink } from './link-text.ts';

test.each(['', '#', 'https://example.com/kubelab/#', ' https://example.com/?embed#', 'vscode://a/open#'])(
  'reads a command after "%s"',
  (start) => {
    expect(readLink(`${start}/playground?run=kubectl+create+deployment+web+--image=nginx\n`)).toEqual({
      options: {},
      files: {},
      commands: ['kubectl create deployment web --image=nginx'],
    });
  },
);

test('keeps the order of several commands, decodes escapes, and reads the options', () => {
  const link = readLink('#/playground?workers=1&run=date%20%2B%25s&kubernetes=1.36&run=a+%26%26+b+#link=1.&preset=cka');
  expect(link.commands).toEqual(['date +%s', 'a && b #link=1.']);
  expect(link.options).toEqual({ workers: 1, kubernetes: '1.36', preset: 'cka' });
});

test.each([
  ['', 'needs a command after the "?"'],
  ['run=', 'parameter run needs a value'],
  ['rum=ls', 'unknown parameter "rum"'],
  ['run=ls+&&+pwd', 'Write an & inside a command as %26'],
  ['run=echo+100%', 'Write a percent sign as %25'],
  ['workers=many', 'workers must be a number up to 50'],
  ['workers=1&workers=2', 'workers only once'],
])('rejects the query "%s" with advice', (query, advice) => {
  expect(() => readLink(`#/playground?${query}`)).toThrow(advice);
});
