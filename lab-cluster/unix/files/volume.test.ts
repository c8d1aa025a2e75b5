// Runs random operations on files, and checks that the counters of the file system stay right.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Files } from './files.ts';
import type { Inode } from './inode.ts';
import { createMount } from './mounts.ts';
import { ProcessFiles } from './process-files.ts';
import { ROOT, Volume } from './volume.ts';

const path = fc
  .array(fc.constantFrom('a', 'b', 'c', '..', '.'), { minLength: 1, maxLength: 4 })
  .map((names) => `/${names.join('/')}`);
const content = fc.nat(50).map((length) => 'x'.repeat(length));

type Operation = (files: Files) => unknown;

const operation: fc.Arbitrary<Operation> = fc.oneof(
  fc.tuple(path, content).map(
    ([at, text]): Operation =>
      (files) =>
        files.writeFile(at, text),
  ),
  path.map(
    (at): Operation =>
      (files) =>
        files.makeFolder(at),
  ),
  path.map(
    (at): Operation =>
      (files) =>
        files.remove(at),
  ),
  path.map(
    (at): Operation =>
      (files) =>
        files.removeFolder(at),
  ),
  fc.tuple(path, path).map(
    ([from, to]): Operation =>
      (files) =>
        files.rename(from, to),
  ),
  fc.tuple(path, path).map(
    ([from, to]): Operation =>
      (files) =>
        files.link(from, to),
  ),
  fc.tuple(path, path).map(
    ([from, to]): Operation =>
      (files) =>
        files.symbolicLink(from, to),
  ),
  path.map(
    (at): Operation =>
      (files) =>
        files.changeMode(at, 0o700),
  ),
  fc.tuple(path, content).map(
    ([at, text]): Operation =>
      (files) => {
        const file = files.open(at, { write: true, create: true, append: true });
        files.remove(at);
        if (file.ok) file.value.write(text).next();
      },
  ),
);

function filesOn(volume: Volume): Files {
  const root = createMount({ path: '/', volume, isReadOnly: false, source: 'test', type: 'test' });
  const host = { root, mounts: [root], nowS: 0, openDevice: () => ({ ok: false, error: 'ENXIO' }) as const };
  return new ProcessFiles(host, {
    pid: 1,
    uid: 0,
    gid: 0,
    groups: [],
    folder: '/',
    umask: 0o022,
    descriptors: new Map(),
  });
}

/** All inodes that have a name, with the number of their names. */
function reachable(volume: Volume): ReadonlyMap<Inode, number> {
  const names = new Map<Inode, number>();
  const visit = (inode: Inode): void => {
    names.set(inode, (names.get(inode) ?? 0) + 1);
    if (inode.type === 'folder') for (const number of inode.entries.values()) visit(volume.get(number));
  };
  visit(volume.get(ROOT));
  return names;
}

function check(volume: Volume): void {
  const names = reachable(volume);
  expect(volume.files).toBe(names.size);
  for (const [inode, count] of names) {
    if (inode.type !== 'folder') expect(inode.links).toBe(count);
    else
      expect(inode.links).toBe(
        2 + [...inode.entries.values()].filter((number) => volume.get(number).type === 'folder').length,
      );
  }
}

function bytesOf(volume: Volume): number {
  return [...reachable(volume).keys()].reduce(
    (sum, inode) => sum + (inode.type === 'file' ? inode.content.length : 0),
    0,
  );
}

test('whatever happens to files, the counters of names, files and bytes are those of the files that exist', async () => {
  await fc.assert(
    fc.property(fc.array(operation, { maxLength: 40 }), (operations) => {
      const volume = new Volume();
      for (const act of operations) act(filesOn(volume));
      check(volume);
      expect(volume.usedBytes).toBe(bytesOf(volume));
    }),
    { numRuns: 500, seed: 1 },
  );
});

test('whatever happens in a copy of an image, the image and other copies stay the same', async () => {
  await fc.assert(
    fc.property(fc.array(operation, { maxLength: 20 }), fc.array(operation, { maxLength: 20 }), (before, after) => {
      const image = new Volume();
      for (const act of before) act(filesOn(image));
      image.freeze();
      const picture = JSON.stringify([...reachable(image).keys()], (_, value: unknown) =>
        value instanceof Map ? [...value] : value,
      );
      const copy = new Volume({ base: image });
      for (const act of after) act(filesOn(copy));
      check(copy);
      expect(
        JSON.stringify([...reachable(image).keys()], (_, value: unknown) =>
          value instanceof Map ? [...value] : value,
        ),
      ).toBe(picture);
    }),
    { numRuns: 500, seed: 1 },
  );
});
