// Tests that the change between two readings has only what an edit has changed, and restores the later reading.
import { expect, test } from 'vitest';
import type { ManifestOutline, Problem, Reading } from './manifest-types.ts';
import { changeBetween, changedReading } from './reading-change.ts';

const NAMES = { apiVersion: 'v1', kind: 'Pod', name: 'a', namespace: '', note: '' };
const outline = (start: number): ManifestOutline => ({
  ...NAMES,
  start,
  end: start + 5,
  isTemplate: false,
  isReadable: true,
  items: 0,
});

function problem(start: number): Problem {
  const fixes = [{ title: 'Fix', changes: [{ start, end: start + 2, text: '' }] }];
  return { start, end: start + 1, severity: 'error', code: 'a', message: 'Wrong', fixes };
}

const at = (...starts: readonly number[]): Reading => ({
  documents: starts.map(outline),
  problems: starts.map(problem),
});

test.each([
  ['nothing changes', [0, 10], [0, 10], 0, { kept: 2, fresh: 0, moved: 0 }],
  ['text is typed between two documents', [0, 10, 20], [0, 13, 23], 3, { kept: 1, fresh: 0, moved: 2 }],
  ['a document is inserted', [0, 10], [0, 10, 20], 10, { kept: 2, fresh: 1, moved: 0 }],
  ['a document is removed', [0, 15, 30], [0, 20], -10, { kept: 1, fresh: 0, moved: 1 }],
  ['a document moves by another distance', [0, 10, 20], [0, 11, 23], 3, { kept: 1, fresh: 1, moved: 1 }],
])('%s', (_, starts, later, by, counts) => {
  const change = changeBetween(at(...starts), at(...later), by);
  for (const { kept, entries, moved } of [change.documents, change.problems])
    expect({ kept, fresh: entries.length, moved }).toEqual(counts);
  expect(changedReading(at(...starts), change)).toEqual(at(...later));
});

test.each<Partial<ManifestOutline>>([
  { start: 1 },
  { end: 6 },
  { apiVersion: 'v2' },
  { kind: 'Node' },
  { name: 'b' },
  { namespace: 'b' },
  { note: 'b' },
  { isTemplate: true },
  { isReadable: false },
  { items: 1 },
  { customTypes: [{ apiVersion: 'a/v1', kind: 'A' }] },
])('sends a document again that now has %j', (field) => {
  const documents = [{ ...outline(0), ...field }];
  expect(changeBetween(at(0), { ...at(0), documents }, 0).documents.entries).toEqual(documents);
});

test.each<Partial<Problem>>([{ end: 2 }, { message: 'Other' }, { fixes: [] }])(
  'sends a problem again that now has %j',
  (field) => {
    const problems = [{ ...problem(0), ...field }];
    expect(changeBetween(at(0), { ...at(0), problems }, 0).problems.entries).toEqual(problems);
  },
);
