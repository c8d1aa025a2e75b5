// Tests which ends of a session count as the user's leaving.
import { expect, test } from 'vitest';
import { hasUserLeft } from './session-result.ts';

test.each([
  ['sh', true, 130, true],
  ['/bin/bash -l', true, 127, true],
  ['sudo -i', true, 1, true],
  ['tail -f /log', false, 130, true],
  ['sh', true, 129, true],
  ['git', false, 129, false],
  ['sh', true, 137, false],
  ['sh', false, 1, false],
  ['sh -c false', true, 1, false],
  ['redis-cli', true, 1, false],
])('%s (with a terminal: %s) ends with %i, and the user has just left: %s', (command, tty, exitCode, expected) =>
  expect(hasUserLeft(exitCode, { command, tty })).toBe(expected),
);
