// Tests the macros of CEL.
import { describe } from 'vitest';
import { valueOf } from '../../testing/fixtures/cel-answers.ts';
import { testLines } from '../../testing/fixtures/line-table.ts';

describe('quantifiers', () => {
  const table = `
    [0, 1, 2].map(n, [1, 2].all(x, x > n)) => [true, false, false]
    [0, 1, 2].map(n, [1, 2].exists(x, x > n)) => [true, true, false]
    [0, 1, 2].map(n, [1, 2].exists_one(x, x > n)) => [false, true, false]
    [[].all(x, false), [].exists(x, true), [].exists_one(x, true)] => [true, false, false]
    [5, 6].all(i, v, v == i + 5) => true
    [5, 6].exists(i, v, i == v) => false
    [5, 6].existsOne(i, v, i == 1) => true
    pod.labels.exists_one(k, v, k == 'app' && v == 'a') => true
    pod.labels.exists(k, k == 'app') => true
    [0, 1].all(x, 1 / x == 0) => false
    [0, 1].all(x, 1 / x == 1) => error: division by zero
    [0, 1].exists_one(x, 1 / x == 1) => error: division by zero
    one.all(x, true) => error: got 'types.Int', expected iterable type
    nil.all(x, true) => error: got 'types.Null', expected iterable type
    dyn(timestamp(0)).all(x, true) => error: got 'types.Timestamp', expected iterable type
    pod.nosuch.all(x, true) => error: no such key: nosuch`;
  testLines(table, valueOf);
});

describe('transformations', () => {
  const table = `
    [1, 2].map(x, x * 2) => [2, 4]
    [1, 2, 3].map(x, x != 2, x * 2) => [2, 6]
    [1, 2, 3].filter(x, x != 2) => [1, 3]
    pod.labels.map(k, k) => ["app"]
    [0, 1].map(x, 1 / x) => error: division by zero
    [5, 6].transformList(i, v, i + v) => [5, 7]
    [5, 6].transformMap(i, v, v + 1) => {0: 6, 1: 7}
    {'a': 1, 'b': 2}.transformMap(k, v, v > 1, k) => {"b": "b"}
    {'a': 1, 'b': 2}.transformMapEntry(k, v, v > 1, {v: k, 0: k}) => {2: "b", 0: "b"}
    [5, 6].transformMapEntry(i, v, {'k': v}) => error: insert failed: key k already exists
    [5].transformMap(i, v, nil) => {0: null}
    [1, 2].map(x, [10].map(x, x + 1)[0] + x) => [12, 13]
    [5].map(one, one + .one)[0] + one => 7
    optional.of(2).optMap(x, x + 1) => some(3)
    pod.?nosuch.optMap(x, 1 / 0) => none
    optional.of(2).optFlatMap(x, [7][?x]) => none
    optional.of(0).optFlatMap(one, [7][?one]).value() + one => 8`;
  testLines(table, valueOf);
});

describe('presence', () => {
  const table = `
    [has(pod.name), has(pod.node), has(pod.nosuch), has(pod.gone)] => [true, true, false, false]
    [has(pod.?labels.app), has(pod.?labels.tier), has(pod.?nosuch.app)] => [true, false, false]
    has(pod.nosuch.app) => error: no such key: nosuch`;
  testLines(table, valueOf);
});

describe('invalid arguments', () => {
  const table = `
    has(pod['a']) => 8: invalid argument to has() macro
    has(pod.a, 1) => 4: undeclared reference to 'has' (in container '')
    [1].all(1, true) => 9: argument must be a simple name
    [1].all(1, v, true) => 9: argument must be a simple name
    [1].all(i, 1, true) => 12: argument must be a simple name
    [1].all(i, i, true) => 12: duplicate variable name: i
    [1].filter(1, true) => 12: argument is not an identifier
    [1].transformMap(1, v, v) => 18: argument must be a simple name
    pod.?a.optMap(1, 1) => 15: optMap() variable name must be a simple identifier
    [1].all(true) => 8: undeclared reference to 'all' (in container '')`;
  testLines(table, valueOf);
});
