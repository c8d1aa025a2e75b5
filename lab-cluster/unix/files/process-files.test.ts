// Tests the file system: paths, links, permissions and limits.
import { describe, expect, test } from 'vitest';
import type { Attempt, Errno, Files } from './files.ts';
import { Disk } from './disk.ts';
import { createMount } from './mounts.ts';
import { ProcessFiles } from './process-files.ts';
import { Volume, type VolumeOptions } from './volume.ts';
import { filesOf } from './volume-files.ts';

interface Place {
  readonly root: Files;
  readonly user: Files;
}

function createPlace(options: VolumeOptions = {}): Place {
  const mount = createMount({
    path: '/',
    volume: new Volume(options),
    isReadOnly: false,
    source: 'test',
    type: 'tmpfs',
  });
  const host = { root: mount, mounts: [mount], nowS: 1000, openDevice: () => ({ ok: false, error: 'ENXIO' }) as const };
  const common = { pid: 1, folder: '/', umask: 0o022, descriptors: new Map() };
  const root = new ProcessFiles(host, { ...common, uid: 0, gid: 0, groups: [] });
  const user = new ProcessFiles(host, { ...common, uid: 1000, gid: 100, groups: [2000] });
  return { root, user };
}

const NOTHING: Attempt<void> = { ok: false, error: 'EINVAL' };

function errorOf(result: Attempt<unknown>): Errno | 'none' {
  return result.ok ? 'none' : result.error;
}

describe('paths', () => {
  test('lead through relative and absolute links, and back with ..', () => {
    const { root } = createPlace();
    root.makeFolder('/a');
    root.makeFolder('/a/b');
    root.writeFile('/a/b/file', 'content');
    root.symbolicLink('b', '/a/relative');
    root.symbolicLink('/a/relative', '/absolute');
    expect(root.readFile('/absolute/../b/./file')).toEqual({ ok: true, value: 'content' });
    expect(root.resolve('/absolute//file')).toEqual({ ok: true, value: '/a/b/file' });
    expect(root.resolve('/../..')).toEqual({ ok: true, value: '/' });
  });

  test('fail with ELOOP on links in a circle, and ENOTDIR below a file', () => {
    const { root } = createPlace();
    root.symbolicLink('two', '/one');
    root.symbolicLink('one', '/two');
    root.writeFile('/file', '');
    expect(errorOf(root.readFile('/one'))).toBe('ELOOP');
    expect(errorOf(root.readFile('/file/below'))).toBe('ENOTDIR');
    expect(errorOf(root.facts('/file/'))).toBe('ENOTDIR');
  });

  test('fail with ENAMETOOLONG above 255 bytes for a name and 4,095 for a path', () => {
    const { root } = createPlace();
    expect(errorOf(root.writeFile(`/${'n'.repeat(255)}`, ''))).toBe('none');
    expect(errorOf(root.writeFile(`/${'n'.repeat(256)}`, ''))).toBe('ENAMETOOLONG');
    expect(errorOf(root.readFile('/x'.repeat(2048)))).toBe('ENAMETOOLONG');
  });
});

describe('permissions', () => {
  test('are those of the owner, then of the group, then of others', () => {
    const { root, user } = createPlace();
    root.writeFile('/file', 'secret');
    root.changeMode('/file', 0o640);
    expect(errorOf(user.readFile('/file'))).toBe('EACCES');
    root.changeOwner('/file', { gid: 2000 });
    expect(user.readFile('/file')).toEqual({ ok: true, value: 'secret' });
    // The owner's bits apply even if the group may do more.
    root.changeOwner('/file', { uid: 1000 });
    root.changeMode('/file', 0o070);
    expect(errorOf(user.readFile('/file'))).toBe('EACCES');
  });

  test('let only the owner remove a file of a sticky folder', () => {
    const { root, user } = createPlace();
    root.makeFolder('/tmp');
    root.changeMode('/tmp', 0o1777);
    root.writeFile('/tmp/of-root', '');
    user.writeFile('/tmp/of-user', '');
    expect(errorOf(user.remove('/tmp/of-root'))).toBe('EPERM');
    expect(errorOf(user.remove('/tmp/of-user'))).toBe('none');
  });

  test('a new file in a setgid folder gets the group of the folder', () => {
    const { root, user } = createPlace();
    root.makeFolder('/shared');
    root.changeOwner('/shared', { gid: 2000 });
    root.changeMode('/shared', 0o2775);
    user.writeFile('/shared/file', '');
    user.makeFolder('/shared/folder');
    expect(user.facts('/shared/file')).toMatchObject({ value: { uid: 1000, gid: 2000, mode: 0o644 } });
    expect(user.facts('/shared/folder')).toMatchObject({ value: { gid: 2000, mode: 0o2755 } });
  });

  test('do not let a user give a file away', () => {
    const { user, root } = createPlace();
    root.makeFolder('/home');
    root.changeOwner('/home', { uid: 1000 });
    user.writeFile('/home/file', '');
    expect(errorOf(user.changeOwner('/home/file', { uid: 0 }))).toBe('EPERM');
    expect(errorOf(user.changeOwner('/home/file', { gid: 2000 }))).toBe('none');
    expect(errorOf(user.changeOwner('/home/file', { gid: 3000 }))).toBe('EPERM');
  });
});

