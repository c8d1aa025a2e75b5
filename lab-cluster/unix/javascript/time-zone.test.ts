// Tests that programs in JavaScript see UTC and English, whatever the computer has.
import { afterAll, expect, test, vi } from 'vitest';
import { toBytes, toText } from '../bytes.ts';
import { servers } from '../servers/registry.ts';
import { runCommand } from '../testing.ts';

afterAll(() => void vi.unstubAllEnvs());

function printedBy(code: string): string {
  return toText(runCommand(['node', '-e', toBytes(code)], { tools: servers }).stdout);
}

const DATES = [
  ...[
    '2026',
    '2026-03',
    '2026-03-08',
    '2026-3-8',
    '2026/03/08',
    '3/8/2026 2:30 PM',
    'March 8, 2026',
    'UTC 8 Mar 2026',
    'no date',
    '',
  ],
  ...['', 'Z', '+02:00', '-0330', '.5', '.5+01:00'].flatMap((end) => [
    `2026-03-08T02:30:00${end}`,
    `2026-03-08 02:30:00${end}`,
  ]),
  ...['', ' GMT', ' GMT+0200 (CEST)', ' EST', ' (EST)', ' +0100'].map((end) => `Sun Mar 08 2026 02:30:00${end}`),
];

test.each(['Asia/Tokyo', 'America/New_York'])('in %s, dates are read as Node reads them in UTC', (zone) => {
  vi.stubEnv('TZ', 'UTC');
  const expected = DATES.map((text) => `${Date.parse(text)} ${Date.parse(text)}\n`).join('');
  vi.stubEnv('TZ', zone);
  expect(new Date(0).getTimezoneOffset()).not.toBe(0);
  expect(
    printedBy(`for (const text of ${JSON.stringify(DATES)}) console.log(new Date(text).getTime(), Date.parse(text))`),
  ).toBe(expected);
});

test('the case of letters does not follow a locale', () => {
  expect(printedBy("console.log('I'.toLocaleLowerCase('tr'), 'i'.toLocaleUpperCase('tr'))")).toBe('i I\n');
});
