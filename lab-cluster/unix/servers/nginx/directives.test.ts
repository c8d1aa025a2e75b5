// Tests which names count as directives that the simulated nginx doesn't follow.
import { expect, test } from 'vitest';
import type { Directive } from './configuration.ts';
import { unreadDirectives } from './directives.ts';

function blockWith(name: string, entry: string): readonly Directive[] {
  const at = 'nginx.conf:1';
  return [{ name, values: [], at, block: [{ name: entry, values: ['1'], at, block: undefined }] }];
}

test.each([
  ['map', []],
  ['types', []],
  ['charset_map', []],
  ['geo', ['geo']],
  ['split_clients', ['split_clients']],
])('a key in a %s block is no directive', (name, expected) => {
  expect(unreadDirectives(blockWith(name, 'auth_9fK2'))).toEqual(expected);
});

test('a line in a location is a directive', () => {
  expect(unreadDirectives(blockWith('location', 'auth_request'))).toEqual(['auth_request']);
});
