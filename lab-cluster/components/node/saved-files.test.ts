// Tests that the files of a disk survive saving and copying.
import { expect, test } from 'vitest';
import { filesOf } from '../../unix/files/volume-files.ts';
import { diskFiles } from './pod-volumes.ts';
import { copyFiles, isSavedFiles, loadFiles, saveFiles } from './saved-files.ts';

const newDisk = () => new Map<string, unknown>();
const filesOn = (contents: Map<string, unknown>, sizeBytes = 2 ** 30) => filesOf(diskFiles({ contents, sizeBytes } as never), { nowS: 7 });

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
  ['saved and loaded', (from: Map<string, unknown>, to: Map<string, unknown>) => loadFiles(to, JSON.parse(saveFiles(from) ?? ''))],
  ['copied', (from: Map<string, unknown>, to: Map<string, unknown>) => copyFiles(from, to, 1000)],
])('files that are %s keep their content, owner, rights and time', (_, transfer) => {
  const disk = newDisk();
  transfer(writtenDisk(), disk);
  const files = filesOn(disk);
  expect([files.readFile('/link'), files.readLink('/link')]).toEqual(['text', 'data/a'].map((value) => ({ ok: true, value })));
  expect(files.facts('/data/a')).toMatchObject({ value: { uid: 5, gid: 6, mode: 0o600, modifiedAt: 7 } });
  expect(files.facts('/data')).toMatchObject({ value: { type: 'folder', uid: 0, mode: 0o750 } });
});

test('the text follows each change, and a disk without files or with more than 8 MiB has none', () => {
  const disk = writtenDisk();
  const first = saveFiles(disk);
  expect([saveFiles(newDisk()), saveFiles(disk)]).toEqual([undefined, first]);
  filesOn(disk).writeFile('/data/a', 'next');
  expect(saveFiles(disk)).toBe(first?.replace('text', 'next'));
  filesOn(disk).writeFile('/large', 'x'.repeat(8 * 2 ** 20));
  expect(saveFiles(disk)).toBeUndefined();
});

test('only lists of whole entries count as saved files', () => {
  const saved: unknown[] = JSON.parse(saveFiles(writtenDisk()) ?? '');
  expect([saved, [...saved, ['/']], [...saved, '1234567'], {}].map(isSavedFiles)).toEqual([true, false, false, false]);
});
