// Tests the JSONPath of kubectl and of the columns of custom kinds.
import { describe, expect, test } from 'vitest';
import { testLines } from '../../../testing/fixtures/line-table.ts';
import { JsonPathError, unlessFailing } from './jsonpath-error.ts';
import { parseJsonPath, relaxedJsonPath } from './jsonpath-parse.ts';
import { findResults, resultText } from './jsonpath.ts';

describe('fields', () => {
  const table = String.raw`
    {.name} => web
    {$.name}{@['name']} => web;web
    a {.name} b => a ;web; b
    {.labels.a\.b} => c
    {.labels} => {"a.b":"c","z":"\u003c"}
    {.labels.*} => c <
    {.nothing} => null
    {.nosuch} => error: nosuch is not found
    {.name.length} => error: length is not found
    {.constructor} => error: constructor is not found
    {.list[0:0].nosuch}. => ;.
    {..n} => 1 2 3
    {.items..tags[0]} => x
    {"a\tb".x} => error: x is not found
    {'\x41\101\u0041\\'}{1.5}{-2}{true}{false} => AAA\;1.5;-2;true;false`;
  testLines(table, found);
});

describe('lists', () => {
  const table = `
    {.list[0]} => a
    {.list[-1]} => d
    {.list[*]} => a b c d
    {.list[1:3]} => b c
    {.list[:-1]} => a b c
    {.list[-2:]} => c d
    {.list[0:4:2]} => a c
    {.list[3, 0]} => d a
    {.items[0]['n','on']} => 1 true
    {.nothing[0]}. => ;.
    {.list[4]} => error: array index out of bounds: index 4, length 4
    {.list[-5]} => error: array index out of bounds: index -1, length 4
    {.list[0:5]} => error: array index out of bounds: index 4, length 4
    {.list[0:-5]} => error: array index out of bounds: index -2, length 4
    {.list[2:0]} => error: starting index 2 is greater than ending index 0
    {.list[0:2:0]} => error: step must be > 0
    {.name[0]} => error: string is not array or slice`;
  testLines(table, found);
});

describe('filters', () => {
  const table = `
    {.items[?(@.n<2)].n} => 1
    {.items[?(@.n<=2)].n} => 1 2
    {.items[?(@.n>2)].n} => 3
    {.items[?(@.n>=2)].n} => 2 3
    {.items[?(@.n == 2)].n} => 2
    {.items[?(@.n != 2)].n} => 1 3
    {.items[?(@.on==false)].n} => 2 3
    {.items[?(@.tags)].n} => 3
    {.list[?(@ == "b")]} => b
    {.list[?(@ > ')')]} => a b c d
    {.items[?(@.n=="2")]} => error: incompatible types for comparison
    {.items[?(@.on<true)]} => error: invalid type for comparison
    {.items[?(@==1)]} => error: invalid type for comparison
    {.items[?(@.n<>1)]} => error: unrecognized filter operator <>
    {.items[?(@.*==1)]} => error: can only compare one element at a time
    {.name[?(@.n)]} => error: web is not array and cannot be filtered`;
  testLines(table, found);
});

describe('ranges', () => {
  const table = `
    {range .items[*]}{.n},{end}. => 1;,;2;,;3;,;.
    {range .items[2]}{range .tags[*]}{@}{end}{.n}{end}{.name} => x;y;3;web
    {range .items[:2]}{.n} => 1;2
    {end} => error: not in range, nothing to end
    {name} => error: unrecognized identifier name`;
  testLines(table, found);
});

describe('syntax errors', () => {
  const table = String.raw`
    {.name => error: unclosed action
    {.list[0} => error: unterminated array
    {.list[a]} => error: invalid array index a
    {.list[?(@} => error: unterminated filter
    {.list[?(@)} => error: unclosed array expect ]
    {....name} => error: invalid multiple recursive descent
    {"a} => error: unterminated quoted string
    {"\q"} => error: unquote string "\q" error invalid syntax
    {1.2.3} => error: cannot parse number 1.2.3
    {#} => error: unrecognized character in action: U+0023 '#'`;
  testLines(table, found);
});

test('skips missing fields, also in filters, unless it is asked to fail', () => {
  expect(findResults(parseJsonPath('{.nosuch}{[?(@.a==1)].a}{[?(1==@.a)].a}'), [{}, { a: 1 }])).toEqual([[], [1], [1]]);
});

test('completes the short paths of --sort-by and custom columns', () => {
  expect(['a.b', '.a.b', '{a.b}', '{.a.b}', ''].map(relaxedJsonPath)).toEqual([
    '{.a.b}',
    '{.a.b}',
    '{.a.b}',
    '{.a.b}',
    '',
  ]);
  expect(unlessFailing(() => relaxedJsonPath('{a}{b}'))).toBeUndefined();
});

/** Semicolons separate the parts of the template, and spaces the results of a part. */
function found(template: string): string {
  const items = [
    { n: 1, on: true },
    { n: 2, on: false },
    { n: 3, on: false, tags: ['x', 'y'] },
  ];
  const object = { name: 'web', nothing: null, labels: { z: '<', 'a.b': 'c' }, list: ['a', 'b', 'c', 'd'], items };
  try {
    return findResults(parseJsonPath(template), object, 'fail')
      .map((results) => results.map(resultText).join(' '))
      .join(';');
  } catch (error) {
    if (error instanceof JsonPathError) return `error: ${error.message}`;
    throw error;
  }
}
