// Tests that the edits of a repair change only their field, in every style of YAML and in JSON.
import { expect, test } from 'vitest';
import type { FieldEdit } from '../../application/model-types.ts';
import { editedFields } from './field-edits.ts';

const steps = (path: string): (string | number)[] =>
  path.split('.').map((step) => (/^\d$/.test(step) ? Number(step) : step));
const set = (path: string, value: unknown): FieldEdit => ({ op: 'set', path: steps(path), value });
const remove = (path: string): FieldEdit => ({ op: 'remove', path: steps(path) });
const rename = (path: string, key: string): FieldEdit => ({ op: 'rename', path: steps(path), key });

function edited(text: string, ...edits: readonly FieldEdit[]): string | undefined {
  const change = editedFields(text, edits);
  return change && text.slice(0, change.start) + change.text + text.slice(change.end);
}

const cases: readonly (readonly [string, string, FieldEdit, string])[] = [
  ['keeps the comment behind a value', 'a: shoop # why\nb: 1\n', set('a', 'shop'), 'a: shop # why\nb: 1\n'],
  ['keeps single quotes', "a: 'x'\n", set('a', "it's"), "a: 'it''s'\n"],
  ['keeps double quotes', 'a: "x"\n', set('a', 'y'), 'a: "y"\n'],
  ['quotes a text that would be a number', 'a: x\n', set('a', '80'), 'a: "80"\n'],
  ['replaces a text by a number', 'a: "http"\n', set('a', 80), 'a: 80\n'],
  ['fills an empty value', 'a:\nb: 1\n', set('a', 'x'), 'a: x\nb: 1\n'],
  ['replaces an item', 'a:\n  - x # first\n  - z\n', set('a.0', 'w'), 'a:\n  - w # first\n  - z\n'],
  ['replaces an item by a map', 'a:\n  - b: 1\n  - z\n', set('a.0', { c: 1, d: 2 }), 'a:\n  - c: 1\n    d: 2\n  - z\n'],
  ['replaces a block list', 'a:\n  - x z\nb: 1\n', set('a', ['x', 'z']), 'a:\n  - x\n  - z\nb: 1\n'],
  ['keeps a flow list', 'a: [x z] # c\n', set('a', ['x', 'z']), 'a: [ x, z ] # c\n'],
  ['keeps a block of text', 'a: | # c\n  one\nb: 1\n', set('a', 'one'), 'a: |- # c\n  one\nb: 1\n'],
  [
    'adds a field with its parents',
    'a:\n  b: 1 # c\nz: 1\n',
    set('a.c.d', 2),
    'a:\n  b: 1 # c\n  c:\n    d: 2\nz: 1\n',
  ],
  ['adds an item', 'a:\n- b: 1\nz: 1\n', set('a.1', { c: 2 }), 'a:\n- b: 1\n- c: 2\nz: 1\n'],
  ['adds a field to a flow map', 'a: {b: 1}\n', set('a.c', 'x'), 'a: {b: 1, c: x}\n'],
  ['adds a field to an empty map', 'a: {}\n', set('a.c', 'x'), 'a: {c: x}\n'],
  ['adds an item to a flow list', 'a: [b]\n', set('a.1', ''), 'a: [b, ""]\n'],
  ['removes a field', 'a: 1\nb:\n  c: 2\n# next\nd: 3\n', remove('b'), 'a: 1\n# next\nd: 3\n'],
  ['removes the first field of an item', 'a:\n  - b: 1\n    c: 2\n', remove('a.0.b'), 'a:\n  - c: 2\n'],
  ['removes an item', 'a:\n  - b: 1\n    c: 2\n  - d\n', remove('a.0'), 'a:\n  - d\n'],
  ['removes the only field of a map', 'a:\n  b: 1\nc: 2\n', remove('a.b'), 'a: {}\nc: 2\n'],
  ['removes the first field of a flow map', 'a: {b: 1, c: 2}\n', remove('a.b'), 'a: {c: 2}\n'],
  ['removes the last item of a flow list', 'a: [b, c]\n', remove('a.1'), 'a: [b]\n'],
  ['renames a key in its quotes', "'a': [1] # c\n", rename('a', 'b'), "'b': [1] # c\n"],
  ['sets a text in JSON', '{"a": 80}', set('a', 'http'), '{"a": "http"}'],
  ['adds a field to JSON', '{\n  "a": 1\n}\n', set('b.c', ['x', 1]), '{\n  "a": 1,\n  "b": {"c": ["x", 1]}\n}\n'],
  ['removes the last field of JSON', '{\n  "a": 1,\n  "b": 2\n}\n', remove('b'), '{\n  "a": 1\n}\n'],
  ['renames a key in JSON', '{"a": 1}', rename('a', 'b'), '{"b": 1}'],
];

test.each(cases)('an edit %s, with both kinds of line ends', (_, text, edit, expected) => {
  expect(edited(text, edit)).toBe(expected);
  if (text.includes('\n')) expect(edited(text.replaceAll('\n', '\r\n'), edit)).toBe(expected.replaceAll('\n', '\r\n'));
});

test('several edits become one change, and a default needs no removal', () => {
  expect(edited('a:\n  b: 1\n', set('a.type', 'Recreate'), remove('a.b'), remove('a.absent'))).toBe(
    'a:\n  type: Recreate\n',
  );
});

test('there is no fix if the text would change another field, too', () => {
  const shared = 'a: &labels\n  app: x\nb: *labels\n';
  expect([edited(shared, set('b.app', 'z')), edited(shared, set('a.app', 'z'))]).toEqual([undefined, undefined]);
  expect(edited('a: 1\nb: 2\n', rename('a', 'b'))).toBeUndefined();
});
