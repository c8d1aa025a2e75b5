// Tests the highest cost that an expression can have, which decides whether a definition is accepted.
import { describe } from 'vitest';
import { testLines } from '../../testing/fixtures/line-table.ts';
import { readExpression } from './environment.ts';
import { estimateCost } from './estimate.ts';
import { DYN, INT, listType, mapType, recordType, STRING, structType } from './types.ts';

/** By the path inside a variable. The empty path is the size of `s`. */
const MAX_SIZES: Readonly<Record<string, number>> = {
  '': 100,
  name: 50,
  numbers: 20,
  words: 5,
  'words.@items': 30,
  labels: 3,
  'labels.@keys': 20,
  'labels.@values': 40,
};

describe('the language', () => {
  const table = `
    1 => 0
    n => 1
    self.name => 2
    has(self.name) => 1
    self.?name => 2
    any.a => 1
    [n, n] => 12
    {n: n} => 32
    n > 0 && n < 5 => 4
    n > 0 ? n + n : n => 5
    n > 0 ? n : n + n => 5
    dyn(s).contains(s) => 103
    self.name.contains(s) => 53
    self.words[0].contains(s) => 34
    self.labels['a'].contains(s) => 44
    (n > 0 ? s : 'a').contains(s) => 104
    (n > 0 ? 'a' : s).contains(s) => 104
    ['a', s][0].contains(s) => 113
    ['a', self.name][0].contains(s) => 64
    {'a': s}['a'].contains(s) => 133
    (['a'] + [s])[0].contains(s) => 124
    (n > 0 ? ['a'] : [s])[0].contains(s) => 115`;
  testLines(table, estimateOf);
});

describe('loops', () => {
  const table = `
    self.numbers.all(x, true) => 63
    self.numbers.all(x, x > 0) => 103
    self.numbers.exists(x, x > 0) => 123
    self.numbers.exists_one(x, x > 0) => 84
    self.numbers.map(x, x) => 273
    self.numbers.map(x, x).all(y, true) => 334
    self.numbers.all(x, self.numbers.all(y, true)) => 1323
    self.words.all(w, w.contains(s)) => 178
    self.words.all(i, w, w.contains(s)) => 178
    self.labels.all(k, k.contains(s)) => 78
    self.labels.all(k, v, k.contains(s)) => 78
    self.labels.all(k, v, v.contains(s)) => 138
    [s, 'a'].all(x, x.contains(s)) => 222
    {s: 'a'}.all(k, k.contains(s)) => 137
    {'a': s}.all(k, v, v.contains(s)) => 137
    [].all(x, x == 1) => 11
    optional.of(n).optMap(x, x + 1) => 19
    self.unbounded.all(x, true) => 18446744073709552000`;
  testLines(table, estimateOf);
});

describe('functions, for a text of at most 100 characters', () => {
  const table = `
    s == s => 12
    s == 'a' => 2
    s != self.name => 8
    s < self.name => 8
    self.n == self.n => 5
    optional.of(self.n) == optional.of(self.n) => 7
    self.numbers == self.numbers => 6
    s + self.name => 18
    (s + s).contains('a') => 42
    n + n => 3
    (self.numbers + self.numbers).all(x, true) => 126
    n in self.numbers => 23
    s in self.labels => 4
    string(bytes(s)) => 51
    string(bytes(s)).contains('a') => 91
    string(n) => 2
    bytes(b'a') => 1
    strings.quote(s).contains('a') => 32
    s.startsWith(self.name) => 8
    s.endsWith('a') => 2
    s.matches('abcde') => 23
    s.find('abcde').contains('a') => 33
    s.findAll('a').all(x, true) => 313
    self.numbers.isSorted() => 22
    self.words.max() => 22
    s.indexOf('a') => 11
    s.lowerAscii().trim().substring(1) => 31
    s.replace('a', 'b').contains('a') => 31
    s.replace('ab', 'cdefgh').contains('a') => 51
    s.replace('', 'ab').contains('a') => 52
    s.split(',').all(x, true) => 322
    s.split(',', 2).all(x, true) => 28
    self.words.join() => 17
    self.words.join('0123456789').contains('a') => 40
    s.format([]) => 21
    isQuantity(s) => 11
    quantity(s) == quantity(s) => 23
    ip(s) == ip(s) => 23
    ip.isCanonical(s) => 21
    cidr(s).ip() => 12
    cidr(s).containsIP(s) => 26
    cidr(s).containsIP(ip(s)) => 26
    cidr(s).containsCIDR(s) => 29
    url(s) == url(s) => 32
    format.uri() == format.uri() => 9
    format.uri().validate(s) => 322
    sets.contains(self.numbers, [1, 2]) => 53
    sets.equivalent(self.numbers, [1, 2]) => 93
    authorizer.path('/').check('get') => 350002
    authorizer.group('').resource('r').labelSelector(s) => 2524`;
  testLines(table, estimateOf);
});

function estimateOf(expression: string): number | string {
  const numbers = listType(INT);
  const self = {
    n: INT,
    name: STRING,
    numbers,
    unbounded: numbers,
    words: listType(STRING),
    labels: mapType(STRING, STRING),
  };
  const authorizer = structType('kubernetes.authorization.Authorizer');
  const read = readExpression(
    expression,
    new Map(Object.entries({ n: INT, s: STRING, any: DYN, self: recordType('Self', self), authorizer })),
  );
  return 'problem' in read
    ? read.problem
    : estimateCost(read.expr, read.checked, (steps) => MAX_SIZES[steps.join('.')]);
}
