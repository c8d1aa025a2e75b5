// Tests that invalid JSON gets the messages of Go's decoder.
import { describe, expect, test } from 'vitest';
import { testLines } from '../../../testing/fixtures/line-table.ts';
import { jsonProblem } from './json-problem.ts';

describe('messages', () => {
  const table = String.raw`
    {"a": [1, -2.5e3, true, null, "\"", {}, []]} => undefined
    { "a" : [ 1 , -2.5e3 , true , false , null , "\" ]" , { } , [ ] ] , "b" : 0 } x => invalid character 'x' after top-level value
    {"a": 1 => unexpected end of JSON input
    "a => unexpected end of JSON input
    {a: 1} => invalid character 'a' looking for beginning of object key string
    {'a': 1} => invalid character '\'' looking for beginning of object key string
    {"a": 1,} => invalid character '}' looking for beginning of object key string
    {"a" 1} => invalid character '1' after object key
    {"a": 1 "b"} => invalid character '"' after object key:value pair
    {"a": 1] => invalid character ']' after object key:value pair
    [1 2] => invalid character '2' after array element
    [01] => invalid character '1' after array element
    [1,] => invalid character ']' looking for beginning of value
    [tru] => invalid character ']' in literal true (expecting 'e')
    nil => invalid character 'i' in literal null (expecting 'u')`;
  testLines(table, jsonProblem);
});

test('names a control character in a string by its code', () => {
  expect(jsonProblem('"a \x01"')).toBe(String.raw`invalid character '\x01' in string literal`);
});
