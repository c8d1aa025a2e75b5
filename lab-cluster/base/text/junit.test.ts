// Tests the elements, counts and escapes of JUnit XML.
import { expect, test } from 'vitest';
import { junitXml } from './junit.ts';

test('counts the results, escapes all texts, and keeps the tabs of the output', () => {
  const cases = [
    { className: 'a&b', name: '"one"', properties: { points: 2 }, result: undefined },
    { className: 'a', name: 'two', result: { type: 'error', message: '<', details: '\x1b]]>' } },
    { className: 'a', name: 'three', result: { type: 'skipped', message: 'later' } },
  ] as const;
  expect(
    junitXml('<all', [{ name: '<a', cases, output: 'a\t<' }], ['failure', 'error', 'skipped']),
  ).toBe(`<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="&#60;all" tests="3" failures="0" errors="1" skipped="1">
  <testsuite name="&#60;a" tests="3" failures="0" errors="1" skipped="1">
    <testcase classname="a&#38;b" name="&#34;one&#34;">
      <properties><property name="points" value="2"/></properties>
    </testcase>
    <testcase classname="a" name="two">
      <error message="&#60;">\ufffd]]&#62;</error>
    </testcase>
    <testcase classname="a" name="three">
      <skipped message="later"/>
    </testcase>
    <system-out>a\t&#60;</system-out>
  </testsuite>
</testsuites>
`);
});
