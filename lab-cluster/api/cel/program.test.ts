// Tests how an expression reads elements, passes errors on, and counts its cost.
import { describe, expect, test } from 'vitest';
import { costOf, runCel, valueOf } from '../../testing/fixtures/cel-answers.ts';
import { testLines } from '../../testing/fixtures/line-table.ts';
import { CelError } from './values.ts';

describe('elements', () => {
  const table = `
    [pod.name, pod.share, pod.ready, pod.node, pod.ports[1], pod['labels']['app']] => ["web", 0.5, true, null, 443, "a"]
    [pod.ports[dyn(1u)], pod.ports[dyn(1.0)]] => [443, 443]
    pod.ports[2] => error: index out of bounds: 2
    pod.ports[-1] => error: index out of bounds: -1
    pod.ports[dyn(2u)] => error: index out of bounds: 2
    pod.ports[dyn('0')] => error: unsupported index type 'string' in list
    pod['nosuch'] => error: no such key: nosuch
    pod.constructor => error: no such key: constructor
    {true: 1}[false] => error: no such key: false
    {1u: 'a'}[1u] => "a"
    one.a => error: no such key: a
    pod.nosuch[0] => error: no such key: nosuch
    pod[pod.other] => error: no such key: other
    unset => error: no such attribute(s): unset
    [pod.?name, pod.?nosuch, pod.?nosuch.a, pod.?labels.app, pod.?labels.tier] => [some("web"), none, none, some("a"), none]
    [pod.ports[?0], pod.ports[?2], pod.?ports[1], pod.?nosuch[1]] => [some(80), none, some(443), none]
    [?pod.?name, ?pod.?nosuch] => ["web"]
    {?'a': pod.?name, ?'b': pod.?nosuch} => {"a": "web"}
    [?one] => error: cannot initialize optional list element from non-optional value 1
    {?'a': one} => error: cannot initialize optional entry 'a' from non-optional value 1
    {pod: 1} => error: unsupported key type: map
    [1, 1 / 0] => error: division by zero
    {1 / 0: 1} => error: division by zero
    {1: 1 % 0} => error: modulus by zero`;
  testLines(table, valueOf);
});

describe('errors in logic', () => {
  const table = `
    [true && true, true && false, false && true, true || false, false || true, false || false] => [true, false, false, true, true, false]
    pod.a && false => false
    pod.a && true => error: no such key: a
    true && pod.b => error: no such key: b
    pod.a || true => true
    pod.a || pod.b => error: no such key: a
    one && false => false
    one && true => error: no such overload
    false || one => error: no such overload
    true ? 1 : 1 / 0 => 1
    false ? 1 / 0 : 2 => 2
    pod.a ? 1 : 2 => error: no such key: a`;
  testLines(table, valueOf);
});

describe('the cost of the language', () => {
  const table = `
    one => 1
    int => 0
    pod.labels.app => 3
    pod['labels']['app'] => 3
    pod.ports[one] => 3
    pod.ports[0 + 1] => 4
    dyn(pod).name => 4
    dyn(pod)['name'] => 4
    has(pod.name) => 1
    has(dyn(pod).name) => 3
    pod.?name => 2
    pod.?nosuch => 1
    pod[?'nosuch'] => 1
    [[1], [2]] => 0
    {1: [2]} => 0
    [one] => 11
    {1: one} => 31
    false && pod.ready => 0
    pod.ready && pod.ready => 4
    true ? one : 0 => 0
    false ? 0 : pod.name => 1
    true ? one + 1 : one => 2
    int('1') => 0
    string(one) => 2
    one in [1, 2, 3] => 1
    one in [one, one] => 15
    1 in pod.ports => 4
    'a' in pod => 2
    [1, 2, 3].all(x, x > 5) => 8
    [1, 2, 3].exists(x, x == 1) => 10
    [1, 2].filter(x, false) => 1`;
  testLines(table, costOf);
});

describe('the cost of functions, for a text of 25 characters', () => {
  const table = `
    text + text => 7
    text == text => 5
    text == 'a' => 2
    text != text => 5
    string(text) < string(text) => 7
    bytes(text) => 4
    string(bytes(text)) => 7
    text.contains('abcdefghijk') => 7
    text.matches('abcde') => 7
    'abcdefghij'.matches('abcd') => 2
    text.find('abcde') => 7
    text.findAll('abcde', 1) => 7
    text.lowerAscii() => 4
    text.substring(1) => 4
    text.trim() => 4
    text.replace('a', 'b') => 6
    text.split('a') => 6
    text.indexOf('a') => 3
    [text, text].join() => 22
    [1, 2, 3].sum() => 3
    [text, text].isSorted() => 16
    [{text: [1, 2]}].indexOf({}) => 45
    [b'abcdefghijklmnopqrst'].max() => 2
    sets.contains([1, 2, 3], [1, 2]) => 7
    sets.intersects([1, 2, 3], [1, 2]) => 7
    sets.equivalent([1, 2, 3], [1, 2]) => 13
    optional.of(text) == optional.of(text) => 7
    isQuantity(text) => 4
    isSemver(text) => 4
    isIP(text) => 4
    ip.isCanonical('2001:db8::1') => 3
    cidr('fd00::/128').containsIP(ip('::1')) => 6
    cidr('10.0.0.0/8').containsIP('10.100.100.1') => 4
    cidr('fd00::/128').containsCIDR('::/0') => 9
    format.dns1123Label().validate(text) => 26`;
  testLines(table, costOf);
});

describe('the cost limit', () => {
  const STOPPED = new CelError('operation cancelled: actual cost limit exceeded', true);

  test('allows an expression that costs exactly the limit', () => {
    expect(runCel('one + one', 3)).toEqual({ value: 2n, cost: 3 });
    expect(runCel('one + one', 2)).toEqual({ value: STOPPED, cost: 3 });
  });

  test.each(['one + one == 2 || pod.ready', 'false || one + one == 2', '[1, 2, 3].all(x, one == 1)'])(
    'stops %s at the step that exceeds it',
    (expression) => expect(runCel(expression, 1)).toEqual({ value: STOPPED, cost: 2 }),
  );
});
