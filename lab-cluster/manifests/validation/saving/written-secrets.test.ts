// Tests the changes that Edit Secret as Text makes in a file.
import { expect, test } from 'vitest';
import { manifest } from '../assist/testing.ts';
import { changed } from '../yaml-edits.ts';
import { changeSecret, secretsIn } from './written-secrets.ts';

const secret = (fields: string): string => `${manifest('ConfigMap', 'first')}---\n${manifest('Secret', 'db', fields)}`;

function after(text: string, key: string, encoded?: string): string {
  const change = changeSecret(text, 0, key, encoded);
  return typeof change === 'string' ? change : changed(text, [change]);
}

test.each([
  ['a plain value', 'data:\n  a: eA== # note\n  b: AP8=', 'data:\n  a: eXo= # note\n  b: AP8='],
  ['a quoted value', "data: { a: 'eA==' }", "data: { a: 'eXo=' }"],
  ['an empty value', 'data:\n  a:\n  b: AP8=', 'data:\n  a: eXo=\n  b: AP8='],
  ['a block', 'data:\n  a: |\n    eA==\n  b: AP8=', 'data:\n  a: eXo=\n  b: AP8='],
  ['a new key', 'data:\n  b: AP8=', 'data:\n  b: AP8=\n  a: eXo='],
  ['the first key', 'type: Opaque', 'type: Opaque\ndata:\n  a: eXo='],
])('sets %s, and keeps all other text with its CRLF', (_, before, wanted) => {
  const withCrlf = (fields: string): string => secret(fields).replaceAll('\n', '\r\n');
  expect(after(withCrlf(before), 'a', 'eXo=')).toBe(withCrlf(wanted));
});

test('quotes base64 that looks like a number, and removes a key', () => {
  expect(after(secret('data:\n  a: eA=='), 'a', '1234')).toBe(secret('data:\n  a: "1234"'));
  expect(after(secret('data:\n  a: eA==\n  b: AP8='), 'a')).toBe(secret('data:\n  b: AP8='));
});

test('leaves a file that SOPS has encrypted', () => {
  expect(after(secret('data:\n  a: ENC[AES256_GCM,data:x]'), 'a', 'eA==')).toContain('sops edit');
});

test('gives the positions of plain values, and not their text', () => {
  const text = secret('data: { a: eA== }\nstringData: { b: tulip }');
  const start = text.indexOf('tulip');
  expect(secretsIn(text)).toMatchObject([
    { name: 'db', data: { a: 'eA==' }, plain: [{ key: 'b', start, end: start + 5 }] },
  ]);
});
