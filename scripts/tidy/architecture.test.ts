// Checks that the tests and folders that ARCHITECTURE.md names exist.
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { root } from './sources.ts';

const text = readFileSync(path.join(root, 'ARCHITECTURE.md'), 'utf8');
/** Paths are relative to the root, or to the folder that a table describes. */
const exists = (file: string): boolean =>
  ['', 'lab-cluster', 'lab-cluster/api', 'lab-cluster/components/apiserver'].some((folder) => existsSync(path.join(root, folder, file)));

describe('ARCHITECTURE.md', () => {
  test('names an existing test for every invariant', () => {
    const invariants = [...text.matchAll(/^(\d+)\. (.*)$/gm)];
    expect(invariants.map(([, number]) => Number(number))).toEqual(invariants.map((_, index) => index + 1));
    expect(invariants.length).toBeGreaterThan(30);
    const invariantsWithTests = invariants.map(([line, , words = '']) => ({
      line,
      files: [...words.matchAll(/`([\w./-]+\/[\w./-]+)`/g)].map((match) => match[1] ?? ''),
    }));
    expect(invariantsWithTests.filter(({ files }) => files.length === 0 || !files.every(exists)).map(({ line }) => line)).toEqual([]);
  });

  test('lists only folders that exist in its code map', () => {
    const folders = [...text.matchAll(/^\| `([\w./-]+\/)`/gm)].map((match) => match[1] ?? '');
    expect(folders.length).toBeGreaterThan(15);
    expect(folders.filter((folder) => !exists(folder))).toEqual([]);
  });
});
