// Tests which folders in the extension's storage count as projects that must move.
import { expect, test } from 'vitest';
import { keyAfterMove, movedMarker, setAsidePath, storedProjectKeys } from './stored-projects.ts';

test('a stored project must move, unless its folder holds only the leftovers of a move', () => {
  const names = ['40e370b1', 'a1', movedMarker('a1'), setAsidePath('b2', 'f81d4fae')];
  expect(storedProjectKeys(names)).toEqual(['40e370b1']);
});

test('only the first copy of a project gets its key', () => {
  expect([keyAfterMove('a1', { isInUse: false }), keyAfterMove('a1', { isInUse: true })]).toEqual(['a1', 'unused']);
});
