// Tests that a terminal asks for more lines while a block with a here-document is open.
import { expect, test } from 'vitest';
import { parse } from './parse.ts';

test.each([
  ['{', '}'],
  ['for x in a; do', 'done'],
  ['if true; then', 'fi'],
])('a here-document leaves the block "%s" open until "%s"', (start, end) => {
  const lines = [start, "cat <<'END' | cat", '  a: 1', 'END', 'echo b', end];
  const errors = lines.map((_, at) => parse(`${lines.slice(0, at + 1).join('\n')}\n`, 'bash').error?.isIncomplete);
  expect(errors).toEqual([true, true, true, true, true, undefined]);
});
