// Tests which applications a folder has, and which of them share a cluster.
import { expect, test } from 'vitest';
import {
  appliedNames,
  argoText,
  chartFiles,
  configMapText as map,
  deploymentText as app,
  fluxText,
  projectWith,
  type Texts,
} from '../../../testing/fixtures/project-files.ts';
import type { Project } from '../project-types.ts';
import { isVendored } from './vendored.ts';

const choices = ({ applications }: Project): string =>
  applications
    .map(({ name, reason, alternativeTo }) =>
      reason === undefined ? name : `${name} [${reason === 'version' ? alternativeTo : reason}]`,
    )
    .join(', ');
const both = (...texts: readonly string[]): string => texts.join('---\n');
const base = { 'base/kustomization.yaml': 'resources: [a.yaml]', 'base/a.yaml': app('web', 'team/web') };
const overlay = (folder: string, more = ''): Texts => ({
  [`${folder}/kustomization.yaml`]: `resources: [../base]\n${more}`,
});
const stages = { ...base, ...overlay('dev'), ...overlay('prod') };
const config = (text: string): Texts => ({ '.kubelab/config.yaml': text });

test.each<readonly [string, Texts, string]>([
  ['folders with different workloads', { 'k8s/a/x.yaml': app('a'), 'k8s/b/x.yaml': app('b') }, 'k8s'],
  ['overlays of environments', stages, 'dev, prod [dev]'],
  ['a preferred environment', { ...stages, ...config('prefer: [prod]') }, 'dev [prod], prod'],
  ['a listed application', { ...stages, ...config('applications: [{path: prod, name: live}]') }, 'dev [unused], live'],
  ['two listed environments', { ...stages, ...config('applications: [{path: prod}, {path: dev}]') }, 'prod, dev'],
  ['a listed base', { ...stages, ...config('applications: [{path: base}]') }, 'dev [unused], prod [unused], base'],
  [
    'a listed folder',
    {
      'a/x.yaml': app('a'),
      'a/y.yaml': map('y'),
      'b.yaml': app('b'),
      ...config('applications: [{path: a, name: one}]'),
    },
    'one, b.yaml [unused]',
  ],
  ['an excluded folder', { ...stages, ...config('exclude: [dev/]') }, 'prod'],
  [
    'overlays with other names',
    { ...base, ...overlay('eu', 'namePrefix: eu-'), ...overlay('us', 'namePrefix: us-') },
    'eu, us [eu]',
  ],
  [
    'services on one base',
    { ...base, ...overlay('a'), ...overlay('b', 'namePrefix: b-\nimages: [{name: team/web, newName: team/b}]') },
    'a, b',
  ],
  [
    'folders of environments',
    { 'aws/a.yaml': app('a'), 'local/b.yaml': app('b') },
    'aws/a.yaml [local/b.yaml], local/b.yaml',
  ],
  [
    'an environment without workloads',
    { 'dev/a.yaml': map('a'), 'prod/b.yaml': app('b') },
    'dev/a.yaml [prod/b.yaml], prod/b.yaml',
  ],
  [
    'files of environments',
    { 'a-dev.yaml': app('a'), 'a-prod.yaml': app('b') },
    'a-dev.yaml, a-prod.yaml [a-dev.yaml]',
  ],
  [
    'settings of environments',
    { 'a-dev.yaml': map('a'), 'a-prod.yaml': map('a') },
    'a-dev.yaml, a-prod.yaml [a-dev.yaml]',
  ],
  ['issuers of environments', { 'a-staging.yaml': map('a'), 'a-prod.yaml': map('b') }, 'shop'],
  [
    'clusters with shared files',
    { 'clusters/a/x.yaml': app('a'), 'clusters/b/x.yaml': app('b'), 'clusters/common/x.yaml': app('c') },
    'clusters, clusters/b/x.yaml [clusters]',
  ],
  [
    'steps of a tutorial',
    { '1/a.yaml': app('a').replace('Deployment', 'Pod'), '2/a.yaml': both(app('a'), app('b')) },
    '1/a.yaml [2/a.yaml], 2/a.yaml',
  ],
  [
    'a preferred step',
    { '1/a.yaml': app('a'), '2/a.yaml': app('a'), ...config('prefer: ["2"]') },
    '1/a.yaml [2/a.yaml], 2/a.yaml',
  ],
  ['versions in one folder', { 'a-v2.yaml': app('a', 'nginx:2'), 'a.yaml': app('a') }, 'a-v2.yaml [a.yaml], a.yaml'],
  [
    'a fuller version in one folder',
    { 'a.yaml': app('a'), 'all.yaml': both(app('a'), map('a')) },
    'a.yaml [all.yaml], all.yaml',
  ],
  ['a copied name with another image', { 'a.yaml': app('a'), 'b.yaml': app('a', 'redis') }, 'shop'],
  [
    'two services with the same database',
    { 'a/x.yaml': both(app('a'), app('db')), 'b/x.yaml': both(app('b'), app('db')) },
    'shop',
  ],
  ['one name in two namespaces', { 'a/x.yaml': app('db', 'redis', 'a'), 'b/x.yaml': app('db', 'redis', 'b') }, 'shop'],
  [
    'one name with and without a namespace',
    { 'a/x.yaml': app('db', 'redis', 'a'), 'b/x.yaml': app('db') },
    'a/x.yaml, b/x.yaml [a/x.yaml]',
  ],
  [
    'the same settings twice',
    { 'a/x.yaml': map('a'), 'b/x.json': '{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a"}}' },
    'a/x.yaml, b/x.json [a/x.yaml]',
  ],
  [
    'a chart beside its plain copy',
    { 'a.yaml': app('a', 'team/web:1'), ...chartFiles('chart', app('b', 'example.com/web:2')) },
    'a.yaml, chart [a.yaml]',
  ],
  ['a chart with the same official image', { 'a.yaml': app('a'), ...chartFiles('chart', app('b')) }, 'a.yaml, chart'],
  [
    'what belongs to a plain copy',
    {
      'k8s/a/x.yaml': app('a'),
      'k8s/x.yaml': map('x'),
      'y.yaml': map('y'),
      ...chartFiles('chart', both(app('a'), app('b'))),
    },
    'k8s/a/x.yaml [chart], k8s/x.yaml [chart], y.yaml, chart',
  ],
  [
    'examples',
    { 'a.yaml': app('a'), 'b.example.yaml': map('b'), 'examples/c.yaml': app('c') },
    'a.yaml, b.example.yaml [example], examples/c.yaml [example]',
  ],
  ['an example of a base', { ...base, ...overlay('example') }, 'base, example [example]'],
  ['a numbered archive', { 'a.yaml': app('a'), '00_archive/c.yaml': app('c') }, '00_archive/c.yaml [example], a.yaml'],
  ['tools for tests', { 'a.yaml': app('a'), 'test_tools/c.yaml': app('c') }, 'a.yaml, test_tools/c.yaml [example]'],
  ['nothing but examples', { 'a.yaml': map('a'), 'examples/c.yaml': app('c') }, 'shop'],
  ['a preferred example', { 'a.yaml': app('a'), 'examples/c.yaml': app('c'), ...config('prefer: [examples]') }, 'shop'],
  [
    'an overlay that is commented out',
    {
      'kustomization.yaml': 'resources:\n- base\n# - more/gone',
      ...base,
      'more/gone/kustomization.yaml': 'resources: []',
      'b.yaml': map('b'),
    },
    'b.yaml [unused], shop, more/gone [unused]',
  ],
  ['a starter', { 'a.yaml': app('a'), 'new/Chart.yaml': 'name: <CHARTNAME>', '{{ name }}/a.yaml': app('b') }, 'a.yaml'],
  [
    'the environment that Argo CD names',
    { ...stages, 'a.yaml': argoText('web', { path: 'prod' }) },
    'a.yaml, web, dev [web]',
  ],
  [
    'two environments in Argo CD',
    { ...stages, 'a.yaml': argoText('b', { path: 'prod' }) + argoText('a', { path: 'dev' }) },
    'a.yaml, b [a], a',
  ],
  [
    'what Flux does not apply',
    { 'a.yaml': fluxText('on', 'on'), 'on/x.yaml': both(app('a'), app('b')), 'off/x.yaml': app('c') },
    'a.yaml, on, off/x.yaml [unused]',
  ],
  [
    'as much as Flux applies',
    { 'a.yaml': fluxText('on', 'on'), 'on/x.yaml': app('a'), 'off/x.yaml': app('c') },
    'shop, on',
  ],
  [
    'clusters that apply themselves',
    {
      'clusters/dev/a.yaml': fluxText('all', 'clusters/dev') + fluxText('apps', 'few'),
      'clusters/prod/a.yaml': fluxText('all', 'clusters/prod') + fluxText('apps', 'many'),
      'few/a.yaml': app('a'),
      'many/a.yaml': both(app('b'), app('c')),
    },
    'clusters/dev [clusters/prod], few [clusters/prod], clusters/prod, many',
  ],
])('chooses among %s', (_, texts, expected) => {
  expect(choices(projectWith(texts))).toBe(expected);
});

