// Tests the files of a revision, with the real git.
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test, vi } from 'vitest';
import { GitRepository } from '../../../testing/fixtures/git-repository.ts';
import { listFiles } from '../../project/files/listing.ts';
import { findRevision } from './find-revision.node.ts';
import { revisionFiles } from './revision-files.node.ts';
import type { Revision, RevisionFiles } from './revision-types.ts';

function read(
  { top }: Pick<GitRepository, 'top'>,
  name = 'HEAD',
): RevisionFiles & { texts: Record<string, string | undefined> } {
  const files = revisionFiles(findRevision(top, name) as Revision);
  const paths = listFiles(files, top).paths.filter((each) => !each.includes('/.git'));
  return { ...files, texts: Object.fromEntries(paths.map((each) => [each.slice(top.length + 1), files.text(each)])) };
}

const utf16 = (text: string): Uint8Array => Buffer.from(`\ufeff${text}`, 'utf16le');

test.each(['sha1', 'sha256'])(
  'has the old files with any name and encoding, and none of the new ones (%s)',
  (format) => {
    const old = { 'größe 日本/-a b.yaml': 'ü', 'gone/deep/file': 'gone', same: 'same', empty: '' };
    const repository = new GitRepository('init', `--object-format=${format}`).commit({ ...old, wide: utf16('ä') });
    repository
      .commit({ gone: undefined, 'new/file': 'new', wide: 'b' })
      .write({ 'größe 日本/-a b.yaml': 'x', empty: 'x', untracked: 'x' });
    const files = read(repository, 'HEAD~');
    expect(files.texts).toEqual({ ...old, wide: 'ä' });
    expect(files.names(repository.top)).toContain('.git');
    expect(
      ['same', 'new', 'untracked', '../config'].map((name) => files.statusOf(`${repository.top}/${name}`)).join(),
    ).toBe('tracked,tracked,untracked,outside');
  },
);

test('takes ignored files from the disk, except in a new folder', () => {
  const repository = new GitRepository().commit({ '.gitignore': '*.tgz\n.env\n', 'a/Chart.yaml': 'a' });
  const files = read(
    repository.write({ 'a/charts/db.tgz': 'db', '.env': 'env', 'b/Chart.yaml': 'b', 'b/charts/db.tgz': 'db' }),
  );
  expect(files.texts).toEqual({ 'a/Chart.yaml': 'a', 'a/charts/db.tgz': 'db', '.env': 'env' });
  expect(files.borrowed()).toEqual([`${repository.top}/.env`, `${repository.top}/a/charts/db.tgz`]);
});

test("today's archive of a dependency does not pass for its old version", () => {
  const chart = (...more: readonly string[]): string =>
    `dependencies: [{ name: same, version: 1.0.0 }, { name: lib, repository: "file://../lib" }, ${more.join()}]`;
  const repository = new GitRepository().commit({
    '.gitignore': '*.tgz',
    'lib/file': 'old',
    'a/Chart.yaml': chart('{ name: db, version: 0.9.0 }'),
  });
  repository.write({ 'a/Chart.yaml': chart('{ name: db, version: 1.0.0 }', '{ name: added }') });
  for (const name of ['same', 'lib', 'db', 'added']) repository.write({ [`a/charts/${name}-1.0.0.tgz`]: name });
  const unread = (): readonly string[] =>
    read(repository)
      .unread()
      .map((each) => path.basename(each.path));
  expect(read(repository).names(`${repository.top}/a/charts`)).toEqual([
    'db-1.0.0.tgz',
    'lib-1.0.0.tgz',
    'same-1.0.0.tgz',
  ]);
  expect(unread()).toEqual(['db-1.0.0.tgz']);
  repository.write({ 'lib/file': 'new' });
  expect(unread()).toEqual(['db-1.0.0.tgz', 'lib-1.0.0.tgz']);
});

test('line ends differ only if Git stores the difference', () => {
  const repository = new GitRepository()
    .commit({ same: 'a\nb\n', edited: 'a\nb\n', real: 'a\n' })
    .commit({ real: 'a\r\n' });
  const clone = new GitRepository('clone', '--config', 'core.autocrlf=true', repository.top).write({
    edited: 'a\r\nc\r\n',
  });
  expect(read(clone, 'HEAD~').texts).toEqual({ same: 'a\r\nb\r\n', edited: 'a\r\nb\r\n', real: 'a\n' });
});

