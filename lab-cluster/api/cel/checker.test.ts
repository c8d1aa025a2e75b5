// Tests the types that the checker infers, and the errors that it reports.
import { describe } from 'vitest';
import { typeOf } from '../../testing/fixtures/cel-answers.ts';
import { testLines } from '../../testing/fixtures/line-table.ts';
import { BOOL, DYN, INT, listType, mapType, recordType, STRING, UINT } from './types.ts';

describe('inferred types', () => {
  const table = `
    null => null
    [] => list(dyn)
    {} => map(dyn, dyn)
    [[1]] => list(list(int))
    {'a': [1.0]} => map(string, list(double))
    [] + [1] => list(int)
    [1] + [] => list(int)
    [1] + [any] => list(dyn)
    [any] + [1] => list(dyn)
    true ? 1 : any => dyn
    true ? any : 1 => dyn
    true ? [] : ['a'] => list(string)
    true ? {'a': 1} : {'a': any} => map(string, dyn)
    any + 1 => int
    any + any => dyn
    any < any => bool
    any.a.b[0] => dyn
    [][0].a => dyn
    box.size => int
    box.tags[0] => string
    box.labels.a => bool
    box.labels['a'] => bool
    has(box.size) => bool
    box.?size => optional_type(int)
    box.?labels.a => optional_type(bool)
    box.?tags[0] => optional_type(string)
    box.tags[?0] => optional_type(string)
    [?box.?size, 1] => list(int)
    [?any] => list(dyn)
    {?'a': box.?size} => map(string, int)
    box.tags.map(t, size(t)) => list(int)
    box.tags.transformList(i, t, i) => list(int)
    box.tags.transformList(i, t, t) => list(string)
    box.labels.map(k, k) => list(string)
    box.labels.transformMap(k, v, [v]) => map(string, list(bool))
    any.transformList(k, v, v) => list(dyn)
    [][0].map(x, x) => list(dyn)
    box.?size.optMap(n, string(n)) => optional_type(string)
    type(1) => type(int)
    type(1) == string => bool
    a.b => uint
    .a.b => uint
    [box.labels].map(a, a.b) => list(bool)
    timestamp(0) - timestamp(0) => duration
    box == null => bool
    null == box => bool
    timestamp(0) == null && duration('1s') != null && box.?size != null => bool`;
  testLines(table, declaredTypeOf);
});

describe('errors', () => {
  const table = `
    1 == 1.0 => 3: found no matching overload for '_==_' applied to '(int, double)'
    1 == null => 3: found no matching overload for '_==_' applied to '(int, null)'
    null == 'a' => 6: found no matching overload for '_==_' applied to '(null, string)'
    int == 1 => 5: found no matching overload for '_==_' applied to '(type(int), int)'
    [1] == ['a'] => 5: found no matching overload for '_==_' applied to '(list(int), list(string))'
    ip('::1') == cidr('::/0') => 11: found no matching overload for '_==_' applied to '(net.IP, net.CIDR)'
    true ? 1 : 'a' => 6: found no matching overload for '_?_:_' applied to '(bool, int, string)'
    -1u => 1: found no matching overload for '-_' applied to '(uint)'
    1.0 % 2.0 => 5: found no matching overload for '_%_' applied to '(double, double)'
    box.tags['a'] => 9: found no matching overload for '_[_]' applied to '(list(string), string)'
    startsWith('a', 'b') => 11: found no matching overload for 'startsWith' applied to '(string, string)'
    'a'.size(1, []) => 9: found no matching overload for 'size' applied to 'string.(int, list(dyn))'
    true || 'a' => 9: expected type 'bool' but found 'string'
    true && true && 1 && true && 2 => 17: expected type 'bool' but found 'int' AND 30: expected type 'bool' but found 'int'
    box.nosuch + 1 => 4: undefined field 'nosuch'
    has(box.nosuch) => 4: undefined field 'nosuch'
    nosuch.a.all(x, x.b) => 1: undeclared reference to 'nosuch' (in container '')
    box.size.a => 9: type 'int' does not support field selection
    quantity('1').a => 14: unexpected failed resolution of 'kubernetes.Quantity'
    [?1] => 3: expected type 'optional_type(int)' but found 'int'
    {?1: 'a'} => 6: expected type 'optional_type(string)' but found 'string'
    [1].all(x, x) => 12: expected type 'bool' but found 'int'
    [1].all(x, true) && x => 21: undeclared reference to 'x' (in container '')
    [1].all(x, .x > 0) => 13: undeclared reference to '.x' (in container '')`;
  testLines(table, declaredTypeOf);
});

describe('literals with mixed types', () => {
  const table = `
    [1, 'a', 2.0] => 5: expected type 'int' but found 'string'
    [1, any] => 5: expected type 'int' but found 'dyn'
    {1: 1, 'a': 2.0} => 8: expected type 'int' but found 'string' AND 13: expected type 'int' but found 'double'
    size([[1, 'a']]) => 11: expected type 'int' but found 'string'
    {1: [1, 'a']}[1].all(x, true) => 9: expected type 'int' but found 'string'
    '%s'.format([{1: 1, 'a': [1, 'a']}]) => string`;
  testLines(table, declaredTypeOf);
});

function declaredTypeOf(expression: string): string {
  const box = recordType('Box', { size: INT, tags: listType(STRING), labels: mapType(STRING, BOOL) });
  return typeOf(expression, { box, any: DYN, 'a.b': UINT });
}
