// Tests where a snapshot gets its faults from.
import { expect, test } from 'vitest';
import { withRepeatedFaults } from './unsaved-faults.ts';

const repetition = { faults: ['kill'] };
const snapshot = (faults?: readonly string[]) => ({ dateMs: 1, faults });

test('a snapshot that was saved without faults gets those of the repetition', () => {
  expect(withRepeatedFaults(snapshot(), repetition)).toEqual({ dateMs: 1, faults: ['kill'] });
});

test('a snapshot that says that no fault was active keeps its empty list', () => {
  expect(withRepeatedFaults(snapshot([]), repetition).faults).toEqual([]);
});

test('without a repetition, the faults stay unknown', () => {
  expect(withRepeatedFaults(snapshot(), undefined).faults).toBeUndefined();
});
