// Tests that installed files are made late, and that a saved machine keeps what its user changed and deleted.
import { expect, test } from 'vitest';
import { createKernel } from '../../base/sim/kernel.ts';
import type { Machine } from '../../base/sim/machine.ts';
import { filesOf } from '../../unix/files/volume-files.ts';
import { hostReader, isAsInstalled, readHostFile } from './host-reader.ts';
import { type InstalledFiles, installFiles } from './installed-files.ts';
import { hasHostFiles, hostFiles } from './pod-volumes.ts';
import type { SavedFiles } from '../../unix/files/saved-entries.ts';
import { SAVED_SLOT, saveHostFiles } from './saved-host-files.ts';

const FILES: InstalledFiles = {
  '/opt/tool/a': { content: 'first' },
  '/opt/tool/b': { content: () => 'second', mode: 0o600 },
  '/opt/link': { link: 'tool' },
};

function machineWith(files: InstalledFiles, saved?: SavedFiles): Machine {
  const machine = createKernel({ seed: 1 }).machine('node-1', '10.0.1.1');
  if (saved !== undefined) machine.disk.set(SAVED_SLOT, saved);
  installFiles(machine, () => [files]);
  return machine;
}

const filesOn = (machine: Machine) => filesOf(hostFiles(machine), { nowS: 7 });
const read = (machine: Machine, ...paths: string[]): string[] =>
  paths.map((path) => readHostFile(machine, path)).map((file) => (file.ok ? file.value : file.error));

test('makes a content once, at its first reading, and not for listing, writing beside it or saving', () => {
  let count = 0;
  const machine = machineWith({ '/opt/key': { content: () => `key ${++count}` } });
  filesOn(machine).writeFile('/opt/other', 'x');
  expect([hostReader(machine).list('/opt'), isAsInstalled(machine, '/opt/key')]).toEqual([
    ['cni', 'key', 'other'],
    true,
  ]);
  expect([saveHostFiles(machine)?.some(([path]) => path === '/opt/key'), count]).toEqual([false, 0]);
  expect(read(machine, '/opt/key', '/opt/key')).toEqual(['key 1', 'key 1']);
});

test('machines with the same paths have their own contents, and see no change of each other', () => {
  const [one, two] = ['one', 'two'].map((content) => machineWith({ ...FILES, '/opt/name': { content } })) as [
    Machine,
    Machine,
  ];
  hostFiles(two);
  filesOn(one).writeFile('/opt/tool/a', 'changed');
  filesOn(one).remove('/opt/tool/b');
  filesOn(one).changeMode('/opt/name', 0o400);
  const paths = ['/opt/name', '/opt/tool/a', '/opt/tool/b'];
  expect(read(one, ...paths)).toEqual(['one', 'changed', 'ENOENT']);
  expect(read(two, ...paths)).toEqual(['two', 'first', 'second']);
  expect([filesOn(two).facts('/opt/name'), saveHostFiles(two)]).toMatchObject([{ value: { mode: 0o644 } }, undefined]);
});

test('gives the same answers with and without the file system', () => {
  const machine = machineWith(FILES);
  const paths = ['/opt/tool/b', '/opt/link/a', '/opt/tool/../tool/a', '/opt/tool', '/opt/tool/c'];
  const expected = ['second', 'first', 'first', 'EISDIR', 'ENOENT'];
  expect([read(machine, ...paths), hasHostFiles(machine)]).toEqual([expected, false]);
  hostFiles(machine);
  expect([read(machine, ...paths), saveHostFiles(machine)]).toEqual([expected, undefined]);
});

test('keeps changed, moved and deleted files through two savings, and adds the files of a later release', () => {
  const first = machineWith(FILES);
  const files = filesOn(first);
  files.remove('/opt/tool/a');
  files.rename('/opt/tool/b', '/opt/moved');
  files.remove('/opt/link');
  files.writeFile('/opt/link', 'no link');
  expect(Object.keys(FILES).filter((path) => isAsInstalled(first, path))).toEqual([]);
  const later = { ...FILES, '/opt/tool/c': { content: 'new' } };
  const second = machineWith(later, saveHostFiles(first));
  hostFiles(second);
  const third = machineWith(later, saveHostFiles(second));
  expect(read(third, '/opt/tool/a', '/opt/tool/b', '/opt/moved', '/opt/link', '/opt/tool/c')).toEqual([
    'ENOENT',
    'ENOENT',
    'second',
    'no link',
    'new',
  ]);
  expect(filesOn(third).facts('/opt/moved')).toMatchObject({ value: { mode: 0o600 } });
});

test('a machine keeps a large file, and all other changes beside it', () => {
  const installed = { '/etc/tool/old': { content: 'installed' } };
  const machine = machineWith(installed);
  const files = filesOn(machine);
  const large = 'x'.repeat(9 << 20);
  files.remove('/etc/tool/old');
  files.writeFile('/mnt/small', 'mine');
  files.writeFile('/etc/large', large);
  const [small, removed, kept] = read(
    machineWith(installed, saveHostFiles(machine)),
    '/mnt/small',
    '/etc/tool/old',
    '/etc/large',
  );
  expect([small, removed, kept === large]).toEqual(['mine', 'ENOENT', true]);
});
