// Tests the listing of a folder, patterns, and which files belong to other tools.
import { expect, test } from 'vitest';
import { filesInMemory } from '../../../clients/rendering/files-in-memory.ts';
import { cached, listFiles } from './listing.ts';
import { isMeantForCluster } from './other-tools.ts';
import { excludeTest, sourceIgnoreVerdict, isKeptOut } from './ignore-patterns.ts';
import { pathInside } from './patterns.ts';

const files = filesInMemory(
  Object.fromEntries(['c.yaml', 'b/x.go', 'a', 'node_modules/y', '.git/z'].map((name) => [`/r/${name}`, ''])),
);

test("lists files in kubectl's order, up to a limit", () => {
  expect(listFiles(files, '/r')).toEqual({
    paths: ['/r/a', '/r/b/x.go', '/r/c.yaml'],
    folders: ['/r', '/r/b'],
    linksOut: [],
    isCut: false,
  });
  expect(listFiles(files, '/r', { limit: 3 })).toMatchObject({ paths: ['/r/a'], isCut: true });
  expect(listFiles(files, '/r', { isExcluded: (path) => path === '/r/b' }).paths).toEqual(['/r/a', '/r/c.yaml']);
});

test.each([
  ['/r/b', '/private', ['/r/b']],
  ['/r/b', '/r', []],
  ['/r/a', '?', ['/r/a']],
])('does not follow a link from %s to %s', (link, target, expected) => {
  const { paths, linksOut } = listFiles({ ...files, realPath: (path) => (path === link ? target : path) }, '/r');
  expect([paths.length, linksOut]).toEqual([2, expected]);
});

test('computes a cached value once', () => {
  let count = 0;
  expect(['a', 'b', 'a'].map(cached((_: string) => ++count))).toEqual([1, 2, 1]);
});

test.each([
  ['./b/', 'C:/r/a/b'],
  ['..', 'C:/r'],
  ['..\\b', 'C:/r/b'],
  ['..\\..\\b', undefined],
  ['../../r', undefined],
])('resolves %s inside the root', (written, path) => {
  expect(pathInside('C:/r', written, 'C:/r/a')).toBe(path);
});

test.each([
  ['*.yaml', true],
  ['a/', true],
  ['/b.yaml', false],
  ['/a/*.yaml', true],
  ['a/**/b.yaml', true],
  ['*.yaml !b.yaml', false],
  ['a !b.yaml', false],
  ['* !a/', false],
  ['b.yaml/', false],
  ['./a', true],
  ['*.{yml,yaml}', true],
  ['[', false],
  ['', false],
])('the patterns %j ignore a/b.yaml: %s', (patterns, isIgnored) => {
  expect(['/r/a/b.yaml', '/s/a/b.yaml'].map(excludeTest('/r', patterns.split(' ')))).toEqual([isIgnored, false]);
});

test('a file is kept out if it has an example, or if Git ignores it', () => {
  const own = filesInMemory({ '/r/a/key.example.yaml': '', '/r/.gitignore': '.env', '/.gitignore': '*' });
  expect(['key.yaml', '.env', 'web.yaml'].map((name) => isKeptOut(own, '/r', `/r/a/${name}`))).toEqual([
    true,
    true,
    false,
  ]);
});

test.each([
  ['apiVersion: v1alpha1\nkind: VolumeConfig\nname: EPHEMERAL', false],
  ['kind: role\nversion: v3\nmetadata: {name: a}\nspec: {}', false],
  ['apiVersion: eksctl.io/v1alpha5\nkind: ClusterConfig\nmetadata: {name: a}', false],
  ['apiVersion: tool/v1\nkind: Pipeline\nspec: {}', false],
  ['kind: pipeline\nmetadata: {}\nspec: {}', false],
  ['apiVersion: 1\nmetadata: {}', false],
  ['apiVersion: 2\nkind: Job', false],
  ['services: {}', false],
  ['- k8s:\n    definition: {apiVersion: v1, kind: Pod}', false],
  ['apiVersion: a\nkind: Tool\n[', false],
  ['kind: Job\n[', false],
  ['apiVersion: v1\nkind: Pood', true],
  ['Kind: Pod\nmetadata: {}', true],
  ['apiVersion: apps/v1\nmetdata: {}\nkind:', true],
  ['kind: Issuer\nmetadata: {}\nspec: {}', true],
  ['apiVersion: example.com/v1\nkind: Issuer\nspec: {}', true],
  ['apiVersion:v1\nkind:Pod', true],
  ['a: b\n apiVersion: v1\n kind: Pod', true],
  ['kind: ENC[AES256_GCM]', true],
  ['[{"apiVersion": "v1", "kind": "Pod"}]', true],
  ['a: b\n---\n{apiVersion: v1, kind: Pod}', true],
  ['apiVersion: v1\nk\0ind: Pod', true],
])('%j is meant for a cluster: %s', (text, expected) => {
  expect(isMeantForCluster(text)).toBe(expected);
});

test('Flux can re-include a file inside an ignored folder', () => {
  const verdictOn = sourceIgnoreVerdict('/r', ['# Only production', '/*', '!/clusters/prod/', '']);
  const paths = ['/r/clusters/prod/a.yaml', '/r/clusters/dev/a.yaml', '/s/a.yaml'];
  expect(paths.map(verdictOn)).toEqual([false, true, undefined]);
});
