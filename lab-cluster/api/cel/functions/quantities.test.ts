// Tests the functions on quantities and semantic versions.
import { describe, expect, test } from 'vitest';
import { valueOf } from '../../../testing/fixtures/cel-answers.ts';
import { testLines } from '../../../testing/fixtures/line-table.ts';

describe('quantities', () => {
  const table = `
    ['1', '1.5Gi', '2e3', '', '1 Gi', '1K'].map(s, isQuantity(s)) => [true, true, true, false, false, false]
    quantity('x') => error: quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'
    ['-1m', '0', '1n'].map(s, sign(quantity(s))) => [-1, 0, 1]
    ['999m', '1', '1001m'].map(s, quantity(s).isGreaterThan(quantity('1'))) => [false, false, true]
    ['999m', '1', '1001m'].map(s, quantity(s).isLessThan(quantity('1'))) => [true, false, false]
    ['999m', '1', '1001m'].map(s, quantity(s).compareTo(quantity('1'))) => [-1, 0, 1]
    ['1Ki', '1k'].map(s, quantity(s) == quantity('1024')) => [true, false]
    quantity('1500m').asApproximateFloat() => 1.5
    ['0', '-3', '2k', '1.5k', '2Ki', '2e3', '1.25e2', '1E', '99Ti'].map(s, quantity(s).asInteger()) => [0, -3, 2000, 1500, 2048, 2000, 125, 1000000000000000000, 108851651149824]
    ['1000m', '1.0', '1.5Ki', '1.25e1', '10E', '-10E', '100Ti'].map(s, quantity(s).isInteger()) => [false, false, false, false, false, false, false]
    ['999999999999999999', '1000000000000000000'].map(s, quantity(s).isInteger()) => [true, false]
    quantity('1.5').asInteger() => error: cannot convert value to integer
    quantity('1k').add(quantity('5')).asInteger() => 1005
    quantity('1k').sub(quantity('5')).asInteger() => 995
    quantity('1k').add(-5).sub(10).asInteger() => 985
    quantity('500m').add(quantity('500m')).isInteger() => false
    quantity('1').add(quantity('1000m')).isInteger() => false
    quantity('1').add(quantity('0m')).isInteger() => true
    one.isInteger() => error: no such overload: isInteger(int)
    dyn(semver('1.0.0')).isInteger() => error: no such overload: isInteger(kubernetes.Semver)`;
  testLines(table, valueOf);
});

describe('semantic versions', () => {
  const table = `
    [semver('10.20.30-rc.1+b.2')].map(v, [v.major(), v.minor(), v.patch()]) => [[10, 20, 30]]
    ['0.0.0', '1.0.0-0', '1.0.0-0a.b-c', '1.0.0+001', 'v1.0.0', '1.0'].map(s, isSemver(s)) => [true, true, true, true, false, false]
    ['v1', '1.2', '01.02.03', 'v1.0.00-rc', '1.2-rc', 'x'].map(s, isSemver(s, true)) => [true, true, true, true, false, false]
    isSemver('v1.0.0', false) => false
    semver('v01.020', true) == semver('1.20.0') => true
    semver('0', true) == semver('0.0.0') => true
    semver('1.0.0+a') == semver('1.0.0+b') => true
    semver('') => error: Version string empty
    semver('1.0') => error: No Major.Minor.Patch elements found
    semver('v1.0.0') => error: Invalid character(s) found in major number "v1"
    semver('1.0.0.0') => error: Invalid character(s) found in patch number "0.0"
    semver('1.01.0') => error: Minor number must not contain leading zeroes "01"
    semver('1..0') => error: strconv.ParseUint: parsing "": invalid syntax
    semver('1.0.0-a..b') => error: Prerelease is empty
    semver('1.0.0-a_b') => error: Invalid character(s) found in prerelease "a_b"
    semver('1.0.0-01') => error: Numeric PreRelease version must not contain leading zeroes "01"
    semver('1.0.0+') => error: Build meta data is empty
    semver('1.0.0+a_b') => error: Invalid character(s) found in build meta data "a_b"
    semver('1.2+b', true) => error: short version cannot contain PreRelease/Build meta data`;
  testLines(table, valueOf);
});

test('orders versions by their numbers, and prereleases part by part before their release', () => {
  const ascending = [
    '1.9.9',
    '1.9.10',
    '1.10.0',
    '2.0.0-2',
    '2.0.0-10',
    '2.0.0-a',
    '2.0.0-a.1',
    '2.0.0-a.b',
    '2.0.0-b',
    '2.0.0',
  ];
  for (const [at, left] of ascending.entries()) {
    for (const [other, right] of ascending.entries()) {
      const asked = ['compareTo', 'isLessThan', 'isGreaterThan'].map(
        (name) => `semver('${left}').${name}(semver('${right}'))`,
      );
      const answers = [...asked, `semver('${left}') == semver('${right}')`].map((expression) => valueOf(expression));
      expect(answers, `${left} ${right}`).toEqual(
        [Math.sign(at - other), at < other, at > other, at === other].map(String),
      );
    }
  }
});