describe('names', () => {
  test('a hard link shares content, and keeps it when the first name is removed', () => {
    const { root } = createPlace();
    root.writeFile('/one', 'a');
    root.link('/one', '/two');
    root.writeFile('/two', 'b');
    expect(root.readFile('/one')).toEqual({ ok: true, value: 'b' });
    expect(root.facts('/one')).toMatchObject({ value: { links: 2 } });
    root.remove('/one');
    expect(root.readFile('/two')).toEqual({ ok: true, value: 'b' });
  });

  test('renaming replaces a file and an empty folder, but moves no folder into itself', () => {
    const { root } = createPlace();
    for (const path of ['/a', '/a/b', '/empty', '/full']) root.makeFolder(path);
    root.writeFile('/full/file', '');
    expect(errorOf(root.rename('/a', '/a/b/c'))).toBe('EINVAL');
    expect(errorOf(root.rename('/a', '/full'))).toBe('ENOTEMPTY');
    expect(errorOf(root.rename('/a', '/empty'))).toBe('none');
    expect(root.list('/')).toEqual({ ok: true, value: ['empty', 'full'] });
    expect(root.list('/empty')).toEqual({ ok: true, value: ['b'] });
    expect(root.facts('/')).toMatchObject({ value: { links: 4 } });
  });
});

describe('a volume', () => {
  test('refuses more bytes and files than its limits, and gives the space of removed ones back', () => {
    const { root } = createPlace({ maxBytes: 10, maxFiles: 3 });
    expect(errorOf(root.writeFile('/one', '12345'))).toBe('none');
    expect(errorOf(root.writeFile('/two', '123456'))).toBe('ENOSPC');
    expect(errorOf(root.writeFile('/three', ''))).toBe('ENOSPC');
    root.remove('/one');
    expect(errorOf(root.writeFile('/two', '123456'))).toBe('none');
    expect(root.mounts()[0]).toMatchObject({ usedBytes: 6 });
  });

  test('shares the space of a disk with others, and gives it back when it is discarded', () => {
    const disk = new Disk(100);
    const [one, two] = [new Volume({ disk }), new Volume({ disk })].map((volume) => ({
      volume,
      files: filesOf(volume, { nowS: 0 }),
    }));
    expect(errorOf(one?.files.writeFile('/file', 'x'.repeat(60)) ?? NOTHING)).toBe('none');
    expect(errorOf(two?.files.writeFile('/file', 'x'.repeat(60)) ?? NOTHING)).toBe('ENOSPC');
    one?.volume.discard();
    expect(disk.usedBytes).toBe(0);
    expect(errorOf(two?.files.writeFile('/file', 'x'.repeat(60)) ?? NOTHING)).toBe('none');
  });

  test('copies of an image share its files until they write', () => {
    const image = new Volume();
    const birth = { uid: 0, gid: 0, mode: 0o644, nowS: 0 };
    for (let i = 0; i < 500; i++)
      image.create(image.folder(1), `file-${i}`, { type: 'file', content: 'x'.repeat(1000) }, birth);
    image.freeze();
    const copies = Array.from({ length: 1000 }, () => new Volume({ base: image }));
    expect(copies.reduce((sum, copy) => sum + copy.ownInodes, 0)).toBe(0);
    const [one, two] = [createPlace({ base: image }).root, createPlace({ base: image }).root];
    one.writeFile('/file-1', 'changed');
    one.remove('/file-2');
    expect(one.readFile('/file-1')).toEqual({ ok: true, value: 'changed' });
    expect(two.readFile('/file-1')).toMatchObject({ value: 'x'.repeat(1000) });
    expect(errorOf(one.readFile('/file-2'))).toBe('ENOENT');
    expect(one.mounts()[0]).toMatchObject({ usedBytes: 500_007 });
    expect(errorOf(two.readFile('/file-2'))).toBe('none');
  });
});
