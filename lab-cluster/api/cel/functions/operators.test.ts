// Tests the operators of CEL: results, overflow, and operands of the wrong type.
import { describe, expect, test } from 'vitest';
import { valueOf } from '../../../testing/fixtures/cel-answers.ts';
import { testLines } from '../../../testing/fixtures/line-table.ts';

describe('arithmetic', () => {
  const table = `
    7 + 2 => 9
    7 - 9 => -2
    7 * -2 => -14
    -7 / 2 => -3
    -7 % 2 => -1
    7u + 2u => 9u
    7u - 7u => 0u
    7u * 2u => 14u
    7u / 2u => 3u
    7u % 4u => 3u
    1.5 + 2.25 => 3.75
    1.5 - 2.25 => -0.75
    1.5 * 3.0 => 4.5
    1.0 / 4.0 => 0.25
    1.0 / 0.0 => Infinity
    -(3) => -3
    -(2.5) => -2.5
    'a' + 'b' => "ab"
    b'a' + b'b' => bytes(97 98)
    [1] + [2, 1] => [1, 2, 1]
    !true => false
    !false => true`;
  testLines(table, valueOf);
});

describe('the limits of numbers', () => {
  const table = `
    9223372036854775806 + 1 => 9223372036854775807
    9223372036854775807 + 1 => error: integer overflow
    -9223372036854775807 - 1 => -9223372036854775808
    -9223372036854775808 - 1 => error: integer overflow
    4611686018427387904 * 2 => error: integer overflow
    -9223372036854775808 / -1 => error: integer overflow
    -(-9223372036854775808) => error: integer overflow
    18446744073709551614u + 1u => 18446744073709551615u
    18446744073709551615u + 1u => error: unsigned integer overflow
    0u - 1u => error: unsigned integer overflow
    1 / 0 => error: division by zero
    1u / 0u => error: division by zero
    1 % 0 => error: modulus by zero
    1u % 0u => error: modulus by zero
    0 / 1 => 0`;
  testLines(table, valueOf);
});

describe('arithmetic with times', () => {
  const table = `
    duration('1s') + duration('2s') => 3000000000ns
    duration('1s') - duration('3s') => -2000000000ns
    timestamp(10) + duration('2s') => 1970-01-01T00:00:12.000Z
    duration('2s') + timestamp(10) => 1970-01-01T00:00:12.000Z
    timestamp(10) - duration('2s') => 1970-01-01T00:00:08.000Z
    timestamp(10) - timestamp(3) => 7000000000ns
    string(timestamp('2024-01-01T00:00:00+02:00') - duration('1h')) => "2023-12-31T23:00:00+02:00"
    string(timestamp('2024-01-01T00:00:00+02:00') + duration('1h')) => "2024-01-01T01:00:00+02:00"
    timestamp(253402300799) => 9999-12-31T23:59:59.000Z
    timestamp(253402300799) + duration('1s') => error: timestamp overflow
    timestamp(-62135596800) => 0001-01-01T00:00:00.000Z
    timestamp(-62135596800) - duration('1s') => error: timestamp overflow
    duration('9223372036854775806ns') + duration('1ns') => 9223372036854775807ns
    duration('-9223372036854775807ns') - duration('1ns') => -9223372036854775808ns`;
  testLines(table, valueOf);
});

