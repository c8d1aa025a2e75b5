// Tests the removal of secrets from messages.
import { expect, test } from 'vitest';
import { withoutSecrets } from './secrets-in-text.ts';

test.each([
  ['a whole secret', 'got correct-horse, twice correct-horse', 'correct-horse', 'got *, twice *'],
  ['eight characters of a secret', 'got ct-horse', 'correct-horse', 'got *'],
  ['no shorter part', 'got t-horse', 'correct-horse', 'got t-horse'],
  ['a short secret only as a word', 'cat, cats, bobcat, "cat"', 'cat', '*, cats, bobcat, "*"'],
  ['a secret of eight characters inside a word', 'mypassword1', 'password', 'my*1'],
  ['a secret that the message escapes', 'got "one\\"two"', 'one"two', 'got "*\\"*"'],
  ['nothing for a blank secret', 'a b', ' ', 'a b'],
])('removes %s', (_, text, secret, expected) => {
  expect(withoutSecrets(text, [secret], '*')).toBe(expected);
});

test('replaces the whole message if it or the secrets are too long to search', () => {
  const isReplaced = (text: number, secret: number): boolean =>
    withoutSecrets('a'.repeat(text), ['b'.repeat(secret)], '*') === '*';
  expect([isReplaced(65_536, 1), isReplaced(65_537, 1)]).toEqual([false, true]);
  expect([isReplaced(1, 262_144), isReplaced(1, 262_145)]).toEqual([false, true]);
});
