// Checks that etcdctl reads flags and durations as other Go programs do.
import { expect, test } from 'vitest';
import { CommandError } from '../../../base/text/commands/command-error.ts';
import { CommandLine } from './command-line.ts';

const read = (line: string): CommandLine =>
  new CommandLine(line.split(' '), ['interactive,i', 'write-out,w=', 'timeout=']);

test('letters may share a dash, and the words after -- are kept apart', () => {
  const line = read('key -iw json -- echo -i');
  expect([line.has('interactive'), line.text('write-out'), line.operands, line.rest]).toEqual([
    true,
    'json',
    ['key'],
    ['echo', '-i'],
  ]);
});

test.each([
  ['0', 0],
  ['500us', 0.5],
  ['1m.5s', 60_500],
  ['-1s', 0],
])('the timeout %s lasts %d ms', (text, ms) => {
  expect(read(`--timeout=${text}`).durationMs('timeout', 5000)).toBe(ms);
});

test.each([
  ['-w', "flag needs an argument: 'w' in -w"],
  ['-ix', "unknown shorthand flag: 'x' in -x"],
  ['--timeout 5', 'invalid argument "5" for "--timeout" flag: time: missing unit in duration "5"'],
])('%s is rejected with: %s', (line, message) => {
  expect(() => read(line).durationMs('timeout', 0)).toThrow(new CommandError(message));
});
