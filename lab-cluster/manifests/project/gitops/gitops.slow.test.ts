// Tests what the objects of Flux and Argo CD apply.
import { expect, test } from 'vitest';
import { yamlText } from '../../../api/shared/yaml/yaml-text.ts';
import {
  appliedNames,
  argoText as argo,
  chartFiles,
  configMapText as map,
  deploymentText,
  errorPlaces,
  fluxText as flux,
  gapLines,
  projectWith,
  type Texts,
} from '../../../testing/fixtures/project-files.ts';
import { releaseOf } from '../release.ts';

const object = (apiVersion: string, kind: string, name: string, spec: object): string =>
  `---\n${yamlText({ apiVersion, kind, metadata: { name, namespace: 'ops' }, spec })}`;
const git = (name: string, more: object = {}): string =>
  object('source.toolkit.fluxcd.io/v1', 'GitRepository', name, { url: `https://example.com/${name}`, ...more });
const release = (spec: object, chart: object = {}): string =>
  object('helm.toolkit.fluxcd.io/v2', 'HelmRelease', 'one', {
    chart: { spec: { chart: 'chart', sourceRef: { kind: 'GitRepository', name: 'flux-system' }, ...chart } },
    ...spec,
  });
const from = (kind: string): object => ({ postBuild: { substituteFrom: [{ kind, name: 'vars' }] } });
const set = (generator: object, name: string, path: string, more: object = {}): string =>
  object('argoproj.io/v1alpha1', 'ApplicationSet', 'all', {
    generators: [generator],
    template: { metadata: { name }, spec: { source: { repoURL: 'shop', path }, destination: { namespace: name } } },
    ...more,
  });
const web = { 'web/a.yaml': map('a') };
const variable = { 'web/a.yaml': map('a${SITE}') };
const chart = chartFiles('chart', map('{{ .Release.Name }}-{{ required "" .Values.site }}'));
const eu = { destination: { namespace: 'eu' } };
const folders = { 'apps/a/x.yaml': map('x'), 'apps/B_b/y.yaml': map('z') };
const list = (...names: readonly string[]): object => ({ list: { elements: names.map((id) => ({ id })) } });

