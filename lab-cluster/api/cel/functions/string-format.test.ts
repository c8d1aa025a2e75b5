// Tests `format` of strings: what it prints, and which errors the compiler and the run find.
import { describe } from 'vitest';
import { valueOf } from '../../../testing/fixtures/cel-answers.ts';
import { testLines } from '../../../testing/fixtures/line-table.ts';

describe('clauses', () => {
  const table = String.raw`
    'a %% b'.format([]) => "a % b"
    '%s %s %s %s %s %s'.format(['a', -1, 2u, 2.5, true, null]) => "a -1 2 2.5 true null"
    '%s %s %s %s'.format([b'ab', type(1), duration('90s'), timestamp(0)]) => "ab int 90s 1970-01-01T00:00:00Z"
    '%s'.format([['a', 1, 2u, 2.5, null, true, int]]) => "[\"a\", 1, 2, 2.500000, null, true, int]"
    '%s'.format([[b'a', duration('1s'), timestamp(0)]]) => "[b\"a\", duration(\"1s\"), timestamp(\"1970-01-01T00:00:00Z\")]"
    '%s'.format([[[], {}, 1.0 / 0.0]]) => "[[], {}, \"+Inf\"]"
    '%s'.format([{'b': [1], 'a': 'x', 1: true}]) => "{\"a\":\"x\", \"b\":[1], 1:true}"
    '%d %d'.format([-12, 12u]) => "-12 12"
    '%b %b %b %b'.format([5, 6u, true, false]) => "101 110 1 0"
    '%o %o'.format([8, 63u]) => "10 77"
    '%x %X %x %x %X'.format([255, 171u, 'é\n', b'\x01\xff', 'z']) => "ff AB c3a90a 01ff 7A"
    '%f|%.0f|%.10f|'.format([1.5, 1234567.2, -0.25]) => "1.500000|1,234,567|-0.2500000000|"
    '%.1f %.1f'.format([999.0, 1000.0]) => "999.0 1,000.0"
    '%f %f %f'.format(['NaN', 'Infinity', '-Infinity']) => "NaN ∞ -∞"
    '%e'.format([0.00125]) => "1.250000×10⁻⁰³"
    '%.6e'.format([2.5e19]) => "2.500000×10¹⁹"`;
  testLines(table, valueOf);
});

describe('errors that the compiler finds', () => {
  const table = `
    '%d'.format([1.5]) => 14: error during formatting: decimal clause can only be used on integers, was given double
    '%f'.format([1]) => 14: error during formatting: fixed-point clause can only be used on doubles, was given int
    '%e'.format([1]) => 14: error during formatting: scientific clause can only be used on doubles, was given int
    '%b'.format(['a']) => 14: error during formatting: only integers and bools can be formatted as binary, was given string
    '%o'.format([true]) => 14: error during formatting: octal clause can only be used on integers, was given bool
    '%X'.format([1.5]) => 14: error during formatting: only integers, byte buffers, and strings can be formatted as hex, was given double
    '%d %d'.format([1]) => 15: index 1 out of range
    '%d'.format([1, 2]) => 12: too many arguments supplied to string.format (expected 1, got 2)
    '%a'.format([1]) => 12: could not parse formatting clause: unrecognized formatting clause "a"
    '%.2'.format([1.0]) => 13: could not parse formatting clause: error while parsing precision: could not find end of precision specifier
    'a%'.format([]) => 12: unexpected end of string`;
  testLines(table, valueOf);
});

describe('errors that only the run finds', () => {
  const table = `
    '%d'.format([text]) => error: error during formatting: decimal clause can only be used on integers, was given string
    '%f'.format(['a']) => error: error during formatting: fixed-point clause can only be used on doubles, was given string
    '%b'.format([nil]) => error: error during formatting: only integers and bools can be formatted as binary, was given null_type
    '%o'.format([pod]) => error: error during formatting: octal clause can only be used on integers, was given map
    '%x'.format([pod.ports]) => error: error during formatting: only integers, byte buffers, and strings can be formatted as hex, was given list
    '%s'.format([dyn(ip('::1'))]) => error: error during formatting: string clause can only be used on strings, bools, bytes, ints, doubles, maps, lists, types, durations, and timestamps, was given net.IP
    '%s'.format([[ip('::1')]]) => error: error during formatting: no formatting function for net.IP
    '%s'.format([{'a': ip('::1')}]) => error: error during formatting: no formatting function for net.IP
    ('%d' + ' %d').format([1]) => error: index 1 out of range
    ('%d' + '').format([1, 2]) => "1"
    '%d %d'.format(pod.ports) => "80 443"`;
  testLines(table, valueOf);
});