test('takes all files of a folder for a literal run, as kubectl does', () => {
  const texts = {
    'a-dev.yaml': app('a'),
    'a-prod.yaml': app('a'),
    'b.example.yaml': map('${B}'),
    'tests/c.yaml': app('c'),
  };
  expect(appliedNames(projectWith(texts, { isLiteral: true }))).toEqual(['a', 'a', '${B}', 'c']);
});

test.each<readonly [Texts, readonly string[]]>([
  [{}, ['a', 'b']],
  [config('prefer: [prod]'), ['b']],
  [config('applications: [{path: prod}]'), ['b']],
  [{ 'app.yaml': argoText('shop', { path: 'prod' }) }, ['b']],
])('a literal run chooses an environment of plain files only if the repository does: %j', (more, names) => {
  expect(
    appliedNames(projectWith({ 'dev/a.yaml': app('a'), 'prod/b.yaml': app('b'), ...more }, { isLiteral: true })),
  ).toEqual(names);
});

test('keeps an application that applies another environment', () => {
  const texts = {
    'a.yaml': argoText('a', { path: 'prod' }),
    'prod/b.yaml': argoText('b', { path: 'dev' }),
    'dev/c.yaml': app('c'),
  };
  expect(appliedNames(projectWith(texts))).toEqual(['c']);
});

