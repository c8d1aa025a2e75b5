// Tests arithmetic on lists of resources.
import { expect, test } from 'vitest';
import { addLists, equalLists, maskList, subtractLists } from './resource-sums.ts';

test('adds and subtracts by name, and counts an absent resource as zero', () => {
  expect(addLists({ cpu: '1', memory: '0', pods: '1' }, { cpu: '500m', memory: '1Gi', a: '2' })).toEqual({
    cpu: '1500m',
    memory: '1Gi',
    pods: '1',
    a: '2',
  });
  expect(subtractLists({ cpu: '1', pods: '1' }, { cpu: '250m', a: '2' })).toEqual({ cpu: '750m', pods: '1', a: '-2' });
});

test('keeps only the named resources', () => {
  expect(maskList({ cpu: '1', pods: '2' }, new Set(['pods', 'memory']))).toEqual({ pods: '2' });
});

test('compares amounts, not their spelling', () => {
  const others = [{ cpu: '1000m' }, { cpu: '2' }, { pods: '1' }, { cpu: '1', pods: '1' }, undefined];
  expect(others.map((other) => equalLists({ cpu: '1' }, other))).toEqual([true, false, false, false, false]);
  expect(equalLists(undefined, {})).toBe(true);
});