test.skipIf(process.platform === 'win32')('follows the links of the revision, and a link into the repository', () => {
  const repository = new GitRepository().write({ 'a/file': 'a', 'b/file': 'b' });
  const { top } = repository;
  const links = { current: 'a', 'b/up': '../current/file', loop: 'loop', out: '../config', '../alias': 'repository/a' };
  for (const [name, target] of Object.entries(links)) symlinkSync(target, `${top}/${name}`);
  repository.commit().write({ current: undefined, 'a/file': 'edited' });
  symlinkSync('b', `${top}/current`);
  const files = read(repository);
  expect(['current/file', 'b/up', 'loop', '../alias/file'].map((name) => files.text(path.join(top, name)))).toEqual([
    'a',
    'a',
    undefined,
    'a',
  ]);
  expect(files.realPath?.(`${top}/out`)).toBe(path.join(top, '../config'));
});

test('reads a worktree, and leaves out what a sparse checkout does', () => {
  const { top } = new GitRepository().commit({ 'a/file': 'a', 'a/gone': 'gone', 'b/file': 'b' });
  const worktree = new GitRepository('-C', top, 'worktree', 'add');
  worktree.git('sparse-checkout', 'set', 'a');
  expect(read(worktree.write({ 'a/file': 'x', 'a/gone': undefined })).texts).toEqual({
    'a/file': 'a',
    'a/gone': 'gone',
  });
});

test('reads a submodule at its old commit, and names a changed one that is not checked out', () => {
  const library = new GitRepository().commit({ file: 'old' });
  const repository = new GitRepository();
  repository.git('submodule', 'add', library.top, 'base');
  repository.commit().write({ 'base/file': 'new' }).git('-C', 'base', 'commit', '--all', '--message', 'new');
  expect(read(repository.commit(), 'HEAD~').texts).toEqual({ 'base/file': 'old' });
  const { top } = new GitRepository('clone', repository.top);
  expect(read({ top }).unread([top])).toEqual([]);
  expect(read({ top }, 'HEAD~').unread([top])).toEqual([{ path: `${top}/base`, reason: 'submodule' }]);
  expect(read({ top }, 'HEAD~').unread([`${top}/other`])).toEqual([]);
});

test('runs no program of the repository, and names the filtered files that have changed', () => {
  const repository = new GitRepository();
  repository.git('config', 'filter.crypt.clean', 'tr a-z A-Z');
  const pointer = `version https://git-lfs.github.com/spec/v1\noid sha256:${createHash('sha256').update('large').digest('hex')}\nsize 5\n`;
  const secrets = { 'same.key': 'one', 'committed.key': 'one', 'edited.key': 'one' };
  repository.commit({ '.gitattributes': '*.key filter=crypt diff=crypt\n', ...secrets, lfs: pointer, plain: 'one' });
  repository
    .commit({ 'committed.key': 'other' })
    .write({ 'edited.key': 'other', lfs: 'large', plain: 'other', added: '' });
  for (const key of ['filter.crypt.clean', 'filter.crypt.smudge', 'diff.crypt.textconv', 'core.fsmonitor'])
    repository.git('config', key, `echo > "${repository.top}/ran"`);
  const index = readFileSync(`${repository.top}/.git/index`);
  const files = read(repository, 'HEAD~');
  expect(files.texts).toMatchObject({ 'same.key': 'one', lfs: 'large', plain: 'one' });
  expect(files.unread()).toEqual(
    ['committed', 'edited'].map((name) => ({ path: `${repository.top}/${name}.key`, reason: 'filter' })),
  );
  expect(existsSync(`${repository.top}/ran`)).toBe(false);
  expect(readFileSync(`${repository.top}/.git/index`)).toEqual(index);
});

test('fetches nothing into a partial clone', () => {
  const origin = new GitRepository().commit({ 'a.yaml': 'old', 'b.yaml': 'same' }).commit({ 'a.yaml': 'new' });
  origin.git('config', 'uploadpack.allowFilter', 'true');
  const clone = new GitRepository('clone', '--filter=blob:none', pathToFileURL(origin.top).href);
  const packs = readdirSync(`${clone.top}/.git/objects/pack`);
  expect(read(clone, 'HEAD~').unread()).toEqual([{ path: `${clone.top}/a.yaml`, reason: 'partial clone' }]);
  expect(readdirSync(`${clone.top}/.git/objects/pack`)).toEqual(packs);
  clone.git('diff', '--stat', 'HEAD~');
  expect(read(clone, 'HEAD~').texts).toEqual({ 'a.yaml': 'old', 'b.yaml': 'same' });
});

test('starts few processes for many changed files', () => {
  const version = (text: string): Record<string, string> =>
    Object.fromEntries(Array.from({ length: 200 }, (_, index) => [`app-${index}/a.yaml`, text + index]));
  const repository = new GitRepository().commit(version('old')).write(version('new'));
  const trace = path.join(repository.top, '../trace');
  vi.stubEnv('GIT_TRACE', trace);
  expect(read(repository).texts).toEqual(version('old'));
  expect(readFileSync(trace, 'utf8').match(/built-in: git/g)?.length).toBeLessThan(10);
});
