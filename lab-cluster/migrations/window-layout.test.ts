// Tests the migration of a saved grid of editors.
import { expect, test } from 'vitest';
import { migrateMaximisedGrid } from './window-layout.ts';

test.each([
  [{}, 1],
  [{ column: 2 }, 2],
])('a grid with %j has maximised column %d', (fields, column) => {
  const groups = [{ size: 400 }, { size: 800 }];
  expect(migrateMaximisedGrid({ groups, ...fields })).toEqual({ groups, column });
});
