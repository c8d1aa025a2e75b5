// Tests the functions on strings. Positions count characters, not bytes or UTF-16 units.
import { describe, expect, test } from 'vitest';
import { valueOf } from '../../../testing/fixtures/cel-answers.ts';
import { testLines } from '../../../testing/fixtures/line-table.ts';

describe('positions', () => {
  const table = `
    [0, 1, 2, 3].map(i, 'a😀c'.charAt(i)) => ["a", "😀", "c", ""]
    'abc'.charAt(4) => error: index out of range: 4
    'abc'.charAt(-1) => error: index out of range: -1
    ['😀', 'a', 'ab', 'bc', 'ax', ''].map(s, '😀abac'.indexOf(s)) => [0, 1, 1, -1, -1, 0]
    [0, 1, 2, 3].map(i, 'abab'.indexOf('ab', i)) => [0, 2, 2, -1]
    'abab'.indexOf('', 2) => 2
    'abab'.indexOf('a', -1) => error: index out of range: -1
    ['😀', 'a', 'ac', 'x', '', '😀abacd'].map(s, '😀abac'.lastIndexOf(s)) => [0, 3, 3, -1, 5, -1]
    [0, 1, 2, 3].map(i, 'abab'.lastIndexOf('ab', i)) => [0, 0, 2, 2]
    'abab'.lastIndexOf('', 1) => 1
    'abab'.lastIndexOf('a', 4) => -1
    'abab'.lastIndexOf('a', -1) => error: index out of range: -1
    [0, 1, 3].map(i, '😀bc'.substring(i)) => ["😀bc", "bc", ""]
    [1, 2, 3].map(i, '😀bc'.substring(1, i)) => ["", "b", "bc"]
    ''.substring(0, 0) => ""
    'abc'.substring(4) => error: index out of range: 4
    'abc'.substring(-1) => error: index out of range: -1
    'abc'.substring(1, 4) => error: index out of range: 4
    'abc'.substring(2, 1) => error: invalid substring range. start: 2, end: 1`;
  testLines(table, valueOf);
});

describe('changed copies', () => {
  const table = String.raw`
    'AZÉaz'.lowerAscii() => "azÉaz"
    'AZéaz'.upperAscii() => "AZéAZ"
    ' \t\n\u00a0a b\u3000\r '.trim() => "a b"
    '\ufeffa'.trim().size() => 2
    'a.a.a'.replace('a', '$&') => "$&.$&.$&"
    [-1, 0, 1, 2, 4].map(n, 'aaa'.replace('a', 'b', n)) => ["bbb", "aaa", "baa", "bba", "bbb"]
    'a😀'.replace('', '-') => "-a-😀-"
    'ab'.replace('', '-', 2) => "-a-b"
    'ab'.replace('x', '-') => "ab"
    strings.quote('a\tb"\\') => "\"a\\tb\\\"\\\\\""
    one.lowerAscii() => error: no such overload: lowerAscii(int)
    text.charAt(nil) => error: no such overload: charAt(string, null_type)`;
  testLines(table, valueOf);
});

describe('splitting and joining', () => {
  const table = `
    'a,b,,c'.split(',') => ["a", "b", "", "c"]
    ''.split(',') => [""]
    'a😀'.split('') => ["a", "😀"]
    [-1, 0, 1, 2, 3, 4].map(n, 'a,b,c'.split(',', n)) => [["a", "b", "c"], [], ["a,b,c"], ["a", "b,c"], ["a", "b", "c"], ["a", "b", "c"]]
    ['a', 'b'].join() => "ab"
    ['a', 'b'].join(', ') => "a, b"
    [].join('-') => ""
    [text, one].join() => error: join: invalid input: 1
    pod.ports.join() => error: no such overload: join(list)`;
  testLines(table, valueOf);
});

describe('patterns', () => {
  const table = `
    'a12b3'.find('[0-9]+') => "12"
    'ab'.find('[0-9]+') => ""
    'a12b3'.findAll('[0-9]+') => ["12", "3"]
    'ab'.findAll('[0-9]+') => []
    [-1, 0, 1, 3].map(n, 'a1b2'.findAll('[0-9]', n)) => [["1", "2"], [], ["1"], ["1", "2"]]`;
  testLines(table, valueOf);
});

test.each(['find', 'findAll'])('%s reports an invalid pattern', (name) => {
  expect(valueOf(`'a'.${name}('[' + 'a')`)).toBe('error: Illegal regex: error parsing regexp: missing closing ]: `[a`');
});
