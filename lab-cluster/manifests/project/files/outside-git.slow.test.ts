// Holds the ignored files against the answers of Git itself.
import { expect, test } from 'vitest';
import { filesInMemory } from '../../../clients/rendering/files-in-memory.ts';
import { GitRepository } from '../../../testing/fixtures/git-repository.ts';
import { diskFiles } from '../../sources/disk-files.node.ts';
import { askGit } from '../../sources/git/working-tree.node.ts';
import { outsideGit } from './outside-git.ts';

const NAMES = [
  'a.yaml',
  'keep.yaml',
  'out/a.yaml',
  'out/keep.yaml',
  'app/a.yaml',
  'app/out/b.yaml',
  'app/b.yaml',
  'local.yaml',
  'LOCAL.copy.yaml',
  'app/größe.yaml',
  `${'x'.repeat(140)}/a.yaml`,
  'z/a.yaml',
];
const PATTERNS = {
  '.gitignore': 'a.yaml\r\nout/\r\n!keep.yaml\r\n',
  'app/.gitignore': '*.yaml\n!/a.yaml\n',
  '.git/info/exclude': 'local.*',
};

test.each([
  ['--index-version=2', 'sha1', false],
  ['--index-version=4', 'sha1', false],
  ['--index-version=2', 'sha256', false],
  ['--split-index', 'sha1', false],
  ['--index-version=2', 'sha1', true],
])('agrees with Git for an index with %s and %s, and core.ignorecase=%s', (flag, hash, ignoresCase) => {
  const repository = new GitRepository('init', `--object-format=${hash}`).write({
    ...PATTERNS,
    ...Object.fromEntries(NAMES.map((name) => [name, ''])),
  });
  repository.git('add', '--force', ...NAMES.slice(-3));
  repository.git('add', '--force', '--intent-to-add', 'out/a.yaml');
  repository.git('update-index', ...flag.split('='));
  repository.git('config', 'core.ignorecase', String(ignoresCase));
  const ignored = repository.git('ls-files', '--others', '--ignored', '--exclude-standard').split('\n');
  for (const outside of [outsideGit(diskFiles(), {}), outsideGit(diskFiles(), { askGit })])
    expect(NAMES.filter((name) => outside(`${repository.top}/${name}`) === 'ignored').sort()).toEqual(ignored);
});

test('a project in a subfolder follows its repository, unless it is sealed or ignored as a whole', () => {
  const { top } = new GitRepository().write({
    '.gitignore': 'old.yaml\nscratch/',
    'app/old.yaml': '',
    'scratch/app/old.yaml': '',
  });
  const verdict = (folder: string, isSealed?: true) =>
    outsideGit(diskFiles(), { project: `${top}/${folder}`, isSealed })(`${top}/${folder}/old.yaml`);
  expect([verdict('app'), verdict('app', true), verdict('scratch/app')]).toEqual(['ignored', undefined, undefined]);
});

test('ignores nothing in a copy without Git, or with a damaged index', () => {
  const files = { '/a/.gitignore': 'b.yaml', '/a/b.yaml': '' };
  const damaged = { ...files, '/a/.git/index': 'DIRC\0\0\0\x02\x7f\0\0\0' };
  expect([files, damaged].map((each) => outsideGit(filesInMemory(each), {})('/a/b.yaml'))).toEqual([
    undefined,
    undefined,
  ]);
});

test('skips patterns that would crash or stall the search, and follows the others', () => {
  const deep = `/a/${'d/'.repeat(40)}b.yaml`;
  const patterns = ['x'.repeat(100_000), `${'**/d/'.repeat(14)}e`, 'b.yaml'].join('\n');
  expect(outsideGit(filesInMemory({ '/a/.git/HEAD': '', '/a/.gitignore': patterns, [deep]: '' }), {})(deep)).toBe(
    'ignored',
  );
});

test('takes an index with an impossibly long path as damaged', () => {
  const index = `DIRC\0\0\0\x02\0\0\0\x01${'\0'.repeat(62)}${'d/'.repeat(3000)}\0`;
  const files = { '/a/.gitignore': 'b.yaml', '/a/b.yaml': '', '/a/.git/index': index };
  expect(outsideGit(filesInMemory(files), {})('/a/b.yaml')).toBeUndefined();
});
