// Tests that the files of a disk survive saving and copying.
import { expect, test } from 'vitest';
import { filesOf } from '../../unix/files/volume-files.ts';
import { diskFiles } from './pod-volumes.ts';
import { type DiskVolume, FILES_SLOT } from './disk-volume.ts';
import { copyFiles, loadFiles, saveFiles } from './saved-files.ts';
import { inTreeOrder } from '../../unix/files/saved-entries.ts';

const newDisk = () => new Map<string, unknown>();
const filesOn = (contents: Map<string, unknown>, sizeBytes = 2 ** 30) =>
  filesOf(diskFiles({ contents, sizeBytes } as never), { nowS: 7 });

const saved = (disk: Map<string, unknown>) => saveFiles(disk.get(FILES_SLOT) as DiskVolume) ?? [];

function writtenDisk(): Map<string, unknown> {
  const disk = newDisk();
  const files = filesOn(disk);
  files.makeFolder('/data', 0o750);
  files.writeFile('/data/a', 'text');
  files.changeOwner('/data/a', { uid: 5, gid: 6 });
  files.changeMode('/data/a', 0o600);
  files.symbolicLink('data/a', '/link');
  return disk;
}

test.each([
  ['saved and loaded', (from: Map<string, unknown>, to: Map<string, unknown>) => loadFiles(to, saved(from))],
  ['copied', (from: Map<string, unknown>, to: Map<string, unknown>) => copyFiles(from, to, 1000)],
])('files that are %s keep their content, owner, rights and time', (_, transfer) => {
  const disk = newDisk();
  transfer(writtenDisk(), disk);
  const files = filesOn(disk);
  expect([files.readFile('/link'), files.readLink('/link')]).toEqual(
    ['text', 'data/a'].map((value) => ({ ok: true, value })),
  );
  expect(files.facts('/data/a')).toMatchObject({ value: { uid: 5, gid: 6, mode: 0o600, modifiedAt: 7 } });
  expect(files.facts('/data')).toMatchObject({ value: { type: 'folder', uid: 0, mode: 0o750 } });
});

test('the list stays the same object until a file changes', () => {
  const disk = writtenDisk();
  const first = saved(disk);
  expect(saved(disk)).toBe(first);
  filesOn(disk).writeFile('/data/a', 'next');
  expect(saved(disk).find(([path]) => path === '/data/a')?.[6]).toBe('next');
});

test('the list is in tree order, also for names that sort before the slash', () => {
  const disk = writtenDisk();
  for (const path of ['/data.old', '/data-2', '/data/ b']) filesOn(disk).writeFile(path, '');
  expect(inTreeOrder(saved(disk).toReversed())).toEqual(saved(disk));
});

test('two names of one file are still one file, and take its space once', () => {
  const [disk, loaded] = [writtenDisk(), newDisk()];
  filesOn(disk).link('/data/a', '/also');
  loadFiles(loaded, saved(disk));
  const files = filesOn(loaded);
  files.writeFile('/also', 'both');
  expect([files.readFile('/data/a'), files.mounts()[0]?.usedBytes]).toEqual([{ ok: true, value: 'both' }, 4]);
});

test('saved files come back even if the disk is too small for them, and only new writes fail', () => {
  const loaded = newDisk();
  loadFiles(loaded, saved(writtenDisk()), 2);
  const files = filesOn(loaded, 2);
  expect(files.readFile('/data/a')).toEqual({ ok: true, value: 'text' });
  expect(files.writeFile('/data/a', 'longer')).toEqual({ ok: false, error: 'ENOSPC' });
});
