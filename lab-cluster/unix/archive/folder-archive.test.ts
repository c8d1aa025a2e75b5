// Tests that an archive cannot write outside its folder, with the reader of downloads and with tar.
import { expect, test } from 'vitest';
import { packedFiles } from '../../testing/fixtures/packed-files.ts';
import { resultOf } from '../../testing/fixtures/process.ts';
import { runCommand } from '../testing.ts';
import { readFolderArchive } from './folder-archive.ts';

const link = (target: string) => ({ type: 'link', target }) as const;

function read(archive: string): unknown {
  const result = resultOf(readFolderArchive({ *work() {} }, archive, { megabytes: 1, entries: 5 }));
  return result.ok ? [[...result.entries.keys()], result.leftOut] : result.problem;
}

test('drops the top folder, adds missing folders, and keeps a link that stays inside', () => {
  expect(read(packedFiles({ 'top/a/b': 'x', 'top/a/c': link('../a/b') }))).toEqual([['a', 'a/b', 'a/c'], []]);
});

test.each(['/etc', '..', 'here/..', '..\\x'])('leaves out a link to %s', (target) => {
  expect(read(packedFiles({ 'top/here': link('.'), 'top/out': link(target) }))).toEqual([['here'], ['out']]);
});

test.each(['/a', 'top/../a', 'top/..\\a', 'C:/a', 'top/.git/config', 'top/a/.GIT./config'])(
  'rejects the path %s',
  (name) => {
    expect(read(packedFiles({ [name]: 'x' }))).toContain('has the unsafe path');
  },
);

test.each([
  ['has the path "a" twice', packedFiles({ 'top/a': link('.'), 'top/a/b': link('..') })],
  ['unpacks to more than 1 MB', packedFiles({ 'top/a': 'x'.repeat(2 ** 20) })],
  ['has more than 5 files', packedFiles({ 'top/a/b/c/d/e/f': '' })],
  ['is damaged or incomplete', packedFiles({ 'top/a': 'x' }).slice(0, -3)],
  ['is not in the format tar.gz', '<html>'],
])('rejects an archive that %s', (problem, archive) => {
  expect(read(archive)).toContain(problem);
});

test.each([
  ['a file below a link', { out: link('..'), 'out/own': 'new' }],
  ['a folder below a link', { out: link('/tmp'), 'out/more/own': 'new' }],
  ['a hard link to a link', { out: link('../own'), same: { type: 'hard link', target: 'out', mode: 0o777 } }],
] as const)('tar changes nothing outside its folder for %s', (_name, entries) => {
  const script = 'cat > /a.tgz; echo old > own; mkdir in; tar Cxfz in /a.tgz; ls; cat own; stat -c %a own';
  const { stdout, stderr } = runCommand(['sh', '-c', script], { stdin: packedFiles(entries), folder: '/tmp' });
  expect(stdout).toBe('in\nown\nold\n644\n');
  expect(stderr).toContain("a link leads out of '/tmp/in'");
});