test('checks patches as patches, and the files of an overlay only if it cannot be built', () => {
  const patch = 'apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\n';
  const texts = {
    ...base,
    'base/more.yaml': patch,
    'a-patch.yaml': patch,
    'b.yaml': patch,
    'bad/kustomization.yaml': 'resources: [c.yaml, none]',
    'bad/c.yaml': map('c'),
    'docs/d.yaml': map('d'),
  };
  expect(projectWith(texts).manifests.map(({ path, role, isOptional }) => `${path} ${role} ${isOptional}`)).toEqual([
    '/shop/a-patch.yaml patch false',
    '/shop/b.yaml manifest false',
    '/shop/bad/c.yaml manifest false',
    '/shop/base/more.yaml patch false',
    '/shop/docs/d.yaml manifest true',
  ]);
});

const role = 'apiVersion: rbac.authorization.k8s.io/v1\nkind: ClusterRole\nmetadata: {name: flux}\n';
const controller = app('source', 'example.com/fluxcd/source-controller');

test.each<Texts>([{}, { 'kustomization.yaml': 'resources: [a.yaml, b.yaml]' }])(
  'keeps only the namespace of a vendored installation, with %j',
  (more) => {
    const texts = {
      ...more,
      'a.yaml': both('apiVersion: v1\nkind: Namespace\nmetadata: {name: system}\n', role, controller),
      'b.yaml': app('web'),
    };
    expect(appliedNames(projectWith(texts))).toEqual(['system', 'web']);
    expect(appliedNames(projectWith(texts, { isLiteral: true }))).toHaveLength(4);
    expect(appliedNames(projectWith(texts, { paths: ['/shop/a.yaml'] }))).toHaveLength(3);
  },
);

test('a file is not vendored without permissions, or with as many own images', () => {
  expect([controller, role, both(role, controller, app('web'))].map(isVendored)).toEqual([false, false, false]);
});

test.each<[string, Texts, string | undefined]>([
  ['that Argo CD does not apply', { 'argo.yaml': argoText('shop', { path: 'live' }) }, 'unused'],
  [
    'that Argo CD applies',
    { 'argo.yaml': argoText('shop', { path: 'live' }) + argoText('spare', { path: 'spare' }) },
    undefined,
  ],
  [
    'with an Application',
    { 'argo.yaml': argoText('shop', { path: 'live' }), 'spare/a.yaml': argoText('b', { chart: 'b' }) },
    undefined,
  ],
  ['in a repository without Argo CD', {}, undefined],
])('decides whether to use a broken overlay %s', (_, more, reason) => {
  const { applications } = projectWith({
    'live/web.yaml': app('web'),
    'spare/kustomization.yaml': 'resources: [gone.yaml]',
    ...more,
  });
  expect(applications.filter(({ name }) => name === 'spare').map((each) => each.reason)).toEqual([reason]);
});
