// Tests the syntax of CEL: literals, precedence, and the place and text of syntax errors.
import { describe, expect, test } from 'vitest';
import { valueOf } from '../../testing/fixtures/cel-answers.ts';
import { testLines } from '../../testing/fixtures/line-table.ts';
import { readExpression } from './environment.ts';

describe('literals', () => {
  const table = String.raw`
    [0, 007, 0x1F, -0x1e, 9223372036854775807, -9223372036854775808] => [0, 7, 31, -30, 9223372036854775807, -9223372036854775808]
    [1u, 0xFFU, 18446744073709551615u] => [1u, 255u, 18446744073709551615u]
    [1.5, .5, 1e3, 25E-1, -1.5e+1] => [1.5, 0.5, 1000.0, 2.5, -15.0]
    9223372036854775808 => 1: invalid int literal
    18446744073709551616u => 1: invalid uint literal
    1e999 => 1: invalid double literal
    ["a'b", 'a"b', '''a'b''', """""", ''] => ["a'b", "a\"b", "a'b", "", ""]
    '\a\b\f\n\r\t\v\\\'\"\?' => "\u0007\b\f\n\r\t\u000b\\'\"?"
    '\101\x41\X41\u0041\U0001F600' => "AAAA😀"
    [r'\n', R"\", r'''\t'''] => ["\\n", "\\", "\\t"]
    size('\ud7ff\ue000\U0010ffff') => 3
    '\ud800' => 1: invalid unicode code point
    '\udfff' => 1: invalid unicode code point
    '\U00110000' => 1: invalid unicode code point
    b'é\377a\xfe\n\\z' => bytes(195 169 255 97 254 10 92 122)
    Br'\n' => bytes(92 110)
    [1, 2,] => [1, 2]
    {1: null,} => {1: null}
    1 // + 2 => 1
    .one + .size('ab') => 3`;
  testLines(table, valueOf);
});

describe('precedence', () => {
  const table = `
    2 + 3 * 4 => 14
    (2 + 3) * 4 => 20
    10 - 3 - 2 => 5
    24 / 4 / 2 => 3
    7 % 4 * 2 => 6
    1 + 1 == 2 => true
    1 < 2 == true => true
    true || false && false => true
    false && false || true => true
    false ? 1 : true ? 2 : 3 => 2
    false || true ? 1 : 2 => 1
    !false && false => false
    !!true => true
    !!!true => false
    --one => 1
    -pod.ports[0] => -80
    1 - -1 => 2`;
  testLines(table, valueOf);
});

describe('syntax errors', () => {
  const table = `
    (1 => 3: Syntax error: missing ')' at '<EOF>'
    size(1 => 7: Syntax error: missing ')' at '<EOF>'
    pod[1 => 6: Syntax error: missing ']' at '<EOF>'
    (1 2) => 4: Syntax error: extraneous input '2' expecting ')'
    true ? 1 => 9: Syntax error: mismatched input '<EOF>' expecting ':'
    1 2 => 3: Syntax error: extraneous input '2' expecting <EOF>
    1 2 3 => 3: Syntax error: mismatched input '2' expecting <EOF>
    pod. => 5: Syntax error: no viable alternative at input '.'
    pod.in => 5: Syntax error: no viable alternative at input '.in'
    pod.null => 5: Syntax error: mismatched input 'null' expecting IDENTIFIER
    pod.false => 5: Syntax error: mismatched input 'false' expecting IDENTIFIER
    one = 1 => 5: Syntax error: token recognition error at: '= ' AND 7: Syntax error: extraneous input '1' expecting <EOF>
    1 'a => 3: Syntax error: token recognition error at: ''a'
    1 😀 => 3: Syntax error: token recognition error at: '😀'
    if(1) + var => 1: reserved identifier: if AND 9: reserved identifier: var
    pod.if => error: no such key: if
    a.B{c: 1, ?d: 2,} => 4: undeclared reference to 'a.B' (in container '')
    A{} => 2: undeclared reference to 'A' (in container '')
    A{1: 2} => 3: Syntax error: extraneous input '1' expecting {'}', ',', '?', IDENTIFIER, ESC_IDENTIFIER}`;
  testLines(table, valueOf);
});

describe('a token that cannot start an expression', () => {
  const WORDS = "'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER";
  const START = "'[', '{', '(', '.', '-', '!'";

  test.each([
    ['', "1: Syntax error: mismatched input '<EOF>'", START],
    ['* 1', "1: Syntax error: extraneous input '*'", START],
    ['* [', "1: Syntax error: extraneous input '*'", START],
    ['* *', "1: Syntax error: mismatched input '*'", START],
    ['1 && )', "6: Syntax error: mismatched input ')'", START],
    ['[*]', "2: Syntax error: mismatched input '*'", "'[', '{', '(', ']', '.', ',', '-', '!', '?'"],
    ['{*}', "2: Syntax error: mismatched input '*'", "'[', '{', '}', '(', '.', ',', '-', '!', '?'"],
    ['f(*)', "3: Syntax error: mismatched input '*'", "'[', '{', '(', ')', '.', '-', '!'"],
    ['f(1, *)', "6: Syntax error: mismatched input '*'", START],
  ])('in "%s" is reported with the tokens that could', (expression, problem, symbols) => {
    expect(valueOf(expression)).toBe(`${problem} expecting {${symbols}, ${WORDS}}`);
  });
});

test('rejects field names in backticks', () => {
  expect(valueOf('pod.`a-b`')).toBe("5: unsupported syntax: '`'");
});

test('reads a line break of Windows in a string as one character', () => {
  expect(valueOf("'''a\r\nb''' // comment\n + 'c'")).toBe(String.raw`"a\nbc"`);
});

test.each([
  ['parentheses', (count: number) => `${'('.repeat(count)}1${')'.repeat(count)}`],
  ['a sum', (count: number) => `0${'+1'.repeat(count)}`],
  ['fields', (count: number) => `pod${'.a'.repeat(count)}`],
])('accepts 249 levels of %s and rejects 250', (_name, nested) => {
  expect([249, 250].map((count) => valueOf(nested(count)).includes('recursion limit exceeded: 250'))).toEqual([
    false,
    true,
  ]);
});

test('does not add up the depth of chains that stand side by side', () => {
  expect(valueOf(`size([${'pod.ports[0] + 1,'.repeat(300)}])`)).toBe('300');
});

test('prints errors in the order of the text, and aligns the mark below wide characters and tabs', () => {
  expect(readExpression("'é' +\tz\n + b.f(a)", new Map())).toEqual({
    problem: [
      "ERROR: <input>:1:7: undeclared reference to 'z' (in container '')\n | 'é' + z\n | .．....^",
      "ERROR: <input>:2:4: undeclared reference to 'b' (in container '')\n |  + b.f(a)\n | ...^",
      "ERROR: <input>:2:7: undeclared reference to 'f' (in container '')\n |  + b.f(a)\n | ......^",
      "ERROR: <input>:2:8: undeclared reference to 'a' (in container '')\n |  + b.f(a)\n | .......^",
    ].join('\n'),
  });
  expect(readExpression('1 é', new Map())).toEqual({
    problem: "ERROR: <input>:1:3: Syntax error: token recognition error at: 'é'\n | 1 é\n | ..＾",
  });
});
