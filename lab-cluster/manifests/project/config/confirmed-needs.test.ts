// Tests that confirming a need changes nothing else in the config.
import { expect, test } from 'vitest';
import { readDocument } from '../../../clients/kubectl/yaml-documents.ts';
import { withConfirmedNeeds } from './confirmed-needs.ts';

const NEED = 'Service/shop/db';

test.each([
  ['no config', '', 'needs:\n  Service/shop/db: true\n'],
  ['only a comment', '# Ours', '# Ours\nneeds:\n  Service/shop/db: true\n'],
  [
    'other fields',
    "# Ours\nprefer:   [ 'prod' ]  # not dev\n",
    "# Ours\nprefer:   [ 'prod' ]  # not dev\nneeds:\n  Service/shop/db: true\n",
  ],
  ['empty needs', 'needs:\nprefer: [prod]\n', 'needs:\n  Service/shop/db: true\nprefer: [prod]\n'],
  [
    'other needs',
    'needs:\n    Service/pay: true # By the bank\n\nprefer: [prod]\n',
    'needs:\n    Service/pay: true # By the bank\n    Service/shop/db: true\n\nprefer: [prod]\n',
  ],
  ['needs in braces', 'needs: {Service/pay: true}\n', 'needs: {Service/pay: true, Service/shop/db: true}\n'],
  [
    'Windows line ends',
    'needs:\r\n  Service/pay: true\r\n',
    'needs:\r\n  Service/pay: true\r\n  Service/shop/db: true\r\n',
  ],
  [
    'the opposite answer',
    'needs:\n  Service/shop/db: false # Not yet\n',
    'needs:\n  Service/shop/db: true # Not yet\n',
  ],
])('confirms a need in a config with %s', (_, before, after) => {
  expect(withConfirmedNeeds(before, [NEED])).toEqual({ ok: true, text: after });
});

test.each([
  ['no config', undefined, '[user, password]'],
  ['the opposite answer', 'false', '[user, password]'],
  ['an entry without keys', 'true', '[user, password]'],
  ['some of the keys', '[host, user]', '[host, user, password]'],
  ['data for some keys', '{user: shop}', '{user: shop, password: null}'],
])('remembers the keys of a Secret if there is %s', (_, before, after) => {
  const config = (entry?: string): string => (entry === undefined ? '' : `needs:\n  Secret/shop/db: ${entry}\n`);
  const confirmed = withConfirmedNeeds(config(before), ['Secret/shop/db:user,password']);
  expect(confirmed.ok && readDocument(confirmed.text)).toEqual(readDocument(config(after)));
});

test('a Secret that is confirmed without keys covers none, and a key stays a string', () => {
  const confirmed = withConfirmedNeeds('', ['ConfigMap/shop/a:1,true', 'Secret/shop/db', 'ConfigMap/shop/a:no']);
  const needs = { 'ConfigMap/shop/a': ['1', 'true', 'no'], 'Secret/shop/db': [] };
  expect(confirmed.ok && readDocument(confirmed.text)).toMatchObject({ value: { needs } });
});

test('confirms several needs at once, and each only once', () => {
  const text = 'needs:\n  Service/shop/db: true\n  Service/shop/pay: true\n';
  expect(withConfirmedNeeds('', [NEED, 'Service/shop/pay', NEED])).toEqual({ ok: true, text });
});

test.each(['needs: [', '- a list\n', 'needs: [Secret/db]\n', 'null\n'])('refuses to edit the config %j', (text) => {
  expect(withConfirmedNeeds(text, [NEED])).toEqual({
    ok: false,
    problem: expect.stringContaining('add "Service/shop/db: true"'),
  });
});
