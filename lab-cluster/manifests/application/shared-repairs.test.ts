// Tests the repairs that `check` and `test` share.
import { expect, test } from 'vitest';
import { allowOneEviction, waitForStart } from './shared-repairs.ts';

test('a repaired budget has only maxUnavailable', () => {
  const set = { op: 'set', path: ['spec', 'maxUnavailable'], value: 1 };
  expect(allowOneEviction('maxUnavailable').edits).toEqual([set]);
  expect(allowOneEviction('minAvailable').edits).toEqual([{ op: 'remove', path: ['spec', 'minAvailable'] }, set]);
});

test.each([
  ['livenessProbe', undefined, ['startupProbe'], { tcpSocket: { port: 80 }, periodSeconds: 10, failureThreshold: 30 }],
  ['startupProbe', 20, ['startupProbe', 'failureThreshold'], 75],
  ['startupProbe', 201, ['startupProbe', 'failureThreshold'], 101],
])('a repaired %s waits for a start of %s s', (field, seconds, path, value) => {
  const probe = { tcpSocket: { port: 80 }, periodSeconds: 4, initialDelaySeconds: 1 };
  expect(waitForStart(probe, [0, field], seconds).edits).toEqual([{ op: 'set', path: [0, ...path], value }]);
});
