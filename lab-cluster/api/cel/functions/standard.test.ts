// Tests the standard functions of CEL: sizes, types, conversions and searches.
import { describe, expect, test } from 'vitest';
import { valueOf } from '../../../testing/fixtures/cel-answers.ts';
import { testLines } from '../../../testing/fixtures/line-table.ts';

describe('sizes and types', () => {
  const table = String.raw`
    size('') => 0
    size('é😀a😀') => 4
    '\U00010000\U0010ffff\ud7ff.'.size() => 4
    size(b'é') => 2
    size([1, 2, 3]) => 3
    {'a': 1}.size() => 1
    size(pod) => 6
    size(one) => error: no such overload: size
    [type(1), type(2)] => [int, int]
    type(1u) => uint
    type(pod.share) => double
    type('') => string
    type(b'') => bytes
    type(true) => bool
    type(pod.node) => null_type
    type([]) => list
    type({}) => map
    type(int) => type
    type(timestamp(0)) => google.protobuf.Timestamp
    type(duration('1s')) == google.protobuf.Duration => true
    type(optional.none()) => optional_type
    type(ip('::1')) == net.IP => true
    type(quantity('1')) => kubernetes.Quantity`;
  testLines(table, valueOf);
});

describe('conversions', () => {
  const table = String.raw`
    ['1', 't', 'TRUE', 'true', 'True'].map(s, bool(s)) => [true, true, true, true, true]
    ['0', 'f', 'FALSE', 'false', 'False'].map(s, bool(s)) => [false, false, false, false, false]
    bool('yes') => error: type conversion error from 'string' to 'bool'
    bool(false) => false
    bytes('é') => bytes(195 169)
    bytes(b'a') => bytes(97)
    [double(2), double(2u), double(2.5)] => [2.0, 2.0, 2.5]
    ['1', '-1.5', '+.5', '1.', '2e3', '25E-1'].map(s, double(s)) => [1.0, -1.5, 0.5, 1.0, 2000.0, 2.5]
    ['inf', '-Infinity', 'NaN'].map(s, double(s)) => [Infinity, -Infinity, NaN]
    double('') => error: type conversion error from 'string' to 'double'
    double('1x') => error: type conversion error from 'string' to 'double'
    [int(2), int(2u), int(2.9), int(-2.9), int('+2'), int('-2')] => [2, 2, 2, -2, 2, -2]
    int(9223372036854774784.0) => 9223372036854774784
    int(9223372036854775808.0) => error: integer overflow
    int(-1e19) => error: integer overflow
    int(1.0 / 0.0) => error: integer overflow
    int(9223372036854775807u) => 9223372036854775807
    int(9223372036854775808u) => error: integer overflow
    int('9223372036854775807') => 9223372036854775807
    int('9223372036854775808') => error: type conversion error from 'string' to 'int'
    int('-9223372036854775808') => -9223372036854775808
    int('-9223372036854775809') => error: type conversion error from 'string' to 'int'
    int('1.0') => error: type conversion error from 'string' to 'int'
    int(duration('2us')) => 2000
    int(timestamp('1970-01-01T00:01:00.9Z')) => 60
    int(timestamp('1969-12-31T23:59:59.5Z')) => -1
    [uint(0), uint(2u), uint(2.9), uint(0.0), uint('0')] => [0u, 2u, 2u, 0u, 0u]
    uint(-1) => error: unsigned integer overflow
    uint(-1.0) => error: unsigned integer overflow
    uint(2e19) => error: unsigned integer overflow
    uint('18446744073709551615') => 18446744073709551615u
    uint('18446744073709551616') => error: type conversion error from 'string' to 'uint'
    uint('-1') => error: type conversion error from 'string' to 'uint'
    [string('a'), string(false), string(-2), string(2u)] => ["a", "false", "-2", "2"]
    string(b'\xc3\xa9\n') => "é\n"
    string(b'\xff') => error: invalid UTF-8 in bytes, cannot convert to string
    [0.0, -0.0, 2.5, 0.0001, 0.00001, 123456.0, 1e21, -1.5e100].map(d, string(d)) => ["0", "-0", "2.5", "0.0001", "1e-05", "123456", "1e+21", "-1.5e+100"]
    [1.0 / 0.0, -1.0 / 0.0, 0.0 / 0.0].map(d, string(d)) => ["+Inf", "-Inf", "NaN"]
    duration(duration('1ns')) => 1ns
    duration(text) => error: type conversion error from 'string' to 'google.protobuf.Duration'
    timestamp(timestamp(1)) => 1970-01-01T00:00:01.000Z
    timestamp(text) => error: type conversion error from 'string' to 'google.protobuf.Timestamp'`;
  testLines(table, valueOf);
});

describe('searches', () => {
  const table = `
    ['ab', 'bc', 'ac', ''].map(s, 'abc'.contains(s)) => [true, true, false, true]
    ['ab', 'bc', ''].map(s, 'abc'.startsWith(s)) => [true, false, true]
    ['ab', 'bc', ''].map(s, 'abc'.endsWith(s)) => [false, true, true]
    ['b', '^b', '(?i)^A', 'c$'].map(s, 'abc'.matches(s)) => [true, false, true, true]
    matches('abc', 'a.c') => true
    one.contains('a') => error: no such overload
    one.matches('a') => error: no such overload`;
  testLines(table, valueOf);
});

test('reports a pattern that turns out to be invalid at run time', () => {
  expect(valueOf("'a'.matches('[' + 'a')")).toBe('error: error parsing regexp: missing closing ]: `[a`');
});
