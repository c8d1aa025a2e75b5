// Tests how a project moves to a folder of its own on a real disk.
import { execFileSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { moveProject } from './move-project.node.ts';
import { ownProject } from './own-projects.node.ts';

const stored = {
  'stored/cafe/web.yaml': 'mine',
  'stored/cafe/.git/HEAD': 'ref',
  'stored/cafe.copies/1/web.yaml': 'earlier',
};

function diskWith(files: Readonly<Record<string, string>>) {
  const top = mkdtempSync(path.join(tmpdir(), 'kubelab-projects-'));
  onTestFinished(() => rmSync(top, { recursive: true }));
  const at = (name: string): string => path.join(top, name);
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(at(name)), { recursive: true });
    writeFileSync(at(name), text);
  }
  const open = async (key = 'a1') => {
    const movedTo = await moveProject(at('own'), { key, name: 'cafe', stored: at('stored') });
    return { ...(await ownProject(at('own'), { key, name: 'cafe' })), movedTo };
  };
  return { at, open, read: (name: string) => readFileSync(at(name), 'utf8') };
}

test('moves the files, the repository and the safety copies, and finds them again', async () => {
  const { at, open, read } = diskWith({ ...stored, 'own/.kubelab/moving/cafe/half.yaml': 'from a crash' });
  const place = { folder: at('own/cafe'), notes: at('own/.kubelab/a1-cafe') };
  expect(await open()).toEqual({ ...place, movedTo: place.folder });
  expect(readdirSync(place.folder).sort()).toEqual(['.git', 'web.yaml']);
  expect([read('own/cafe/web.yaml'), read('own/.kubelab/a1-cafe/cafe.copies/1/web.yaml')]).toEqual(['mine', 'earlier']);
  expect(readdirSync(at(''))).toEqual(['own']);
  expect(await open()).toEqual(place);
});

test.skipIf(process.platform === 'win32')('moves a link as a link, also one that loops', async () => {
  const { at, open } = diskWith(stored);
  symlinkSync('.', at('stored/cafe/loop'));
  await open();
  expect(readlinkSync(at('own/cafe/loop'))).toBe('.');
});

test('leaves a folder of the learner alone, and gives each course a folder of its own', async () => {
  const { at, open, read } = diskWith({ ...stored, 'own/Cafe/web.yaml': 'another café' });
  expect([(await open()).folder, (await open('b2')).folder]).toEqual([at('own/cafe-2'), at('own/cafe-3')]);
  expect([read('own/Cafe/web.yaml'), read('own/cafe-2/web.yaml')]).toEqual(['another café', 'mine']);
});

test.each([stored, {}])('windows that open at the same time get one folder', async (files) => {
  const { at, open } = diskWith(files);
  const places = await Promise.all([open(), open(), open()]);
  expect(new Set(places.map(({ folder }) => folder))).toEqual(new Set([at('own/cafe')]));
  expect(readdirSync(at('own')).sort()).toEqual(['.kubelab', 'cafe']);
});

test('a second stored copy goes beside the project, which keeps its files', async () => {
  const { at, open, read } = diskWith({
    ...stored,
    'own/cafe/web.yaml': 'newer',
    'own/.kubelab/a1-cafe/cafe.json': '',
  });
  expect(await open()).toMatchObject({ folder: at('own/cafe'), movedTo: at('own/cafe-2') });
  expect([read('own/cafe/web.yaml'), read('own/cafe-2/web.yaml')]).toEqual(['newer', 'mine']);
});

test('does not move the leftovers of an original that could not be deleted', async () => {
  const { at, open } = diskWith({ ...stored, 'stored.moved': '', 'own/.kubelab/a1-cafe/cafe.json': '' });
  expect((await open()).movedTo).toBeUndefined();
  expect(existsSync(at('own/cafe-2'))).toBe(false);
});

test.skipIf(process.platform === 'win32')(
  'a copy that fails halfway keeps the original, and leaves no half project',
  async () => {
    const { at, open, read } = diskWith(stored);
    // A named pipe cannot be copied.
    execFileSync('mkfifo', [at('stored/cafe/z-pipe')]);
    await expect(open()).rejects.toThrow('z-pipe');
    expect([read('stored/cafe/web.yaml'), readdirSync(at('own'), { recursive: true })]).toEqual(['mine', ['.kubelab']]);
  },
);

test('a move whose notes cannot get their name leaves the name of the folder free for the next try', async () => {
  const { at, open } = diskWith(stored);
  await expect(open('too long'.repeat(40))).rejects.toThrow();
  expect((await open()).folder).toBe(at('own/cafe'));
});

test('a file that another window saves after the copy was verified is not lost', async () => {
  const { at, open, read } = diskWith(stored);
  const opened = open();
  while (!existsSync(at('own/cafe'))) await new Promise((resolve) => setImmediate(resolve));
  writeFileSync(at('stored/cafe/web.yaml'), 'saved late');
  expect(await opened).toMatchObject({ folder: at('own/cafe'), movedTo: at('own/cafe-2') });
  expect([read('own/cafe-2/web.yaml'), readdirSync(at(''))]).toEqual(['saved late', ['own']]);
});

test('a late save is not lost if another window also creates the original folder again', async () => {
  const { at, open, read } = diskWith(stored);
  const opened = open();
  while (!existsSync(at('own/cafe'))) await new Promise((resolve) => setImmediate(resolve));
  writeFileSync(at('stored/cafe/web.yaml'), 'saved late');
  while (existsSync(at('stored'))) await new Promise((resolve) => setImmediate(resolve));
  mkdirSync(at('stored/cafe'), { recursive: true });
  writeFileSync(at('stored/cafe/new.yaml'), 'saved later');
  await opened;
  expect([read('own/cafe-2/web.yaml'), read('stored/cafe/new.yaml')]).toEqual(['saved late', 'saved later']);
});
