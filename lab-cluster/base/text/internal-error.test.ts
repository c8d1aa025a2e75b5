// Tests which errors count as bugs of kubelab.
import { expect, test } from 'vitest';
import { BUG_MARK, bugIn, bugInCrash, clusterStopped, expectedMessage, textToSend } from './internal-error.ts';

test.each([
  new TypeError("Cannot read properties of undefined (reading 'name')"),
  new TypeError("undefined is not an object (evaluating 'pod.spec')"),
  new ReferenceError('pod is not defined'),
  new Error(`${BUG_MARK}two replies`),
])('%s is a bug, and keeps its stack between threads', (error) => {
  expect(() => expectedMessage(error)).toThrow(error);
  expect(bugIn(error)).toContain('\n    at ');
  expect(bugIn(clusterStopped(textToSend(error)))).toBe(bugIn(error));
});

test.each([
  new Error('the variable x is not defined'),
  new Error(`there is no pod "${BUG_MARK}"`),
  new TypeError('Invalid URL'),
  new TypeError('Failed to fetch'),
  new ReferenceError('Unresolved alias (the anchor must be set before the alias): a'),
  new SyntaxError('Unexpected end of JSON input'),
])('%s is not a bug', (error) => {
  expect([expectedMessage(error), textToSend(error)]).toEqual([error.message, error.message]);
});

test('a crash is a bug unless the computer has caused it', () => {
  expect(bugInCrash(new RangeError('Invalid array length'))).toContain('Invalid array length');
  for (const text of [
    'ENOSPC: no space left on device',
    'JS heap out of memory',
    'NetworkError: Load failed',
    'helm.gz answers with status 404. Reload the page.',
    'Helm cannot be loaded. Install kubelab again.',
  ])
    expect(bugInCrash(new Error(text))).toBeUndefined();
});
