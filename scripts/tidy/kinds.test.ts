// Checks the folders of lab-cluster/api/: each kind has its own folder in its group, and no folder has too many files.
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { typescriptSources } from './sources.ts';

const MAX_FILES = 30;

const sources = typescriptSources().filter(({ file }) => file.startsWith('lab-cluster/api/'));

describe('lab-cluster/api', () => {
  test('defines each kind in api/<group>/<kind>/kind.ts', () => {
    const misplaced: string[] = [];
    let seen = 0;
    for (const { file, text } of sources) {
      for (const [, group = '', kind = ''] of text.matchAll(
        /defineKind(?:<\w+>)?\(\{\s+group: '([^']*)',\s+version: '\w+',\s+kind: '(\w+)'/g,
      )) {
        seen += 1;
        const folder = `lab-cluster/api/${group.split('.')[0] || 'core'}/${kebabCase(kind)}`;
        if (path.posix.dirname(file) !== folder || !/^kind(-v\w+)?\.ts$/.test(path.posix.basename(file)))
          misplaced.push(`${file}: ${kind}`);
      }
    }
    expect(misplaced).toEqual([]);
    expect(seen).toBeGreaterThan(50);
  });

  test(`has at most ${MAX_FILES} files in a folder`, () => {
    const counts = new Map<string, number>();
    for (const { file } of sources)
      counts.set(path.posix.dirname(file), (counts.get(path.posix.dirname(file)) ?? 0) + 1);
    expect([...counts].filter(([, count]) => count > MAX_FILES)).toEqual([]);
  });
});

/** `CSIStorageCapacity` is in `csi-storage-capacity`. */
function kebabCase(kind: string): string {
  return kind
    .replace(/([A-Z]+)([A-Z][a-z])/g, '$1-$2')
    .replace(/([a-z])([A-Z])/g, '$1-$2')
    .toLowerCase();
}