test.each<[string, string, Texts, readonly string[], (readonly string[])?]>([
  [
    'a folder without a kustomization',
    flux('a', './web/', { targetNamespace: 'eu' }),
    {
      ...web,
      'web/ci.yaml': 'jobs: {}',
      'web/b/kustomization.yaml': 'resources: [b.yaml]\nnamePrefix: p-',
      'web/b/b.yaml': map('b'),
    },
    ['eu/a', 'eu/p-b'],
  ],
  [
    'a .sourceignore',
    flux('a', 'web', { targetNamespace: 'eu' }),
    { ...web, 'web/b.yaml': map('b'), '.sourceignore': 'b.yaml' },
    ['b', 'eu/a'],
  ],
  [
    'components and files above',
    flux('a', 'web', { components: ['../more'], nameSuffix: '-s' }),
    {
      'web/kustomization.yaml': 'resources: [../z.yaml]',
      'z.yaml': map('a'),
      'more/kustomization.yaml': 'kind: Component\nnamePrefix: p-',
    },
    ['p-a-s'],
  ],
  [
    'dependsOn',
    flux('a', 'web', { dependsOn: [{ name: 'b' }] }) + flux('b', 'db', { dependsOn: [{ name: 'a' }] }),
    { ...web, 'db/b.yaml': map('b') },
    ['b', 'a'],
  ],
  [
    'a patch of a nested Kustomization',
    flux('top', 'apps', {
      patches: [{ target: { kind: 'Kustomization' }, patch: '- {op: add, path: /spec/targetNamespace, value: eu}' }],
    }),
    { ...web, 'apps/a.yaml': flux('a', 'web') },
    ['eu/a'],
  ],
  ['variables', flux('a', 'web', { postBuild: { substitute: { SITE: 'b' } } }), variable, ['ab']],
  ['no variables', flux('a', 'web'), variable, ['a${SITE}']],
  [
    'the nearest ConfigMap',
    flux('a', 'web', from('ConfigMap')),
    { ...variable, 'docs/v.yaml': map('vars', '{SITE: far}'), 'entry/v.yaml': map('vars', '{SITE: b}') },
    ['vars', 'ab'],
  ],
  [
    'a variable that no source has',
    `${flux('a', 'web', from('ConfigMap'))}---\n${map('vars')}`,
    variable,
    ['vars', 'a'],
  ],
  [
    'a Secret',
    flux('a', 'web', from('Secret')),
    { ...variable, 'v.yaml': map('vars', '{SITE: Yg==}').replace('ConfigMap', 'Secret') },
    ['vars', 'asite'],
    ['placeholder: ${SITE}, web/a.yaml:4'],
  ],
  ['an absent Secret', flux('a', 'web', from('Secret')), variable, ['asite'], ['placeholder: ${SITE}, web/a.yaml:4']],
  [
    'a variable of the config',
    flux('a', 'web', from('Secret')),
    { ...variable, '.kubelab/config.yaml': 'variables: {SITE: c}' },
    ['ac'],
  ],
  ['a missing path', flux('a', 'web') + flux('b', 'wbe'), web, ['a'], ['missing path: wbe, entry/a.yaml:20, warning']],
  [
    'a path out of the repository',
    flux('a', '../web'),
    { '/web/a.yaml': map('a') },
    [],
    ['missing path: ../web, entry/a.yaml:8, warning'],
  ],
  [
    'another branch',
    flux('a', 'next') + git('flux-system', { ref: { branch: 'next' } }),
    {},
    [],
    ['remote base: next of https://example.com/flux-system, entry/a.yaml:8'],
  ],
  [
    'another repository',
    flux('a', './', { sourceRef: { kind: 'GitRepository', name: 'far' } }) + git('far'),
    {},
    [],
    ['remote base: https://example.com/far, entry/a.yaml:8'],
  ],
  ['a local HelmRelease', release({ values: { site: 'a' } }), chart, ['ops/one-a']],
  [
    'a HelmRelease with values files',
    release({ targetNamespace: 'eu' }, { valuesFiles: ['v.yaml'] }),
    { ...chart, 'v.yaml': 'site: b' },
    ['eu/eu-one-b'],
  ],
  [
    'values from a ConfigMap',
    release({ releaseName: 'r', valuesFrom: [{ kind: 'ConfigMap', name: 'v' }] }),
    { ...chart, 'v.yaml': map('v', '{values.yaml: "site: c"}') },
    ['v', 'ops/r-c'],
  ],
  [
    'values from a Secret',
    release({ valuesFrom: [{ kind: 'Secret', name: 'v' }], postRenderers: [{}] }),
    chart,
    ['ops/one-unset-site'],
    ['plugin: the post-renderer of one, entry/a.yaml:15', 'value: site, chart/templates/a.yaml:4, unchecked'],
  ],
  [
    'a remote HelmRelease',
    release({}, { sourceRef: { kind: 'HelmRepository' } }),
    {},
    [],
    ['remote chart: chart, entry/a.yaml:10'],
  ],
  [
    'a directory',
    argo('a', { path: 'web' }, eu),
    { ...web, 'web/deep/b.yaml': map('b'), 'web/ci.yaml': 'jobs: {}' },
    ['b', 'eu/a'],
  ],
  [
    'a directory with patterns',
    argo('a', { path: 'web', directory: { recurse: true, include: '*.yaml', exclude: '{a,z}.*' } }, eu),
    { ...web, 'web/deep/b.yaml': map('b'), 'web/c.yml': map('c') },
    ['a', 'c', 'eu/b'],
  ],
  [
    'an app of apps',
    argo('top', { path: 'apps' }),
    {
      ...web,
      ...chartFiles(
        'apps',
        argo('a', { path: 'web' }, { ...eu, syncPolicy: { syncOptions: ['CreateNamespace=true'] } }),
      ),
    },
    ['eu', 'eu/a'],
  ],
  [
    'sync waves',
    argo('a', { path: 'web' }).replace('name: a', 'name: a\n  annotations: {argocd.argoproj.io/sync-wave: "1"}') +
      argo('b', { path: 'db' }),
    { ...web, 'db/b.yaml': map('b') },
    ['b', 'a'],
  ],
  [
    'one chart twice',
    argo('a', { path: 'chart', helm: { values: 'site: b' } }) +
      argo('c', { path: 'chart', helm: { releaseName: 'r', parameters: [{ name: 'site', value: 'd' }] } }),
    chart,
    ['a-b', 'r-d'],
  ],
  [
    'several sources',
    argo(
      'a',
      {},
      { sources: [{ chart: 'db' }, { path: 'chart', helm: { valueFiles: ['$own/v.yaml'] } }, { ref: 'own' }] },
    ),
    { ...chart, 'v.yaml': 'site: b' },
    ['a-b'],
    ['remote chart: db, entry/a.yaml:10'],
  ],
  [
    'missing values files',
    argo('a', { path: 'chart', helm: { valueFiles: ['v.yaml', 'w.yaml', '$far/x.yaml'] } }),
    { ...chart, 'chart/v.yaml': 'site: b' },
    ['a-b'],
    ['missing path: w.yaml, entry/a.yaml:11, warning', 'remote base: $far/x.yaml, entry/a.yaml:12'],
  ],
  [
    'an optional values file',
    argo('a', {
      path: 'chart',
      helm: { ignoreMissingValueFiles: true, valueFiles: ['w.yaml'], valuesObject: { site: 'b' } },
    }),
    chart,
    ['a-b'],
  ],
  [
    'a plugin',
    argo('a', { path: 'web', plugin: { name: 'vault' } }, eu),
    web,
    ['eu/a'],
    ['plugin: the plugin vault, entry/a.yaml:12'],
  ],
  [
    'a renamed repository',
    argo('a', { path: 'web', repoURL: 'old' }, eu) + argo('b', { path: 'web', repoURL: 'far' }),
    web,
    ['eu/a'],
    ['remote base: web of far, entry/a.yaml:19'],
  ],
  [
    'the remote of Git',
    argo('a', { path: 'none', repoURL: 'https://example.com/Store/' }),
    { '.git/config': '\turl = git@example.com:store.git' },
    [],
    ['missing path: none, entry/a.yaml:8, warning'],
  ],
  ['a list', set(list('eu', 'us'), '{{ id }}', 'web'), web, ['eu/a', 'us/a']],
  [
    'directories',
    set({ git: { directories: [{ path: 'apps/*' }] } }, '{{path[0]}}-{{path.basenameNormalized}}', '{{path}}'),
    folders,
    ['apps-b-b/z', 'apps-a/x'],
  ],
  [
    'excluded directories',
    set(
      { git: { directories: [{ path: 'apps/*' }, { path: 'apps/B*', exclude: true }] } },
      '{{ .path.basename | repeat 2 }}',
      '{{ .path.path }}',
      { goTemplate: true },
    ),
    folders,
    ['z', 'aa/x'],
  ],
  [
    'files',
    set({ git: { files: [{ path: '**/app.json' }], values: { v: '{{site.id}}' } } }, 'a{{values.v}}', '{{path}}'),
    { ...web, 'web/app.json': '{"site": {"id": 1}}' },
    ['a1/a'],
  ],
  [
    'normalized names',
    set(
      { git: { pathParamPrefix: 'p', files: [{ path: '*/_Eu.json' }] } },
      '{{ .p.path.basenameNormalized }}-{{ .p.path.filenameNormalized | trimSuffix ".json" }}',
      'web',
      { goTemplate: true },
    ),
    { ...web, '_sites/_Eu.json': '{}' },
    ['sites-eu/a'],
  ],
  [
    'a matrix',
    set({ matrix: { generators: [{ clusters: {} }, list('{{name}}-a', 'b')] } }, '{{id}}', 'web'),
    web,
    ['in-cluster-a/a', 'b/a'],
  ],
  [
    'a templatePatch',
    set(list('eu'), 'a', 'web', { goTemplate: true, templatePatch: 'spec: {destination: {namespace: {{ .id }} }}' }),
    web,
    ['eu/a'],
  ],
  [
    'another generator',
    set({ pullRequest: {} }, 'a', 'web'),
    web,
    ['a'],
    ['plugin: a generator of the ApplicationSet all, entry/a.yaml:9'],
  ],
  [
    'an unknown parameter',
    set(list('eu'), '{{other}}', 'web'),
    web,
    ['a'],
    ['plugin: a generator of the ApplicationSet all, entry/a.yaml:9'],
  ],
])('follows %s', (_, entry, texts, names, gaps = []) => {
  const project = projectWith({ 'entry/a.yaml': entry, ...texts });
  expect([appliedNames(project), gapLines(project), project.errors]).toEqual([names, gaps, []]);
});

