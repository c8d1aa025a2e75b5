// Tests the mistakes of Flux and Argo CD objects, each beside its nearest correct forms.
import { expect, test } from 'vitest';
import {
  argoText as argo,
  configMapText as map,
  deploymentText,
  fluxText as flux,
  projectWith,
  type Texts,
} from '../../../testing/fixtures/project-files.ts';
import { lineAt } from '../../validation/picture/excerpt.ts';
import { ownerMistakes } from './owner-mistakes.ts';

const deep = { 'apps/web/a.yaml': map('a') };
const twice = { 'one/a.yaml': deploymentText('a'), 'two/a.yaml': deploymentText('a') };
const pair = (spec: object = {}): string => argo('one', { path: 'one' }) + argo('two', { path: 'two' }, spec);
const source = (namespace: string): string =>
  `---\napiVersion: source.toolkit.fluxcd.io/v1\nkind: HelmRepository\nmetadata: {name: charts, namespace: ${namespace}}\n`;
const release = (more = ''): string =>
  `apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: db, namespace: eu}\nspec: {chart: {spec: {chart: pg, sourceRef: {kind: HelmRepository, name: charts${more}}}}}\n`;
const inBoth = (text: string): Texts => ({ 'one/a.yaml': text, 'two/a.yaml': text });

test.each<[string, string, Texts, string?]>([
  ['a root without recurse', argo('root', { path: 'apps' }), deep, 'applies-nothing entry.yaml:8'],
  ['a root with recurse', argo('root', { path: 'apps', directory: { recurse: true } }), deep],
  [
    'a pattern that matches nothing',
    argo('root', { path: 'apps/web', directory: { include: '*.yml' } }),
    deep,
    'applies-nothing entry.yaml:10',
  ],
  ['a root in Jsonnet', argo('root', { path: 'apps' }), { ...deep, 'apps/main.jsonnet': '{}' }],
  ['a root with a plugin', argo('root', { path: 'apps', plugin: {} }), deep],
  ['a root with a comment', `# kubelab-ignore-file: applies-nothing\n${argo('root', { path: 'apps' })}`, deep],
  ['two Applications', pair(), twice, 'duplicate-object two/a.yaml:2'],
  ['two Applications for one folder', pair().replace('path: two', 'path: one'), twice, 'duplicate-object one/a.yaml:2'],
  [
    'a folder inside that of another owner',
    flux('all', 'apps') + flux('web', 'apps/web'),
    deep,
    'duplicate-object apps/web/a.yaml:2',
  ],
  ['two namespaces', pair({ destination: { namespace: 'eu' } }), twice],
  [
    'a cluster-wide object in two namespaces',
    pair({ destination: { namespace: 'eu' } }),
    inBoth(map('a').replace('ConfigMap', 'PersistentVolume')),
    'duplicate-object two/a.yaml:2',
  ],
  ['two destinations', pair({ destination: { name: 'far' } }), twice],
  ['dev and prod', argo('web-dev', { path: 'one' }) + argo('web-prod', { path: 'two' }), twice],
  ['two clusters', '', { ...twice, 'clusters/a/a.yaml': flux('one', 'one'), 'clusters/b/a.yaml': flux('two', 'two') }],
  ['a shared Namespace', pair(), inBoth(map('a').replace('ConfigMap', 'Namespace'))],
  ['a shared hook', pair(), inBoth(map('a\n  annotations: {argocd.argoproj.io/hook: PreSync}'))],
  [
    'a source in another namespace',
    release(', namespace: ops') + source('eu'),
    {},
    'source-in-other-namespace entry.yaml:4',
  ],
  [
    'a source of another owner',
    flux('one', 'one') + flux('two', 'two'),
    { 'one/a.yaml': source('ops'), 'two/a.yaml': release() },
    'source-in-other-namespace two/a.yaml:4',
  ],
  [
    'a source that its owner moves',
    flux('one', 'one', { targetNamespace: 'eu' }),
    { 'one/a.yaml': release() + source('ops') },
  ],
  ['a source in both namespaces', release() + source('ops') + source('eu'), {}],
  ['a source that is made elsewhere', release(), {}],
])('judges %s', (_, entry, texts, expected = '') => {
  const project = projectWith({ 'entry.yaml': entry, ...texts });
  const found = ownerMistakes(project, []).map(
    ({ name, place: { path, start } }) =>
      `${name} ${path.replace('/shop/', '')}:${lineAt(project.files.text(path) ?? '', start)}`,
  );
  expect(found.join()).toBe(expected);
  expect(ownerMistakes(project, expected.split(' '))).toEqual([]);
});
