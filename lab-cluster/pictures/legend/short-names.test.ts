// Tests which part of a name "…" replaces.
import { expect, test } from 'vitest';
import { fittedName, isShortFor, type NamePlace, withShortNames } from './short-names.ts';

test('a text shows where the hash of a pod is left out, and keeps other names', () => {
  const text = 'web-7d9f8c6b5-x2kqp calls redis-0, agent-q5x7d and ReplicaSet web-7d9f8c6b5';
  expect(withShortNames(text)).toBe('web-…-x2kqp calls redis-0, agent-q5x7d and ReplicaSet web-7d9f8c6b5');
});

test('a typed name is recognised with and without its "…"', () => {
  const typed = ['web-…-x2kqp', 'web-...-x2kqp', 'web-x2kqp', 'web-7d9f8c6b5-x2kqp', 'web-…-bl2lb'];
  expect(typed.map((name) => isShortFor(name, 'web-7d9f8c6b5-x2kqp'))).toEqual([true, true, true, false, false]);
});

test.each<[string, NamePlace, number, string]>([
  ['web-65c4cf84c4-5g6g7', 'alone', 20, 'web-65c4cf84c4-5g6g7'],
  ['web-65c4cf84c4-5g6g7', 'alone', 19, 'web-…-5g6g7'],
  ['web-65c4cf84c4-5g6g7', 'in-workload', 10, '…-5g6g7'],
  ['web-65c4cf84c4-5g6g7', 'alone', 8, 'web-65c…'],
  ['checkout-65c4cf84c4-5g6g7', 'alone', 12, 'check…-5g6g7'],
  ['node-agent-q5x7d', 'alone', 11, 'node…-q5x7d'],
  ['postgresql-0', 'in-workload', 8, '…-0'],
  ['pvc-8eb2a1f0-77aa', 'alone', 9, 'pvc-8eb2…'],
])('%s (%s) in the room of %d letters is %s', (text, place, letters, expected) => {
  expect(fittedName((shown) => shown.length, { text }, letters, place)).toEqual([{ text: expected }]);
});
