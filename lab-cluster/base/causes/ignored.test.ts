// Tests which causes an entry of `--ignore` switches off.
import { expect, test } from 'vitest';
import { coversName, ignorableNames, isIgnorable, isIgnored } from './ignored.ts';

test.each([
  ['no-prestop', 'no-prestop', true],
  ['no-prestop', 'short-prestop', false],
  ['strict-budget', 'budget-allows-no-eviction', true],
  ['budget-allows-no-eviction', 'strict-budget', true],
  ['budget-allows-no-eviction', 'overlapping-budgets', true],
  ['budget-allows-no-eviction', 'full-quota', false],
  ['strict-budget', 'overlapping-budgets', false],
  ['overlapping-budgets', 'budget-allows-no-eviction', false],
  ['impatient-probe:system:web', 'probe-gives-up-early', true],
  ['impatient-probe:web', 'probe-gives-up-early', false],
  ['no-prestop:', 'no-prestop', false],
])('--ignore %s for %s in the object system:web: %s', (entry, name, expected) => {
  expect(isIgnored(name, 'system:web', ['broken', entry])).toBe(expected);
});

test('a name covers only itself, its other name, and one narrower cause', () => {
  const pairs = ignorableNames.flatMap((written) =>
    ignorableNames
      .filter((name) => name !== written && coversName(written, name))
      .map((name) => `${written} covers ${name}`),
  );
  expect(pairs.toSorted()).toEqual([
    'budget-allows-no-eviction covers overlapping-budgets',
    'budget-allows-no-eviction covers strict-budget',
    'data-not-kept covers data-outside-volume',
    'deadline-too-short covers short-grace-period',
    'full-quota covers quota-has-no-room',
    'impatient-probe covers probe-gives-up-early',
    'no-room-for-update covers full-quota',
    'port-not-declared covers undeclared-port',
    'probe-gives-up-early covers impatient-probe',
    'quota-has-no-room covers full-quota',
    'strict-budget covers budget-allows-no-eviction',
    'undeclared-port covers port-not-declared',
  ]);
});

test.each([
  ['a warning', 'missing-key', true],
  ['the reason of an effect', 'immutable-field', true],
  ['a retired reason', 'claim-resized', false],
  ['a remark', 'dead-machine', false],
  ['a name that only "why" prints', 'port-closed', false],
  ['a property of every object', 'constructor', false],
])('whether users can ignore %s, such as %s: %s', (_, name, expected) => {
  expect(isIgnorable(name)).toBe(expected);
});
