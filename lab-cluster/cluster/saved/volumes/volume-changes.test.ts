// Tests that the changes of volumes rebuild them exactly, and that they hold little more than what is new.
import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { createRng } from '../../../base/sim/rng.ts';
import { inTreeOrder, type SavedVolumes } from '../../../unix/files/saved-entries.ts';
import { volumeChanges } from './volume-changes.ts';
import { VolumeSum, withVolumeChanges } from './volume-sum.ts';

const noise = (seed: string, bytes: number): string =>
  createHash('shake256', { outputLength: bytes }).update(seed).digest().toString('latin1');
const diskWith = (files: Readonly<Record<string, string>>): SavedVolumes => ({
  'disk/a': inTreeOrder(Object.entries(files).map(([path, content]) => [path, 0o644, 0, 0, 0, 'file', content])),
});
const asJson = (earlier: SavedVolumes, volumes: SavedVolumes): string =>
  JSON.stringify([...volumeChanges(earlier, volumes)]);

/** Also checks that the changes lead to `volumes`. */
function charactersOfChange(earlier: SavedVolumes, volumes: SavedVolumes): number {
  const json = asJson(earlier, volumes);
  const rebuilt = withVolumeChanges(earlier, JSON.parse(json) as unknown[]);
  expect(JSON.stringify(rebuilt) === JSON.stringify(volumes)).toBe(true);
  return json.length;
}

const LARGE = noise('large', 2_000_000);
const rows = (table: string, count: number): string =>
  JSON.stringify(Array.from({ length: count }, (_, id) => [id, `${table} `.repeat(20)]));

test.each([
  ['a small file is added', { '/large': LARGE, '/note': 'hello' }],
  ['it grows at its end', { '/large': `${LARGE}more` }],
  ['it changes at both ends and in the middle', { '/large': `a${LARGE.slice(0, 700_000)}b${LARGE.slice(700_100)}c` }],
  ['it is cut', { '/large': LARGE.slice(1000, -1000) }],
  ['it is renamed', { '/moved': LARGE }],
  ['it is copied', { '/large': LARGE, '/copy': LARGE }],
  ['it is deleted', {}],
])('a large file is not saved again if %s', (_, files) => {
  expect(charactersOfChange(diskWith({ '/large': LARGE }), diskWith(files))).toBeLessThan(1000);
});

test('a database that rewrites its file for a row in each of its tables adds only those rows', () => {
  const database = (count: number) =>
    diskWith({ '/tables.json': ['orders', 'items', 'users'].map((name) => rows(name, count)).join() });
  expect(charactersOfChange(database(5000), database(5001))).toBeLessThan(2000);
});

test.each([
  ['zeros', '\0'.repeat(2_000_000), 0.001],
  ['text', 'some words '.repeat(200_000), 1.001],
  ['random bytes', LARGE, 1.34],
  ['characters above 255', '\0ж'.repeat(1000), 3.6],
])('a new file of %s needs at most its share of characters', (_, content, share) => {
  expect(charactersOfChange({}, diskWith({ '/file': content })) / content.length).toBeLessThan(share);
});

test('no change is much longer than a megabyte, for one large file or many small ones', () => {
  const small = Object.fromEntries(
    Array.from({ length: 3000 }, (_, index) => [`/${index}`, LARGE.slice(index, index + 1000)]),
  );
  const lengths = [...volumeChanges({}, diskWith({ ...small, '/large': LARGE + LARGE }))].map(
    (change) => JSON.stringify(change).length,
  );
  expect(Math.max(...lengths)).toBeLessThan(2_000_000);
});

test('volumes come and go, also empty ones', () => {
  charactersOfChange(diskWith({ '/a': 'a' }), { 'node/node-1': [] });
});

test('a long series of random edits, renames and deletions is rebuilt after each save', () => {
  const rng = createRng(1, 'edits');
  const sum = new VolumeSum();
  const files: Record<string, string> = {};
  let earlier: SavedVolumes = {};
  for (let save = 0; save < 300; save++) {
    for (let edits = rng.below(4); edits >= 0; edits--) {
      const [path, other] = [`/${rng.below(4)}`, `/${rng.below(4)}`];
      const content = files[path] ?? '';
      const at = rng.below(content.length + 1);
      const added = rng.below(2) === 0 ? LARGE.slice(at, at + rng.below(3000)) : 'ab'.repeat(rng.below(1000));
      if (rng.below(15) > 0)
        files[rng.below(8) === 0 ? other : path] = content.slice(0, at) + added + content.slice(at + rng.below(500));
      else delete files[path];
    }
    const volumes = diskWith(files);
    for (const change of JSON.parse(asJson(earlier, volumes)) as unknown[]) sum.add(change);
    sum.commit();
    expect(sum.volumes).toEqual(volumes);
    earlier = volumes;
  }
});

test('a file that grows in a thousand saves is whole, and an unfinished save leaves no trace', () => {
  const sum = new VolumeSum();
  const log = (saves: number) => diskWith({ '/log': LARGE.slice(0, saves * 100) });
  for (let save = 1; save <= 1001; save++) {
    sum.commit();
    for (const change of volumeChanges(save === 1 ? {} : log(save - 1), log(save))) sum.add(change);
  }
  expect(sum.volumes).toEqual(log(1000));
});

const entryWith = (...pieces: unknown[]) => ({ volume: 'disk/a', entries: [['/a', 0, 0, 0, 0, 'file', pieces]] });

test.each([
  [null, 'a volume must have a name'],
  [{ volume: 'disk/a', removed: [1] }, 'a volume must have a name'],
  [entryWith({ zeros: 2 ** 40 }), 'a volume must have a name'],
  [entryWith({ from: 2, length: 3 }), 'refers to content that is missing'],
  [entryWith(...Array.from({ length: 400 }, () => ({ zeros: 700_000 }))), 'at most 256 MiB'],
])('a damaged change is rejected (%#)', (change, message) => {
  expect(() => withVolumeChanges(diskWith({ '/a': 'text' }), [change])).toThrow(message);
});
