// Tests which texts and fields outside a Secret are taken for a login.
import { expect, test } from 'vitest';
import { parsePath } from '../../api/shared/schema/field-path.ts';
import { fromYaml } from '../../testing/fixtures/from-yaml.ts';
import { isPrivateField, looksPrivate } from './private-fields.ts';

test.each([
  ['DB_PASSWORD', true],
  ['redis://:red@cache', true],
  ['mysql -pred', true],
  ['proxy_pass http://web;', false],
  ['fastcgi_pass php:9000;', false],
  ['PROXY_PASSWORD', true],
  ['GRPC_PASS=red', true],
  ['secretName', false],
  ['colour', false],
])('"%s" looks private: %s', (text, expected) => {
  expect(looksPrivate(text)).toBe(expected);
});

test.each([
  ['env: [{name: TOKEN, value: a}]', 'env[0].value', true],
  ['env: [{name: TOKEN, value: a}]', 'env[0]', true],
  ['env: [{name: COLOUR, value: a}]', 'env[0].value', false],
  ['args: [--token, a]', 'args[1]', true],
  ['args: [a, --token]', 'args[0]', false],
  ['extra: [{kind: Secret, data: {a: b}}]', 'extra[0].data.a', true],
  ['secrets: {a: b}', 'secrets.a', true],
])('in "%s", %s is private: %s', (tree, path, expected) => {
  expect(isPrivateField(fromYaml(tree), parsePath(path))).toBe(expected);
});
