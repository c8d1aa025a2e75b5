// Tests what the changes of the shell do to a folder on a disk. Some results depend on the disk, so run this on
// Windows, too.
import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import type { FileChange } from '../../lab-cluster/index.ts';
import { DiskFolder } from '../host/disk-folder.ts';
import { RealFiles } from './real-files.ts';
import type { RealFolder } from './real-folder.ts';
import { needsUnix } from '../../lab-cluster/testing/skip.ts';

const scratch = mkdtempSync(path.join(tmpdir(), 'kubelab Jörg '));
afterAll(() => rmSync(scratch, { recursive: true }));

const created = (file: string, entry: FileChange['entry'] = 'new'): FileChange => ({
  path: file,
  before: false,
  entry,
});
const removed = (file: string, before: FileChange['before']): FileChange => ({ path: file, before, entry: false });

/** Stands for a Windows disk on every system. */
class WindowsFolder extends DiskFolder {
  override readonly platform = 'win32';

  override async facts(file: string): ReturnType<RealFolder['facts']> {
    const names = await this.list(path.posix.dirname(file)).catch(() => []);
    const wanted = path.posix.basename(file).toLowerCase().replace('git~1', '.git');
    return super.facts(
      path.posix.join(path.posix.dirname(file), names.find((name) => name.toLowerCase() === wanted) ?? wanted),
    );
  }
}

function folderWith(files: Readonly<Record<string, string>>, Folder: new (root: string) => RealFolder = DiskFolder) {
  const home = mkdtempSync(path.join(scratch, 'home'));
  const root = path.join(home, 'shop');
  const at = (file: string): string => path.join(root, file);
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(path.dirname(at(file)), { recursive: true });
    writeFileSync(at(file), text);
  }
  const open = (): RealFiles =>
    new RealFiles({
      undoStorage: path.join(home, 'undo'),
      open: () => new Folder(root),
      nameOf: () => 'shop',
      isLesson: () => false,
      isTrusted: () => true,
      confirm: () => Promise.resolve(true),
    });
  const real = open();
  let number = 0;
  return {
    home,
    at,
    /** As in a new window. */
    undo: () => open().undo(),
    async change(...changes: readonly FileChange[]): Promise<string> {
      const command = { number: ++number, line: `command ${number}` };
      return (
        (await real.sync({ type: 'sync', folder: root, changes, wantsAll: false, command })).problems?.join('\n') ?? ''
      );
    },
    contents(): Readonly<Record<string, string | true>> {
      const names = readdirSync(root, { recursive: true, encoding: 'utf8' });
      return Object.fromEntries(
        names.map((name) => [
          name.replaceAll(path.sep, '/'),
          statSync(at(name)).isDirectory() || readFileSync(at(name), 'utf8'),
        ]),
      );
    },
  };
}

test.each([
  ['this disk', DiskFolder],
  ['a Windows disk', WindowsFolder],
])('writes nothing into .git on %s, under any of its names', async (_, Folder) => {
  const folder = folderWith({ '.git/hooks/sample': 'x' }, Folder);
  for (const name of [
    '.git',
    '.GIT',
    '.git.',
    '.git ',
    '.git::$INDEX_ALLOCATION',
    '.g\u200cit',
    'GIT~1',
    'git~1',
    // The short name under Wine.
    '_GIT~IBP',
    'a/../.git',
    'a\\..\\.git',
  ]) {
    const isAlias =
      existsSync(folder.at(name)) || (Folder === WindowsFolder && name.endsWith('~1')) || !name.includes('~');
    const said = await folder.change(created(`${name}/hooks/pre-commit`));
    expect(said.includes('has changed only in this terminal'), name).toBe(isAlias);
    if (!isAlias) rmSync(folder.at(name), { recursive: true });
  }
  expect(Object.keys(folder.contents()).sort()).toEqual(['.git', '.git/hooks', '.git/hooks/sample']);
});

test.each(['nul', 'NUL.txt', 'con .yaml', 'com1', 'lpt²', 'a:b', 'C:', 'what?', 'end.', 'end ', 'a|b', 'aux/file'])(
  'rejects the name "%s" on Windows',
  async (name) => {
    const folder = folderWith({ a: 'mine' }, WindowsFolder);
    expect(await folder.change(created(name))).toContain('Windows does not allow the name');
    expect(folder.contents()).toEqual({ a: 'mine' });
  },
);

