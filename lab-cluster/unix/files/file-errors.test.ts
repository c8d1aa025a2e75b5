// Tests the error of each operation on files, for a user and for root, in a tree with mounts.
import { expect, test } from 'vitest';
import { inProcess, resultOf, valueOf } from '../../testing/fixtures/process.ts';
import { MountTable } from '../system/mount-table.ts';
import type { Confinement } from './confinement.ts';
import { FileMemory } from './file-memory.ts';
import type { Attempt, Files } from './files.ts';
import { ProcessFiles } from './process-files.ts';
import { Volume } from './volume.ts';
import { filesOf } from './volume-files.ts';

/**
 * The user 1 owns /own. /other is a second volume, which is also mounted read-only at /ro, and whose file is mounted at
 * /own/mounted.
 */
function tree(uid: number, confinement?: Confinement) {
  const [volume, other] = [new Volume(), new Volume()];
  const setUp = filesOf(volume, { nowS: 1 });
  for (const path of ['/own', '/own/full', '/own/empty']) setUp.makeFolder(path);
  setUp.makeFolder('/closed', 0o711);
  setUp.makeFolder('/sticky', 0o1777);
  for (const path of ['/own/a', '/own/full/a', '/closed/a', '/sticky/a', '/secret']) setUp.writeFile(path, 'text');
  setUp.changeMode('/secret', 0o600);
  setUp.changeOwner('/own/a', { uid: 1 });
  setUp.symbolicLink('a', '/own/link');
  filesOf(other, { nowS: 1 }).writeFile('/a', 'other');
  filesOf(other, { nowS: 1 }).changeMode('/', 0o777);
  const requests = [{ path: '/other' }, { path: '/ro', isReadOnly: true }, { path: '/own/mounted', subPath: 'a' }];
  const { root, mounts } = new MountTable(
    volume,
    requests.map((request) => ({ ...request, volume: other })),
    1,
  );
  const host = { root, mounts, nowS: 2, confinement, openDevice: () => ({ ok: false, error: 'ENXIO' }) as const };
  return new ProcessFiles(host, {
    pid: 1,
    uid,
    gid: uid,
    groups: [7],
    folder: '/own',
    umask: 0o022,
    descriptors: new Map(),
  });
}

const TIMES = { accessedAt: 5, modifiedAt: 6 };
const OPERATIONS: Readonly<Record<string, (files: ProcessFiles, first: string, second: string) => Attempt<unknown>>> = {
  read: (files, path) => files.readFile(path),
  write: (files, path) => files.writeFile(path, ''),
  open: (files, path) => files.open(path, {}),
  append: (files, path) => files.open(path, { append: true }),
  create: (files, path) => files.open(path, { write: true, create: true, exclusive: true, mode: 0 }),
  list: (files, path) => files.list(path),
  resolve: (files, path) => files.resolve(path),
  readlink: (files, path) => files.readLink(path),
  mkdir: (files, path) => files.makeFolder(path),
  mkfifo: (files, path) => files.makePipe(path),
  symlink: (files, path) => files.symbolicLink('a', path),
  rmdir: (files, path) => files.removeFolder(path),
  unlink: (files, path) => files.remove(path),
  rename: (files, from, to) => files.rename(from, to),
  link: (files, from, to) => files.link(from, to),
  chmod: (files, path) => files.changeMode(path, 0),
  chgrp: (files, path, gid) => files.changeOwner(path, { gid: Number(gid) }),
  touch: (files, path) => files.changeTimes(path, TIMES),
  chroot: (files, path) => files.changeRoot(path),
};

function run(files: ProcessFiles, command: string): string {
  const [name = '', first = '', second = ''] = command.split(' ');
  const result = OPERATIONS[name]?.(files, first, second);
  return result?.ok === false ? result.error : String(result?.ok && 'ok');
}

const RESULTS = {
  ok: 'read /closed/a, open /, create new, mkdir new//, rename a a, rename link a, rename full empty, chgrp a 7, touch /sticky/a',
  EACCES: `read /secret, write /secret, open /secret, append /secret, list /closed, mkdir /closed/b, unlink /closed/a, touch /secret,
    rename a /closed/b, link a /closed/b`,
  EBUSY: 'unlink mounted, rename a mounted',
  EEXIST: 'create a, mkdir link, symlink a, mkfifo a, link a link',
  EINVAL: 'readlink a, rmdir empty/., rename full full/b',
  EISDIR: 'read full, write full, write new/, append full, unlink full, rename a empty',
  ENOENT:
    'read , open no, resolve no, mkdir no/b, unlink no, rename no b, rename a no/b, link no b, chmod no, chroot no',
  ENOTDIR: 'list a, read link/, rmdir a, rename empty a, chroot a, mkdir a/b',
  ENOTEMPTY: 'rmdir full, rename empty full',
  EPERM: 'chmod /secret, chgrp a 8, chgrp /secret 7, link full b, rename a /sticky/a, rename /sticky/a b, chroot full',
  EROFS: 'write /ro/a, append /ro/a, mkdir /ro/b, unlink /ro/a, chmod /ro/a, rename /ro/a /ro/b',
  EXDEV: 'rename a /other/b, link a /other/b',
};

