// Tests how the command reads folders of images, lessons and submissions, and what it says about the modes of a data
// directory.
import { chmodSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { needsUnix } from '../testing/skip.ts';
import { modeWarnings } from './access-warnings.ts';
import { readImageFolder, readUserImages } from './image-folder.ts';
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

const imageFile = (page: string): string => `image: teacher/demo\nports: [80]\npage: ${page}\n`;

test("a project's image files are read for any path in it, and those of --images come later", () => {
  const top = folderWith({ '.git/HEAD': '', '.kubelab/images/a.yaml': imageFile('own'), 'labs/one/pod.yaml': '' });
  const pages = (given: string | undefined, file: string): unknown =>
    readUserImages(given, [path.join(top, file)]).map(({ page }) => page?.trim());
  expect([pages(undefined, '.'), pages(undefined, 'labs/one/pod.yaml')]).toEqual([['own'], ['own']]);
  expect(pages(folderWith({ 'a.yaml': imageFile('given') }), 'labs')).toEqual(['own', 'given']);
});

test('image files above the project are not read, and an empty folder is no error', () => {
  const top = folderWith({
    '.kubelab/images/a.yaml': imageFile('outer'),
    'first/.git/HEAD': '',
    'second/.kubelab/images/README.md': '',
  });
  for (const name of ['first', 'second']) expect(readUserImages(undefined, [path.join(top, name)])).toEqual([]);
});

test("a mistake in a project's image file is an error that names the file", () => {
  const top = folderWith({ '.kubelab/images/a.yaml': 'image: teacher/demo\nprots: [80]\n' });
  expect(() => readUserImages(undefined, [top])).toThrow(/a\.yaml: .*prots/);
});

test("a link to a project's image files is followed only with --images", () => {
  const top = folderWith({ '.kubelab/config.yaml': '' });
  const link = path.join(top, '.kubelab/images');
  symlinkSync(folderWith({ 'a.yaml': imageFile('linked') }), link, 'junction');
  expect(() => readUserImages(undefined, [top])).toThrow('images is a link');
  expect(readUserImages(link, [top])).toHaveLength(1);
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