test('allows the names that only Windows rejects on other systems', needsUnix, async () => {
  const folder = folderWith({ a: 'mine' });
  expect(await folder.change(created('12:00.log'), created('aux'))).toBe('');
  expect(folder.contents()).toEqual({ a: 'mine', '12:00.log': 'new', aux: 'new' });
});

test('writes names with spaces and umlauts, and keeps CRLF', async () => {
  const folder = folderWith({ a: 'mine' });
  expect(
    await folder.change(created('für mich', true), created('für mich/größe 1.yaml', 'a\r\nb\n'), created('.gitignore')),
  ).toBe('');
  expect(folder.contents()).toEqual({
    a: 'mine',
    '.gitignore': 'new',
    'für mich': true,
    'für mich/größe 1.yaml': 'a\r\nb\n',
  });
});

test('leaves a file alone whose name differs only in case', async () => {
  const folder = folderWith({ README: 'mine' }, WindowsFolder);
  expect(await folder.change(created('readme'))).toContain('readme is another name for an existing file');
  await folder.change(removed('readme', 'mine'));
  expect(folder.contents()).toEqual({ README: 'mine' });
});

test.each([DiskFolder, WindowsFolder])('changes the case of a name, and undoes that (%#)', async (Folder) => {
  const folder = folderWith({ 'web.yaml': 'web' }, Folder);
  await folder.change(removed('web.yaml', 'web'), created('Web.yaml', 'web'));
  expect(folder.contents()).toMatchObject({ 'Web.yaml': 'web' });
  await folder.undo();
  expect(folder.contents()).toEqual({ 'web.yaml': 'web' });
});

test('keeps a moved file if its new name is rejected', async () => {
  const folder = folderWith({ a: 'mine' });
  expect(await folder.change(removed('a', 'mine'), created('.vscode/a', 'mine'))).toContain(
    'a was kept, because .vscode/a is not a real file',
  );
  expect(folder.contents()).toEqual({ a: 'mine' });
});

test('makes no folder look like a Git repository', async () => {
  const folder = folderWith({ a: 'mine' });
  expect(
    await folder.change(created('HEAD', 'ref: refs/heads/main\n'), created('b/head', 'HTTP/1.1 200 OK')),
  ).toContain('Git would treat');
  expect(folder.contents()).toEqual({ a: 'mine', b: true, 'b/head': 'HTTP/1.1 200 OK' });
});

test('follows no symbolic link, neither in a command nor in its undo', needsUnix, async () => {
  const folder = folderWith({ 'docs/a': 'mine' });
  const outside = path.join(folder.home, 'outside');
  mkdirSync(outside);
  await folder.change(removed('docs/a', 'mine'), removed('docs', true));
  symlinkSync(outside, folder.at('docs'));
  symlinkSync(path.join(outside, 'missing'), folder.at('dangling'));
  expect(await folder.change(created('docs/b'), created('dangling'))).toMatch(
    /docs is a symbolic link[^]*dangling is a symbolic link/,
  );
  expect((await folder.undo()).problems).toContain('docs/a is not restored: docs is a symbolic link.');
  expect(readdirSync(outside)).toEqual([]);
  rmSync(folder.at('docs'));
  expect((await folder.undo()).problems).toEqual([]);
  expect(readFileSync(folder.at('docs/a'), 'utf8')).toBe('mine');
});

test('keeps the folders of removed files where there is no trash', async () => {
  const folder = folderWith({ 'a/web.yaml': 'first', 'b/web.yaml': 'second', '.kubelab-trash/b': 'older' });
  await folder.change(removed('b/web.yaml', 'second'), removed('a/web.yaml', 'first'));
  expect(folder.contents()).toMatchObject({
    '.kubelab-trash/a/web.yaml': 'first',
    '.kubelab-trash/b-2/web.yaml': 'second',
    '.kubelab-trash/b': 'older',
  });
});

test('undoes one command after the other in a new window, without the trash', async () => {
  const folder = folderWith({ a: 'first', 'sub/b': 'second' });
  const before = folder.contents();
  await folder.change({ path: 'a', before: 'first', entry: 'changed' });
  await folder.change(removed('sub/b', 'second'), removed('sub', true), created('sub', 'now a file'));
  rmSync(folder.at('.kubelab-trash'), { recursive: true });
  expect(await folder.undo()).toEqual({ report: ['Undid “command 2”: restored sub/b; removed sub.'], problems: [] });
  expect(folder.contents()).toEqual({ ...before, a: 'changed' });
  await folder.undo();
  expect(folder.contents()).toEqual(before);
  expect((await folder.undo()).problems).toEqual(['There are no changes to real files to undo.']);
});