test.each<readonly [string, string, Texts, string]>([
  [
    'behind a variable',
    flux('a', 'web', { postBuild: { substitute: { A: 'a'.repeat(60) } } }),
    { 'web/a.yaml': `${map('a', '\n  a: ${A}')}immutable: 3` },
    'web/a.yaml:7',
  ],
  ['in a patch', flux('a', 'web', { patches: [{ patch: `${map('a')}immutable: 3\n` }] }), web, 'entry.yaml:15'],
  ['in the values of a HelmRelease', release({ values: { other: 1, site: 'A' } }), chart, 'entry.yaml:16'],
  [
    'in the values of an Application',
    argo('a', { path: 'chart', helm: { values: 'other: 1\nsite: A\n' } }),
    chart,
    'entry.yaml:11',
  ],
  ['of a value that an Application forgets', argo('a', { path: 'chart' }), chart, 'chart/templates/a.yaml:4'],
  [
    'of a file outside the repository',
    flux('a', 'web'),
    { 'web/kustomization.yaml': 'resources: [../../a.yaml]', '/a.yaml': map('a') },
    'web/kustomization.yaml:1',
  ],
])('keeps the line of an error %s', (_, entry, texts, place) => {
  expect(errorPlaces(projectWith({ 'entry.yaml': entry, ...texts }))).toEqual([place]);
});

