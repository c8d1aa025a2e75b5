// Tests the root, the errors, the notes and the picture of a project.
import { expect, test } from 'vitest';
import {
  appliedNames,
  argoText,
  chartFiles,
  configMapText as map,
  deploymentText as app,
  projectWith,
  type Texts,
} from '../../testing/fixtures/project-files.ts';
import { projectNotes } from './project-notes.ts';
import { projectObjects } from './project-picture.ts';
import type { ProjectRequest } from './project-types.ts';
import { readProject } from './read-project.ts';
import { releaseOf } from './release.ts';

test.each<readonly [string, Partial<ProjectRequest>, string]>([
  ['.git/HEAD', {}, '/shop'],
  ['.git', {}, '/shop'],
  ['a/.kubelab/config.yaml', { project: '/shop' }, '/shop/a'],
  ['.git', { project: '/shop/a' }, '/shop/a'],
  ['.gitignore', { workingFolder: '/shop' }, '/shop'],
  ['.gitignore', { workingFolder: '/shop/a' }, '/shop/a/b'],
  ['notes', { workingFolder: '/shop', project: '/other' }, '/shop/a/b'],
])('finds the root by %s with %j', (sign, request, root) => {
  expect(projectWith({ [sign]: '', 'a/b/c.yaml': map('c') }, { paths: ['/shop/a/b/c.yaml'], ...request }).root).toBe(
    root,
  );
});

test.each<readonly [Texts, number]>([
  [{}, 0],
  [{ '.git': '' }, 1],
  [{ '.git': '', '.kubelab/config.yaml': 'exclude: [web]' }, 0],
])('searches Dockerfiles beside a single file with %j', (more, count) => {
  const texts = { ...more, 'a.yaml': app('web', 'team/web'), 'web/Dockerfile': 'FROM scratch' };
  expect(projectWith(texts, { paths: ['/shop/a.yaml'] }).images().matches).toHaveLength(count);
});

test('reads a chart once, gives applications unique names, and counts other files', () => {
  const texts = {
    ...chartFiles('a/web', map('a')),
    ...chartFiles('b/web', map('b')),
    'a/web/ct.yaml': 'a: b',
    'a/web/empty.yaml': '# none',
  };
  expect(
    projectWith(texts, { paths: ['/shop/a/web', '/shop/a/web/values.yaml', '/shop/b/web/Chart.yaml'] }),
  ).toMatchObject({
    applications: [{ name: 'web' }, { name: 'web (2)' }],
    otherFiles: ['/shop/a/web/ct.yaml'],
    folders: ['/shop/a/web', '/shop/a/web/templates'],
  });
});

test('the request wins over the config', () => {
  const texts = {
    'dev/a.yaml': app('a'),
    'prod/b.yaml': app('b'),
    'c/c.yaml': app('c'),
    '.kubelab/config.yaml': 'namespace: eu\nprefer: [prod]\nexclude: [c]',
  };
  const projects = [{}, { namespace: 'us', prefer: ['dev'] }, { paths: ['/shop/c'] }].map((request) =>
    projectWith(texts, request),
  );
  expect(projects.map((project) => [project.namespace, ...appliedNames(project)].join())).toEqual([
    'eu,b',
    'us,a',
    'eu,c',
  ]);
});

test('reports missing paths, links out and flags without a chart', () => {
  const { files } = projectWith({ 'a.yaml': map('a'), 'b/b.yaml': map('b') });
  const request = { paths: ['/shop', '/none'], chart: { valueFiles: [], set: ['a=b'], release: undefined } };
  expect(readProject(request, { ...files, realPath: (path) => path.replace('/shop/', '/far/') }).errors).toEqual([
    '"/shop/b" is a link out of its folder, so it is not read',
    '"/shop/a.yaml" is a link out of its folder, so it is not read',
    'the path "/none" does not exist, or cannot be read',
    '--values, --set and --release are for a Helm chart, and the arguments have none',
  ]);
});

test('notes what is chosen, left out and made up', () => {
  const texts = {
    'dev/a.yaml': app('a', 'nginx:${TAG}'),
    'prod/a.yaml': app('a', 'nginx:${OTHER}'),
    'docs/b.yaml': app('b'),
    'more/kustomization.yaml': 'resources: [https://example.com/a]',
    ...chartFiles('db', map('{{ required "" .Values.site }}')),
    'db/ci/a.yaml': 'site: a',
  };
  expect(projectNotes(projectWith(texts))).toEqual([
    'Other versions, not used: prod/a.yaml. Used instead: dev/a.yaml. Name a folder to choose another, or set `prefer` in .kubelab/config.yaml.',
    'Examples and test data, not used: docs/b.yaml.',
    'Required values are taken from: db/ci/a.yaml.',
    'Not in this repository, so left out: https://example.com/a.',
    'Filled with made-up values: ${TAG}.',
  ]);
});

const inNamespaces = projectWith({
  'a.yaml': [
    ['eu', 'chart'],
    ['us', 'chart'],
    ['uk', 'web'],
  ]
    .map(([namespace = '', path]) => argoText(namespace, { path }, { destination: { namespace } }))
    .join(''),
  ...chartFiles('chart', map('a')),
  'web/b.yaml': `${map('${THE_LONG_NAME:-b}')}---\n${map('c')}---\n${map('d').replace('ConfigMap', 'Namespace')}`,
});

test('draws and applies each object in the namespace of its application', () => {
  const drawn = projectObjects(inNamespaces).drawn.objects.filter(({ object }) => object.kind === 'ConfigMap');
  expect(drawn.map(({ object: { metadata } }) => `${metadata.namespace}/${metadata.name}`)).toEqual([
    'eu/a',
    'us/a',
    'uk/b',
    'uk/c',
  ]);
  expect(appliedNames(inNamespaces)).toEqual(['eu/a', 'us/a', 'uk/b', 'uk/c', 'd']);
});

test('places a field behind a placeholder, and offers only an unchanged document for repairs', () => {
  const places = ['b', 'c'].map((name) =>
    releaseOf(inNamespaces).placeOf({ kind: 'ConfigMap', namespace: 'uk', name }, ['data']),
  );
  expect(places).toMatchObject([
    { line: 5, document: undefined },
    { line: 11, document: { start: 82, end: 142 } },
  ]);
});
