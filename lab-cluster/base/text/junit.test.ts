// Tests the elements, counts and escapes of JUnit XML.
import { expect, test } from 'vitest';
import { junitXml } from './junit.ts';

test('counts the results, escapes all texts, and keeps the tabs of the output', () => {
  const cases = [
    { className: 'a&b', name: '"one"', seconds: 2, properties: { points: 2 }, result: undefined },
    {
      className: 'a',
      name: 'two',
      seconds: 3,
      file: 'a&b',
      line: 7,
      result: { type: 'error', message: '<', details: '\x1b]]>' },
    },
    { className: 'a', name: 'three', result: { type: 'skipped', message: 'later' } },
  ] as const;
  expect(
    junitXml('<all', [{ name: '<a', cases, output: 'a\t<' }], ['failure', 'error', 'skipped']),
  ).toBe(`<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="&#60;all" tests="3" failures="0" errors="1" skipped="1" time="5">
  <testsuite name="&#60;a" tests="3" failures="0" errors="1" skipped="1" time="5">
    <testcase classname="a&#38;b" name="&#34;one&#34;" time="2">
      <properties><property name="points" value="2"/></properties>
    </testcase>
    <testcase classname="a" name="two" time="3" file="a&#38;b" line="7">
      <error message="&#60;">\ufffd]]&#62;</error>
    </testcase>
    <testcase classname="a" name="three" time="0">
      <skipped message="later"/>
    </testcase>
    <system-out>a\t&#60;</system-out>
  </testsuite>
</testsuites>
`);
});
