// Tests which files of a real folder the terminal gets, at and beyond its limits.
import { expect, test } from 'vitest';
import { FolderReader } from './folder-reader.ts';
import type { RealFacts, RealFolder } from './real-folder.ts';

const MB = 1024 * 1024;
const file = (sizeBytes = 1, version = '1'): RealFacts => ({ type: 'file', sizeBytes, version });
const folder = (version = '1', mode = 0o755): RealFacts => ({ type: 'folder', sizeBytes: 0, version, mode });
const files = (count: number, sizeBytes: number, prefix = 'f'): [string, RealFacts][] =>
  Array.from({ length: count }, (_, index) => [`${prefix}${1000 + index}`, file(sizeBytes)]);
const cut =
  'This terminal has only the first 2000 files and folders, with 20 MB. Right-click a smaller folder to open a terminal there.';

/** A folder in memory. A file contains its own path. */
function readerOf(entries: ReadonlyMap<string, RealFacts>): FolderReader {
  const disk: Pick<RealFolder, 'facts' | 'list' | 'read'> = {
    facts: (path) => Promise.resolve(entries.get(path)),
    list: (prefix) =>
      Promise.resolve(
        [...entries.keys()].flatMap((path) =>
          path.startsWith(prefix) && !path.includes('/', prefix.length) ? [path.slice(prefix.length)] : [],
        ),
      ),
    read: (path) => (path === 'locked' ? Promise.reject(new Error('locked')) : Promise.resolve(path)),
  };
  return new FolderReader(disk as RealFolder);
}

test('returns all files at first, and then only the changes, with the content of a removed folder before the folder', async () => {
  const entries = new Map([
    ['b', file()],
    ['a', folder()],
    ['a/x', file()],
    ['c', folder()],
    ['.git', folder()],
    ['locked', file()],
  ]);
  const reader = readerOf(entries);
  const updates = async (): Promise<unknown> => (await reader.read()).updates;
  const [a, c] = [
    { path: 'a', entry: true, mode: 0o755 },
    { path: 'c', entry: true, mode: 0o755 },
  ];
  expect(await updates()).toStrictEqual([
    a,
    { path: 'b', entry: 'b' },
    c,
    { path: 'locked', entry: false },
    { path: 'a/x', entry: 'a/x' },
  ]);
  entries.set('c', folder('2'));
  expect(await updates()).toEqual([]);
  entries.set('b', file(1, '2')).set('c', folder('2', 0o700)).delete('a');
  expect(await updates()).toEqual([
    { path: 'a/x', entry: false },
    { path: 'a', entry: false },
    { path: 'b', entry: 'b' },
    { ...c, mode: 0o700 },
  ]);
  reader.forget('b');
  reader.forget('only in the terminal');
  expect(await updates()).toEqual([
    { path: 'only in the terminal', entry: false },
    { path: 'b', entry: 'b' },
  ]);
  reader.forget();
  expect(await updates()).toHaveLength(3);
});

test.each<[string, [string, RealFacts][], number, readonly string[]]>([
  ['a file of 1 MB', files(1, MB), 1, []],
  ['larger files', files(4, MB + 1), 0, ['This terminal leaves out files over 1 MB: f1000, f1001, f1002 and 1 more.']],
  [
    'a link and a socket',
    [
      ['link', { ...file(), type: 'link' }],
      ['socket', { ...file(), type: 'other' }],
    ],
    0,
    ['This terminal leaves out symbolic links: link.'],
  ],
  ['20 MB', files(20, MB), 20, []],
  ['more than 20 MB', [['a', folder()], ...files(20, MB), ['g', file()], ['a/deep', folder()]], 21, [cut]],
  ['2000 entries', [['a', folder()], ...files(1999, 1, 'a/')], 2000, []],
  ['2001 entries', [['a', folder()], ...files(2000, 1, 'a/')], 2000, [cut]],
])('of a folder with %s, it returns what fits, and says each problem once', async (_, entries, count, expected) => {
  const reader = readerOf(new Map(entries));
  const { updates, problems } = await reader.read();
  expect([updates.length, problems, (await reader.read()).problems]).toEqual([count, expected, []]);
  reader.forget();
  expect((await reader.read()).problems).toEqual(expected);
});
