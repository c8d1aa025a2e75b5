// Tests how repairs are written into files.
import { expect, test } from 'vitest';
import { splitDocuments } from '../../lab-cluster/clients/kubectl/yaml-text.ts';
import type { ProvenRepair } from '../../lab-cluster/index.ts';
import { changedLines, objectLines, repairedTexts } from './repaired-texts.ts';

const edits = [{ op: 'set', path: ['spec', 'replicas'], value: 2 }] as const;
const added = { kind: 'Budget', name: 'no' };

function repairOf(text: string, index: number, change: Partial<ProvenRepair['changes'][number]>): ProvenRepair {
  const found = splitDocuments(text)[index];
  const start = found?.start ?? 0;
  const place = { path: 'a', start, end: start, line: 1, document: found && { start, end: start + found.text.length } };
  return {
    text: '',
    isProvenWithOthers: false,
    proof: '',
    changes: [{ object: { kind: 'Deployment', name: 'web' }, edits: [], place, ...change }],
  };
}

test('changes several documents of a file, keeps comments, and adds a shared manifest once', () => {
  const text = '# first\nspec:\n    replicas: 1 # few\n---\nspec: { replicas: 1 }';
  const repairs = [
    repairOf(text, 0, { edits, added }),
    repairOf(text, 1, { edits, added }),
    repairOf(text, 0, { added }),
  ];
  const budget = '---\nkind: Budget\nname: "no"\n';
  expect(repairedTexts(new Map([['a', text]]), repairs)?.get('a')).toBe(
    `# first\nspec:\n    replicas: 2 # few\n${budget}---\nspec: { replicas: 2 }\n${budget}`,
  );
});

test.each([
  ['an object without a document', 'spec: {}\n', 1],
  ['a field that an alias shares', 'spec: &all { replicas: 1 }\nother: *all\n', 0],
  ['a JSON file that would get a second object', '{ "spec": { "replicas": 1 } }', 0],
])('writes no part of the repair of %s', (_, text, index) => {
  expect(repairedTexts(new Map([['a', text]]), [repairOf(text, index, { edits, added })])).toBeUndefined();
});

test('shows the changed lines of a file, or the fields of an object that has none', () => {
  expect(changedLines('a:\n  b: 1\nc: 1\n', 'a:\n  b: 2\nc: 1\nd: 1\n')).toEqual(['- b: 1', '+ b: 2', '  …', '+ d: 1']);
  expect(objectLines(repairOf('', 0, { edits }))).toEqual(['  # Deployment web: spec', '+ replicas: 2']);
});
