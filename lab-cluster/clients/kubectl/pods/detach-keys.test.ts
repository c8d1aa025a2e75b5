// Tests the keys that end an attached session.
import { expect, test } from 'vitest';
import { detachableInput } from './detach-keys.ts';

function passed(typed: readonly string[], keys: string): string {
  const left = [...typed];
  const read = detachableInput(function* () {
    return left.shift() ?? '';
  }, keys);
  return typed.map(() => read().next().value as string).join('');
}

test.each([
  ['', ['ls', '\x10', '\x11', 'more'], 'ls'],
  ['', ['a\x10\x11b'], 'a'],
  ['', ['\x10', 'x', '\x11'], '\x10x\x11'],
  ['ctrl-],q,DEL', ['\x10\x11', '\x1dq\x7f', 'b'], '\x10\x11'],
])('with the keys "%s", %j reaches the container as %j', (keys, typed, expected) => {
  expect(passed(typed, keys)).toBe(expected);
});

test('rejects an unknown key', () => {
  expect(() => passed([], 'alt-x')).toThrow("could not bind detach keys: Unknown character: 'alt-x'");
});