test("applies an Application's settings for kustomize", () => {
  const kustomize = {
    namePrefix: 'p-',
    images: ['nginx=httpd:2'],
    replicas: [{ name: 'a', count: '3' }],
    commonLabels: { team: 'a' },
  };
  const project = projectWith({
    'a.yaml': argo('a', { path: 'web', kustomize }),
    'web/kustomization.yaml': 'resources: [a.yaml]',
    'web/a.yaml': deploymentText('a'),
  });
  expect(releaseOf(project).objects[1]).toMatchObject({
    metadata: { name: 'p-a' },
    spec: {
      replicas: 3,
      selector: { matchLabels: { team: 'a' } },
      template: { spec: { containers: [{ image: 'httpd:2' }] } },
    },
  });
});

test('ends at a chart that installs itself under ever new names', () => {
  expect(projectWith(chartFiles('apps', argo('{{ .Release.Name }}x', { path: 'apps' }))).errors).toEqual([
    expect.stringContaining('more than 12 levels deep'),
  ]);
});

test('a nested .sourceignore overrides the one above it', () => {
  const ignores = { '.sourceignore': 'web/*.yaml', 'web/.sourceignore': '!b.yaml' };
  const project = projectWith({
    'a.yaml': flux('a', 'web', { targetNamespace: 'eu' }),
    ...web,
    'web/b.yaml': map('b'),
    ...ignores,
  });
  expect(appliedNames(project).filter((name) => name.startsWith('eu/'))).toEqual(['eu/b']);
});

test("names the Kustomization of a FluxInstance after the instance's namespace", () => {
  const instance =
    'apiVersion: fluxcd.controlplane.io/v1\nkind: FluxInstance\nmetadata: {name: flux, namespace: ops}\nspec: {sync: {path: web}}';
  expect(projectWith({ 'a.yaml': instance, ...web }).owners.map((owner) => owner.object.name)).toEqual(['ops']);
});

test('does not follow a file that is named alone', () => {
  expect(appliedNames(projectWith({ 'a.yaml': flux('a', 'web'), ...web }, { paths: ['/shop/a.yaml'] }))).toEqual([]);
});
