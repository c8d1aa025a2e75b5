// Tests how the command reads folders of images, lessons and submissions, and what it says about the modes of a data
// directory.
import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { needsUnix } from '../testing/skip.ts';
import { modeWarnings } from './access-warnings.ts';
import { readImageFolder } from './image-folder.ts';
import { folderOf, readFolder, readSubmitted } from './lesson-folder.ts';

const folders: string[] = [];
afterAll(() => folders.forEach((folder) => rmSync(folder, { recursive: true, force: true })));

function folderWith(files: Readonly<Record<string, string>>): string {
  const folder = mkdtempSync(path.join(tmpdir(), 'kubelab-folder-'));
  folders.push(folder);
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), text);
  }
  return folder;
}

test('a folder of images must exist and have small YAML files', () => {
  expect(() => readImageFolder(folderWith({ 'a.txt': '' }))).toThrow(': no file there ends in .yaml or .yml');
  expect(() => readImageFolder(path.join(folderWith({}), 'none'))).toThrow('none cannot be read: ENOENT');
  expect(() => readImageFolder(folderWith({ 'a.yml': ' '.repeat(1_000_001) }))).toThrow(/a\.yml: larger than 1 MB$/);
});

test('only the submission for a milestone keeps its .env files', () => {
  const folder = folderWith({ 'k8s/.env': 'A=1', '.DS_Store': '', '.env/bin/python': '' });
  expect([readSubmitted(folder, { project: {} }).files, readSubmitted(folder, {}).files]).toEqual([
    { 'k8s/.env': 'A=1' },
    {},
  ]);
});

test('a submission is read in order, without hidden files and those of tools', () => {
  const folder = folderWith({
    'b.sh': 'b',
    'a/c.txt': 'longer',
    '.git/x': '',
    'node_modules/x': '',
    '__MACOSX/x': '',
    'big.png': 'x'.repeat(3_000_000),
  });
  const { files, ignored } = readFolder(folder);
  expect([Object.entries(files), ignored]).toEqual([
    [
      ['a/c.txt', 'longer'],
      ['b.sh', 'b'],
    ],
    ['big.png'],
  ]);
  expect(() => readFolder(folder, (name) => name.endsWith('png'))).toThrow('is too large: it may have at most');
  expect(() => readFolder(path.join(folder, 'b.sh'))).toThrow('b.sh" is not a folder');
});

test('a lesson is named by its folder or by its file', () => {
  const folder = folderWith({ 'lesson.yaml': '' });
  expect([folderOf(folder), folderOf(path.join(folder, 'lesson.yaml'))]).toEqual([folder, folder]);
  expect(() => folderOf(path.join(folder, 'none'))).toThrow(
    'is no folder with a lesson.yaml, and no lesson of the course',
  );
});

test.for<[number, number, string]>([
  [0o700, 0o644, ''],
  [0o755, 0o600, ''],
  [0o710, 0o640, 'read ca.key'],
  [0o702, 0o600, 'replace the keys'],
])('a directory with mode %i and a key with mode %i let others: %s', needsUnix, ([ofFolder, ofKey, risk]) => {
  const folder = folderWith({ 'ca.key': '', 'ca.crt': '' });
  chmodSync(path.join(folder, 'ca.key'), ofKey);
  chmodSync(folder, ofFolder);
  expect(
    modeWarnings(folder)
      .map((text) => /can (.*?) in /.exec(text)?.[1])
      .join(),
  ).toBe(risk);
});
