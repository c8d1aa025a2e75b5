// Tests which files form the application that the editor or the terminal rehearses.
import { expect, test } from 'vitest';
import { filesInMemory } from '../../../clients/rendering/files-in-memory.ts';
import { readApplication } from './read-application.ts';

const map = (name: string): string => `apiVersion: v1\r\nkind: ConfigMap\r\nmetadata:\r\n  name: ${name}\r\n`;
const chartIn = (folder: string) => ({
  [`${folder}/Chart.yaml`]: 'apiVersion: v2\nname: c\nversion: 1.0.0\n',
  [`${folder}/templates/a.yaml`]: map('{{ .Release.Name }}'),
});
const files = filesInMemory({
  ...chartIn('/w/app/shop'),
  ...chartIn('/w/old'),
  '/w/app/deep/a.yaml': map('a'),
  '/w/app/package.json': '{}',
  '/w/app/base/kustomization.yaml': 'resources: [parts/b.yaml]',
  '/w/app/base/parts/b.yaml': map('b'),
  '/w/app/prod/kustomization.yaml': 'resources: [../base]',
  '/w/test/kustomization.yaml': 'resources: [../app/base]',
});

test('takes the manifests, charts and overlays of a folder once, and no file of another tool', () => {
  expect(readApplication({ paths: ['/w/app'], from: [] }, files)).toMatchObject({
    errors: [],
    sources: [
      { path: '/w/app/deep/a.yaml', text: map('a').replaceAll('\r', '') },
      { rendered: { source: { path: '/w/app/prod' } } },
      { rendered: { source: { path: '/w/app/shop' } } },
    ],
  });
});

test('gives both versions of a chart the same release', () => {
  expect(readApplication({ paths: ['/w/app/shop/templates/a.yaml'], from: ['/w/old'] }, files).from).toMatchObject([
    { release: 'shop' },
  ]);
});

test('takes the config, and only the missing parts of the version that it chooses', () => {
  const overlay = (name: string): string => `resources:\n  - ../base\n  - https://example.com/${name}.yaml`;
  const project = filesInMemory({
    '/p/.kubelab/config.yaml':
      'namespace: shop\nprefer: [prod]\nneeds: { Secret/a: false }\nflags: { test: { ignore: [no-budget, no-prestop] } }',
    '/p/base/kustomization.yaml': 'resources: [a.yaml]',
    '/p/base/a.yaml': map('a'),
    '/p/dev/kustomization.yaml': overlay('dev'),
    '/p/prod/kustomization.yaml': overlay('prod'),
  });
  expect(readApplication({ paths: ['/p'], from: [] }, project)).toMatchObject({
    errors: [],
    namespace: 'shop',
    needs: { 'Secret/a': false },
    ignoredByConfig: ['no-budget', 'no-prestop'],
    leftOut: [{ type: 'remote base', place: { path: '/p/prod/kustomization.yaml', line: 3 } }],
    notes: [expect.stringContaining('not used: dev'), expect.stringContaining('prod.yaml')],
  });
});

test('refuses a path that does not exist', () => {
  expect(readApplication({ paths: ['/w/none.yaml'], from: [] }, files).errors).toEqual([
    expect.stringContaining('does not exist'),
  ]);
});

test.each(['/w/app/deep', '/w/app/deep/a.yaml'])('refuses a folder in which %s is a link out of it', (link) => {
  const linked = { ...files, realPath: (path: string) => path.replace(link, '/private') };
  expect(readApplication({ paths: ['/w/app'], from: [] }, linked).errors).toContainEqual(
    expect.stringContaining(`"${link}" is a link`),
  );
});

test('refuses a values file that does not exist, as the command does', () => {
  const chart = { valueFiles: ['/w/none.yaml'], set: [], release: undefined };
  expect(readApplication({ paths: ['/w/old'], from: [], chart }, files).errors).toEqual([
    'error: --values: "/w/none.yaml" is no file that can be read',
  ]);
});

test('an overlay in the folder of a shared link finds no base outside it', () => {
  const two = filesInMemory({
    '/link/kustomization.yaml': 'resources: [../mine]',
    '/mine/kustomization.yaml': 'configMapGenerator: [{ name: private }]',
  });
  const texts = ([undefined, true] as const).flatMap((isSealed) =>
    readApplication({ paths: ['/link'], from: [], project: '/link', isSealed }, two).sources.map(
      (source) => 'rendered' in source && source.rendered.text().includes('private'),
    ),
  );
  expect(texts).toEqual([true, false]);
});