test.each(
  Object.entries(RESULTS).flatMap(([result, commands]) => commands.split(/,\s+/).map((command) => [command, result])),
)('for a user, "%s" gives %s', (command = '', result) => {
  expect(run(tree(1), command)).toBe(result);
});

test('root may read and write all files, but execute only programs, and remove no mount', () => {
  const files = tree(0);
  const rights = (path: string) =>
    (['read', 'write', 'execute'] as const).filter((right) => files.mayAccess(path, right)).join();
  expect(['/secret', '/closed', '/ro/a', 'no'].map(rights)).toEqual(['read,write', 'read,write,execute', 'read', '']);
  expect(
    ['rmdir /other', 'rmdir /', 'chroot full', 'read /../a', 'read /secret'].map((command) => run(files, command)),
  ).toEqual([...['EBUSY', 'EBUSY', 'ok', 'ok', 'ENOENT']]);
});

test('a confinement is asked about the path without links', () => {
  const asked: string[] = [];
  const files = tree(0, (operation, path) => (asked.push(`${operation} ${path}`), 'EPERM'));
  const commands =
    'read link, list ., write /new, append link, mkdir new, unlink link, rename a b, link a b, chmod link, read no';
  expect(commands.split(', ').map((command) => run(files, command))).toEqual([
    ...Array<string>(9).fill('EPERM'),
    'ENOENT',
  ]);
  expect(asked.join(', ')).toBe(
    'read /own/a, read /own/, write /new, write /own/a, mkdir /own/new/, unlink /own/link, rename /own/a, link /own/b, chmod /own/a',
  );
});

test('changes are for the target of a link, unless the caller names the link', () => {
  const files: Files = tree(0);
  files.changeOwner('link', { uid: 3 }, 'link');
  files.changeTimes('link', TIMES);
  expect(valueOf(files.linkFacts('link'))).toMatchObject({
    type: 'link',
    uid: 3,
    sizeBytes: 1,
    modifiedAt: 1,
    changedAt: 2,
  });
  expect(valueOf(files.facts('link'))).toMatchObject({ type: 'file', uid: 1, sizeBytes: 4, ...TIMES });
  expect(valueOf(files.facts('.'))).toMatchObject({ type: 'folder', sizeBytes: 4096, links: 4 });
});

test('an open file is written at its position, with zeros in a gap', () => {
  const files = tree(0);
  const file = valueOf(files.open('a', { read: true, write: true }));
  const contents = [1, 6, -1].map((position) => {
    file.seek?.(position);
    resultOf(file.write('X'));
    return valueOf(files.readFile('a'));
  });
  expect([...contents, resultOf(file.read(2))]).toEqual(['tXxt', 'tXxt\0\0X', 'XXxt\0\0X', 'Xx']);
});

test('a file in memory counts for the container that wrote it last, until it is removed', () => {
  const { root, mounts } = new MountTable(new Volume({ isInMemory: true }), [], 1);
  const memories = [new FileMemory(), new FileMemory()];
  const [first, second] = memories.map((fileMemory) => {
    const host = { root, mounts, nowS: 1, fileMemory, openDevice: () => ({ ok: false, error: 'ENXIO' }) as const };
    return new ProcessFiles(host, {
      pid: 1,
      uid: 0,
      gid: 0,
      groups: [],
      folder: '/',
      umask: 0,
      descriptors: new Map(),
    });
  });
  const steps = [
    () => first?.writeFile('/a', '123'),
    () => second?.writeFile('/a', '12345'),
    () => first?.remove('/a'),
  ];
  expect(steps.map((step) => (step(), memories.map(({ bytes }) => bytes).join()))).toEqual(['3,0', '0,5', '0,0']);
});

test('devices give and take bytes', () => {
  const results = inProcess(function* ({ files }) {
    const all: unknown[] = [files.open('/dev/tty', {})];
    for (const name of ['null', 'zero', 'full', 'urandom']) {
      const device = valueOf(files.open(`/dev/${name}`, { read: true, write: true }));
      const [bytes, written] = [yield* device.read(8), yield* device.write('ab')];
      all.push([bytes.length, /[^\0]/.test(bytes), written.ok ? written.value : written.error]);
    }
    return all;
  });
  expect(results).toEqual([
    { ok: false, error: 'ENXIO' },
    [0, false, 2],
    [8, false, 2],
    [8, false, 'ENOSPC'],
    [8, true, 2],
  ]);
});
