// Tests that a lesson never destroys what the learner has written.
import { mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { LearnerFiles } from './learner-files.ts';

const storage = mkdtempSync(path.join(tmpdir(), 'kubelab-learner-'));
afterAll(() => rmSync(storage, { recursive: true }));

const copyText = (files: LearnerFiles, name: string): string => readFileSync(files.copyOf(name) ?? '', 'utf8');

test('a reset restores the files, and keeps a copy of each edit and each new file', async () => {
  const files = await LearnerFiles.open(storage, 'lessons/reset');
  const original = { 'web.yaml': 'replicas: 2', 'base/db.yaml': 'db' };
  expect(await files.replace(original)).toEqual([]);
  writeFileSync(files.pathOf('web.yaml'), 'replicas: 5');
  writeFileSync(files.pathOf('notes.txt'), 'mine');
  expect(await files.replace(original)).toEqual(['notes.txt', 'web.yaml']);
  expect(await files.read()).toEqual(original);
  const first = files.copyOf('web.yaml') ?? '';
  writeFileSync(files.pathOf('web.yaml'), 'replicas: 6');
  await files.replace(original);
  expect([readFileSync(first, 'utf8'), copyText(files, 'web.yaml'), copyText(files, 'notes.txt')]).toEqual([
    'replicas: 5',
    'replicas: 6',
    'mine',
  ]);
});

test('a later window finds the newest copy of each file', async () => {
  const files = await LearnerFiles.open(storage, 'lessons/later');
  const original = { 'base/db.yaml': 'db' };
  await files.replace(original);
  writeFileSync(files.pathOf('mine.yaml'), 'keep');
  for (let edit = 1; edit <= 11; edit++) {
    writeFileSync(files.pathOf('base/db.yaml'), `edit ${edit}`);
    await files.replace(original);
  }
  const later = await LearnerFiles.open(storage, 'lessons/later');
  expect(later.copiedNames.map((name) => `${name}: ${copyText(later, name)}`)).toEqual([
    'base/db.yaml: edit 11',
    'mine.yaml: keep',
  ]);
});

test('what a solution wrote needs no copy, also in a later window', async () => {
  await (await LearnerFiles.open(storage, 'lessons/skip')).write({ 'web.yaml': 'solved' });
  expect(await (await LearnerFiles.open(storage, 'lessons/skip')).replace({ 'web.yaml': 'original' })).toEqual([]);
});

test('writes nothing outside the folder', async () => {
  await expect((await LearnerFiles.open(storage, 'workspace/a')).write({ '../b': 'x' })).rejects.toThrow(
    "../b is not inside the lesson's folder",
  );
});

test('a solution plants no file that Git or VS Code would run', async () => {
  const files = await LearnerFiles.open(storage, 'workspace/planting');
  await files.replace({
    '.vscode/tasks.json': '{}',
    '.git/config': '',
    'a/.GIT./config': '',
    HEAD: 'ref: refs/heads/main',
    '.env': 'A=1',
  });
  expect(readdirSync(files.folder)).toEqual(['.env']);
  expect(() => files.pathOf('.vscode/tasks.json')).toThrow('Kubelab does not change .vscode');
});

test.each(['workspace/..', '../../..', 'workspace/C:\\a', 'workspace/nul', ''])(
  'the lesson "%s" gets a folder in the storage',
  async (id) => {
    expect(path.relative(storage, (await LearnerFiles.open(storage, id)).folder)).toMatch(
      /^course[/\\]\w{8}[/\\](?!nul)[\w-]+$/,
    );
  },
);

test('the folder of a drill does not name its cause, unless an earlier release made it', async () => {
  const files = await LearnerFiles.open(storage, 'drills/wrong-port');
  await files.write({ 'web.yaml': 'mine' });
  expect(path.basename(files.folder)).toBe('drill');
  renameSync(files.folder, path.join(files.folder, '../wrong-port'));
  expect(await (await LearnerFiles.open(storage, 'drills/wrong-port')).read()).toEqual({ 'web.yaml': 'mine' });
});
