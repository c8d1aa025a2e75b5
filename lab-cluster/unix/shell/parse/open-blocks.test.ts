// Tests that a terminal asks for more lines while a block is open.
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

test.each([
  [['{', "# it's a comment", 'echo a # another', '', '}']],
  [['(', '# a comment', 'echo a &', '# another', ')']],
  [['greet() {', '# a comment', 'echo a', '}']],
  [['if true', '# a comment', 'then :', 'elif', '# another', 'false; then :', 'fi']],
  [['for x in a b', '# a comment', 'do echo $x # another', 'done']],
  [['case x in', '# a comment', 'a)', 'echo a;;', '# another', 'b)', 'esac']],
  [['[[ a &&', 'b ]]']],
])('%j is incomplete until its last line', (lines) => {
  const errors = lines.map((_, at) => parse(`${lines.slice(0, at + 1).join('\n')}\n`, 'bash').error?.isIncomplete);
  expect(errors).toEqual([...lines.slice(1).map(() => true), undefined]);
});

test('a wrong word after a comment is an error at once, which names the word and its line', () => {
  expect(parse('{\necho a # a comment\nfi\n', 'sh').error).toEqual({
    text: 'unexpected "fi" (expecting "}")',
    line: 2,
    isIncomplete: false,
  });
});
