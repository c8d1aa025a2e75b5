// Tests the JSON patches of webhooks: their results, and why an operation does not apply.
import { expect, test } from 'vitest';
import { explainedPatch, MAX_COPIED_BYTES } from './explained-patch.ts';

type Operation = Record<string, unknown>;
const patched = (...operations: (Operation | null)[]) => explainedPatch({ list: [1, 2], map: { a: 'x' } }, operations);
const badIndex = (index: number): string => `Unable to access invalid index: ${index}: invalid index referenced`;

test.each<[Operation, object]>([
  [{ op: 'add', path: '/list/-', value: 3 }, { list: [1, 2, 3] }],
  [{ op: 'add', path: '/list/0', value: 3 }, { list: [3, 1, 2] }],
  [{ op: 'add', path: '/list/2', value: 3 }, { list: [1, 2, 3] }],
  [{ op: 'add', path: '/list/-1', value: 3 }, { list: [1, 2, 3] }],
  [{ op: 'add', path: '/map/~1~01' }, { map: { a: 'x', '/~1': null } }],
  [{ op: 'remove', path: '/list/-1' }, { list: [1] }],
  [{ op: 'remove', path: '/map/a' }, { map: {} }],
  [{ op: 'replace', path: '/list/-2', value: 3 }, { list: [3, 2] }],
  [
    { op: 'replace', path: '', value: { list: [], map: {} } },
    { list: [], map: {} },
  ],
  [{ op: 'replace', path: '', value: 1 }, {}],
  [{ op: 'copy', from: '/map/b', path: '/map/c' }, { map: { a: 'x', c: null } }],
  [{ op: 'move', from: '/list/0', path: '/list/1' }, { list: [2, 1] }],
  [{ op: 'copy', from: '/map/a', path: '/list/1' }, { list: [1, 'x', 2] }],
  [{ op: 'test', path: '/list/1', value: 2 }, {}],
  [{ op: 'test', path: '/map/b', value: null }, {}],
])('%j gives %j', (operation, changed) => {
  expect(patched(operation)).toHaveProperty('value', { list: [1, 2], map: { a: 'x' }, ...changed });
});

test.each<[Operation | null, string]>([
  [null, 'Unexpected kind: unknown'],
  [{ op: 'merge' }, 'Unexpected kind: merge'],
  [{ op: 'add' }, 'add operation failed to decode path: missing value'],
  [{ op: 'test' }, 'test operation failed to decode path: operation missing path field: missing value'],
  [{ op: 'add', path: '/x/y' }, 'add operation does not apply: doc is missing path: "/x/y": missing value'],
  [{ op: 'add', path: '/list/3' }, `error in add for path: '/list/3': ${badIndex(3)}`],
  [
    { op: 'add', path: '/list/x' },
    `error in add for path: '/list/x': value was not a proper array index: 'x': strconv.Atoi: parsing "x": invalid syntax`,
  ],
  [{ op: 'remove', path: '/list/-3' }, `error in remove for path: '/list/-3': ${badIndex(-3)}`],
  [
    { op: 'remove', path: '/map/b' },
    "error in remove for path: '/map/b': Unable to remove nonexistent key: b: missing value",
  ],
  [{ op: 'replace', path: '/list/2' }, 'replace operation does not apply: doc is missing key: /list/2: missing value'],
  [{ op: 'replace', path: '/x/y' }, 'replace operation does not apply: doc is missing path: /x/y: missing value'],
  [{ op: 'test', path: '/x/y' }, 'test operation does not apply: is missing path: /x/y: missing value'],
  [{ op: 'test', path: '/list/2' }, `error in test for path: '/list/2': ${badIndex(2)}`],
  [{ op: 'test', path: '/map/a', value: 'y' }, 'testing value /map/a failed: test failed'],
  [{ op: 'test', path: '', value: {} }, 'testing value  failed: test failed'],
  [{ op: 'move' }, 'move operation failed to decode from: operation, missing from field: missing value'],
  [{ op: 'move', from: '/x/y' }, 'move operation does not apply: doc is missing from path: /x/y: missing value'],
  [{ op: 'move', from: '/list/2' }, `error in move for path: '2': ${badIndex(2)}`],
  [{ op: 'move', from: '/map' }, 'move operation failed to decode path: operation missing path field: missing value'],
  [{ op: 'move', from: '/map', path: '/list/3' }, `error in move for path: '/list/3': ${badIndex(3)}`],
  [{ op: 'copy', from: '/list/2' }, `error in copy for from: '/list/2': ${badIndex(2)}`],
  [
    { op: 'copy', from: '/map', path: '/x/y' },
    'copy operation does not apply: doc is missing destination path: /x/y: missing value',
  ],
  [{ op: 'copy', from: '/map', path: '/list/3' }, `error while adding value during copy: ${badIndex(3)}`],
])('%j fails', (operation, problem) => {
  expect(patched(operation)).toEqual({ problem });
});

test('later operations do not change the values in the patch', () => {
  const value = {};
  patched({ op: 'add', path: '/new', value }, { op: 'add', path: '/new/a', value: 1 });
  expect(value).toEqual({});
});

test('copies may add up to the limit, and no more', () => {
  const copy = (from: string) => ({ op: 'copy', from, path: '/copy' });
  const after = (...copies: Operation[]) =>
    'problem' in explainedPatch({ long: 'x'.repeat(MAX_COPIED_BYTES - 2), digit: 1 }, copies);
  expect([after(copy('/long')), after(copy('/long'), copy('/digit'))]).toEqual([false, true]);
});
