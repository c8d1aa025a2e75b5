// Tests the search for few edits, and the edits between two manifests.
import { expect, test } from 'vitest';
import { fieldEdits, withEdits } from './field-edits.ts';
import { fewestEdits } from './search.ts';

const EDITS = [0, 1, 2, 3, 4, 5, 6, 7, 8];

test.each([[[0]], [[7]], [[1, 2]], [[0, 4, 8]]])('finds exactly the needed edits %j', (needed) => {
  expect(
    fewestEdits(
      EDITS,
      (edits) => needed.every((edit) => edits.includes(edit)),
      () => true,
    ),
  ).toEqual(needed);
});

test.each([
  [3, undefined],
  [4, EDITS],
])('after %i tests, returns only what has passed', (limit, expected) => {
  let tests = 0;
  expect([
    fewestEdits(
      EDITS,
      (edits) => ++tests > 0 && edits.includes(7),
      () => tests < limit,
    ),
    tests,
  ]).toEqual([expected, limit]);
});

test('pairs similar items of a list, and applies each edit alone', () => {
  const own = { env: [{ name: 'X' }, { name: 'B', value: '1' }], verbs: ['get'] };
  const right = { env: [{ name: 'B', value: '2' }], verbs: ['get', 'list'] };
  const edits = fieldEdits(own, right);
  expect(withEdits(own, edits)).toEqual(right);
  expect(edits.map((edit) => withEdits(own, [edit]))).toEqual([
    { ...own, env: [{ name: 'B', value: '1' }] },
    { ...own, env: [{ name: 'X' }, { name: 'B', value: '2' }] },
    { ...own, verbs: right.verbs },
  ]);
});