test('a record with invalid bytes does not block the undo of earlier commands', async () => {
  const folder = folderWith({ a: 'first' });
  await folder.change({ path: 'a', before: 'first', entry: 'changed' });
  await folder.change(created('b'));
  const newest = readdirSync(path.join(folder.home, 'undo')).toSorted().at(-1) ?? '';
  writeFileSync(path.join(folder.home, 'undo', newest), Uint8Array.of(0x7b, 0xe9));
  await expect(folder.undo()).rejects.toThrow('damaged');
  await folder.undo();
  expect(readFileSync(folder.at('a'), 'utf8')).toBe('first');
});

test('an undo that cannot restore a moved file leaves it at its new place', async () => {
  const folder = folderWith({ 'old/a': 'mine' });
  await folder.change(removed('old/a', 'mine'), removed('old', true), created('a', 'mine'));
  writeFileSync(folder.at('old'), 'in the way');
  for (const _ of ['first', 'second']) expect((await folder.undo()).problems.join()).toContain('old/a is not restored');
  expect(folder.contents()).toEqual({ a: 'mine', old: 'in the way' });
});

test('saves the earlier version of a locked file elsewhere before it gives up the undo', async () => {
  let isLocked = false;
  class LockedFolder extends DiskFolder {
    override write(file: string, content: string): Promise<void> {
      return isLocked ? Promise.reject(new Error('EBUSY')) : super.write(file, content);
    }
  }
  const folder = folderWith({ 'class/marks.csv': 'mine' }, LockedFolder);
  await folder.change({ path: 'class/marks.csv', before: 'mine', entry: 'shell' });
  isLocked = true;
  expect((await folder.undo()).problems).toEqual(['class/marks.csv is not restored: EBUSY.']);
  const [, saved = ''] = /not restored are in (.*)/.exec((await folder.undo()).problems.join('\n')) ?? [];
  expect(readFileSync(path.join(saved, 'class/marks.csv'), 'utf8')).toBe('mine');
  expect((await folder.undo()).problems).toEqual(['There are no changes to real files to undo.']);
});

test('an undo keeps every edit that the user has made since', async () => {
  const folder = folderWith({ over: 'old', gone: 'lost' });
  await folder.change(
    removed('gone', 'lost'),
    { path: 'over', before: 'old', entry: 'shell' },
    created('new', true),
    created('new/file'),
  );
  for (const file of ['over', 'gone', 'new/file']) writeFileSync(folder.at(file), 'edited');
  expect((await folder.undo()).report).toContain(
    'over was kept, because it has changed since. Its earlier version is in over.restored.',
  );
  expect(folder.contents()).toEqual({
    over: 'edited',
    'over.restored': 'old',
    gone: 'edited',
    'gone.restored': 'lost',
    new: true,
    'new/file': 'edited',
  });
});

test('an undo restores the modes of files and folders', needsUnix, async () => {
  const folder = folderWith({ 'keys/run.sh': 'secret' });
  for (const file of ['keys', 'keys/run.sh']) chmodSync(folder.at(file), 0o700);
  await folder.change(removed('keys/run.sh', 'secret'), removed('keys', true));
  await folder.undo();
  expect(['keys', 'keys/run.sh'].map((file) => statSync(folder.at(file)).mode & 0o777)).toEqual([0o700, 0o700]);
});

test('keeps 20 commands for an undo', async () => {
  const folder = folderWith({ a: '0' });
  for (let count = 0; count < 22; count++)
    await folder.change({ path: 'a', before: `${count}`, entry: `${count + 1}` });
  while ((await folder.undo()).report.length > 0);
  expect(folder.contents()).toEqual({ a: '2' });
});

test('changes nothing if a command has too many changes', async () => {
  const folder = folderWith({ a: 'mine' });
  const many = Array.from({ length: 5000 }, (_, index) => created(`file-${index}`, 'mine'));
  expect(await folder.change(removed('a', 'mine'), ...many)).toContain('the limit is 5000. No real file has changed.');
  expect(folder.contents()).toEqual({ a: 'mine' });
});