describe('operands whose type is wrong at run time', () => {
  const table = `
    one + dyn(1.0) => error: no such overload
    dyn(1.0) + one => error: no such overload
    dyn(1u) + one => error: no such overload
    text + one => error: no such overload
    dyn(b'a') + one => error: no such overload
    pod.ports + one => error: no such overload
    dyn(timestamp(0)) + one => error: no such overload
    dyn(duration('1s')) + one => error: no such overload
    nil + one => error: no such overload: _+_
    pod + one => error: no such overload: _+_
    dyn(timestamp(0)) - one => error: no such overload
    dyn(duration('1s')) - one => error: no such overload
    one - dyn(1u) => error: no such overload
    dyn(1u) * one => error: no such overload
    dyn(1.0) / dyn(0) => error: no such overload
    text - one => error: no such overload: _-_
    text * one => error: no such overload: _*_
    text / one => error: no such overload: _/_
    dyn(1.0) % dyn(1.0) => error: no such overload: _%_
    -text => error: no such overload
    !one => error: no such overload
    one < text => error: no such overload
    text < one => error: no such overload
    dyn(true) < one => error: no such overload
    dyn(b'a') < one => error: no such overload
    dyn(timestamp(0)) < one => error: no such overload
    dyn(duration('1s')) < one => error: no such overload
    nil < one => error: no such overload: _<_
    pod >= one => error: no such overload: _>=_
    pod.ports > one => error: no such overload: _>_
    1 in one => error: no such overload
    1 in nil => error: no such overload
    1 in dyn(b'a') => error: no such overload`;
  testLines(table, valueOf);
});

describe('equality', () => {
  const table = `
    null == null => true
    nil == 0 => false
    nil == pod => false
    pod == nil => false
    one == 1.0 => true
    one == 1.5 => false
    one == 0.5 => false
    one == 1u => true
    one == '1' => false
    '1' == one => false
    0.0 / 0.0 == 0.0 / 0.0 => false
    1 != 2 => true
    1 != 1 => false
    [1, 2] == [1, 2] => true
    [1, 2] == [1, 3] => false
    [1] == [1, 2] => false
    pod.ports == pod.labels => false
    pod.labels == pod.ports => false
    pod.labels == {'app': 'a'} => true
    pod.labels == {'app': 'b'} => false
    pod.labels == {'tier': 'a'} => false
    pod.labels == {'app': 'a', 'tier': 'a'} => false
    {'a': 1, 'b': 2} == {'a': 1, 'b': 3} => false
    b'ab' == b'ab' => true
    b'ab' == b'ac' => false
    b'a' == b'ab' => false
    dyn(b'a') == [97] => false
    timestamp('2024-01-01T01:00:00+01:00') == timestamp('2024-01-01T00:00:00Z') => true
    timestamp(1) == timestamp(2) => false
    dyn(timestamp(1)) == duration('1s') => false
    dyn(duration('1s')) == timestamp(1) => false
    duration('1s') == duration('2s') => false
    int == int => true
    type(1) == string => false
    optional.of(1) == optional.of(1) => true
    optional.of(1) == optional.of(2) => false
    optional.of(1) == optional.none() => false
    optional.none() == optional.of(1) => false
    optional.none() == pod.?nosuch => true
    dyn(quantity('1')) == semver('1.0.0') => false`;
  testLines(table, valueOf);
});

describe('membership', () => {
  const table = `
    443 in pod.ports => true
    444 in pod.ports => false
    80.0 in pod.ports => true
    1 in [] => false
    'app' in pod.labels => true
    'a' in pod.labels => false
    'node' in pod => true
    'gone' in pod => false
    'toString' in pod => false
    1 in pod => false
    dyn(1u) in {1: 'a'} => true
    dyn(1.0) in {1: 'a'} => true
    dyn('1') in {1: 'a'} => false
    dyn('true') in {true: 'a'} => false
    false in {true: 'a'} => false`;
  testLines(table, valueOf);
});

describe('order', () => {
  const compared = (left: string, right: string): string =>
    ['<', '<=', '>', '>='].filter((operator) => valueOf(`${left} ${operator} ${right}`) === 'true').join(' ');

  test.each([
    ['-1', '1'],
    ['1u', '2u'],
    ['1.5', '2.5'],
    ['1', '1.5'],
    ['-1', '0u'],
    ['1u', '1.5'],
    ['false', 'true'],
    ["'B'", "'a'"],
    ["'a'", "'ab'"],
    ["b'ab'", "b'b'"],
    ["b'a'", String.raw`b'a\x00'`],
    ['timestamp(1)', 'timestamp(2)'],
    ["duration('59s')", "duration('1m')"],
  ])('%s comes before %s', (less, more) => {
    expect([compared(less, more), compared(more, less), compared(less, less)]).toEqual(['< <=', '> >=', '<= >=']);
  });
});
