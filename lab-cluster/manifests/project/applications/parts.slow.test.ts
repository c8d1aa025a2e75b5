// Tests what is rendered of a chart, an overlay or a file whose repository lacks something.
import { expect, test } from 'vitest';
import {
  appliedNames,
  chartFiles,
  configMapText as map,
  deploymentText as app,
  errorPlaces,
  gapLines,
  projectWith,
  type Texts,
} from '../../../testing/fixtures/project-files.ts';
import { valueAt } from '../../../clients/kubectl/values.ts';
import { leftOut } from '../left-out.ts';
import { releaseOf } from '../release.ts';

const needs = (name: string, repository = 'https://example.com', more = ''): string =>
  `dependencies:\n- {name: ${name}, version: 1.x, repository: "${repository}"${more}}`;
const chart = (name: string, values = 'other: 1', metadata = ''): Texts =>
  chartFiles('web', map(name), values, metadata);
const library = chartFiles('lib', '', '', 'type: library');
const local = {
  ...chart('{{ include "lib.name" . }}', '', needs('lib', 'file://../lib')),
  ...library,
  'lib/templates/_a.tpl': '{{ define "lib.name" }}shared{{ end }}',
};
const required = '{{ required "set it" .Values.site }}';
const noCache = 'dependency: cache, web/Chart.yaml:5, unchecked';
const TEMPLATE = 'web/templates/a.yaml';
const overlay = (text: string): Texts => ({ 'kustomization.yaml': text, 'a.yaml': map('a') });

test.each<readonly [string, Texts, readonly string[], readonly string[]]>([
  ['a library beside the chart', local, ['shared'], []],
  [
    'a local subchart, only once',
    { ...chart('a', '', needs('db', 'file://../db')), ...chartFiles('db', map('{{ .Release.Name }}-db')) },
    ['web-db', 'a'],
    [],
  ],
  ['a missing dependency', chart('a', '', needs('cache')), ['a'], [noCache]],
  [
    'a dependency outside the repository',
    { ...chart('a', '', needs('cache', 'file://../../cache')), ...chartFiles('/cache', map('private')) },
    ['a'],
    [noCache],
  ],
  [
    'a missing dependency that is switched off',
    chart('a', 'cache: {enabled: false}', needs('cache', undefined, ', condition: cache.enabled')),
    ['a'],
    [],
  ],
  [
    'an include of a missing dependency',
    { ...chart('{{ include "common.name" . }}', '', needs('cache')), 'web/templates/b.yaml': map('b') },
    ['b'],
    [noCache, `template: ${TEMPLATE}, ${TEMPLATE}:4, unchecked`],
  ],
  [
    'a default of a missing dependency',
    chart('{{ .Values.cache.auth.user }}', '', needs('cache')),
    ['unset-cache-auth-user'],
    [noCache, `value: cache.auth.user, ${TEMPLATE}:4, unchecked`],
  ],
  [
    'a required map',
    chart('a\n  labels: {{ required "" .Values.name | toYaml }}', 'username: a'),
    ['a'],
    [`value: name, ${TEMPLATE}:5, unchecked`],
  ],
  [
    'an overlay that is a template',
    { ...overlay('resources: [a.yaml]'), 'a.yaml': map('{{ site }}') },
    [],
    ['template: shop, a.yaml:4, unchecked'],
  ],
  ['a required value', chart(required), ['unset-site'], [`value: site, ${TEMPLATE}:4, unchecked`]],
  [
    'an empty value',
    chart('{{ .Values.site }}', 'a: 1\nsite: ""'),
    ['unset-site'],
    ['value: site, web/values.yaml:2, unchecked'],
  ],
  [
    'a value that a pipeline sets',
    { ...chart('{{ .Values.site }}'), 'go.sh': 'helm install --set site=a' },
    ['unset-site'],
    [`value: site, ${TEMPLATE}:4, unchecked`],
  ],
  [
    'the values file that gives a workload',
    {
      ...chart(required),
      'web/templates/z.yaml': `{{ if .Values.runs }}\n${app('z', 'nginx')}{{ end }}`,
      'web/ci/a.yaml': 'site: a',
      'web/ci/b.yaml': 'site: b\nruns: true',
    },
    ['b', 'z'],
    [],
  ],
  [
    'a value that a parameter of Argo CD sets',
    {
      ...chart('{{ .Values.site }}'),
      'argo.yaml': 'apps:\n- apiVersion: argoproj.io/v1alpha1\n  parameters: [{name: site}]',
    },
    ['unset-site'],
    [`value: site, ${TEMPLATE}:4, unchecked`],
  ],
  [
    'a value that fail asks for',
    chart('a{{ if not .Values.site }}\n{{ fail "no" }}{{ end }}'),
    ['a'],
    [`value: site, ${TEMPLATE}:5, unchecked`],
  ],
  [
    'a value that the schema asks for',
    { ...chart('a'), 'web/values.schema.json': '{"required": ["site"]}' },
    ['a'],
    ['value: site, unchecked'],
  ],
  [
    'a refusal without a value',
    chart('{{ fail "choose a database" }}'),
    [],
    [`template: ${TEMPLATE}, ${TEMPLATE}:4, unchecked`],
  ],
  [
    'required values in ci/',
    { ...chart(required), 'web/ci/a.yaml': 'other: 2', 'web/ci/b.yaml': 'site: ci' },
    ['ci'],
    [],
  ],
  [
    'required values elsewhere',
    {
      ...chart(required),
      'aws/values.yaml': 'site: aws',
      'dev/values.yaml': 'site: dev',
      ...chartFiles('db', '', 'site: db'),
    },
    ['dev'],
    [],
  ],
  [
    'values in the config',
    {
      ...chart(`${required}-{{ .Values.other }}-{{ .Release.Name }}`),
      'v.yaml': 'site: a',
      '.kubelab/config.yaml':
        'applications: [{path: web, values: [v.yaml], set: [other=b], release: c, namespace: eu}]',
    },
    ['eu/a-b-c'],
    [],
  ],
  [
    'a placeholder in a list of values',
    chart('{{ range .Values.all }}{{ .id }}{{ end }}', 'all:\n- id: a-\n- id: <SITE>'),
    ['a-site'],
    ['placeholder: <SITE>, web/values.yaml:3, unchecked'],
  ],
  ['a test hook', { ...chart('a'), 'web/templates/b.yaml': map('b\n  annotations: {helm.sh/hook: test}') }, ['a'], []],
  [
    'a remote base with its patch',
    {
      ...overlay('resources: [a.yaml, "https://me:secret@example.com/b"]\npatches: [{path: b.yaml}]'),
      'b.yaml': map('b'),
    },
    ['a'],
    ['remote base: https://example.com/b, kustomization.yaml:1, unchecked'],
  ],
  [
    'a remote chart',
    overlay('resources: [a.yaml]\nhelmCharts: [{name: db, repo: "https://example.com"}]'),
    ['a'],
    ['remote chart: db, kustomization.yaml:2, unchecked'],
  ],
  [
    'a plugin',
    {
      ...overlay('resources: [a.yaml]\ngenerators: [g.yaml]'),
      'g.yaml': 'apiVersion: viaduct.ai/v1\nkind: ksops\nmetadata: {name: g}',
    },
    ['a'],
    ['plugin: the plugin ksops, g.yaml:1, unchecked'],
  ],
  [
    'a file that Git ignores',
    { ...overlay('resources: [a.yaml]\nsecretGenerator: [{name: b, envs: [.env]}]'), '.gitignore': '.env\r\n' },
    ['a'],
    ['private file: .env, kustomization.yaml:2, unchecked'],
  ],
  [
    'a placeholder in an overlay',
    { ...overlay('resources: [a.yaml]'), 'a.yaml': map('${SITE}') },
    ['site'],
    ['placeholder: ${SITE}, a.yaml:4, unchecked'],
  ],
  [
    'a placeholder in a later document',
    { 'a.yaml': `${map('a')}---\n${app('b', 'nginx:${TAG}')}` },
    ['a', 'b'],
    ['placeholder: ${TAG}, a.yaml:18'],
  ],
  [
    'variables in the config',
    {
      'a.yaml': map('$AA-${B}'),
      '.kubelab/config.yaml': 'variables: {AA: a, B: b}\napplications: [{path: a.yaml, variables: {B: c}}]',
    },
    ['a-c'],
    [],
  ],
  [
    'a template with logic',
    { 'a.yaml': `{% if a %}\n${map('a')}{% endif %}`, 'b.yaml': map('b') },
    ['b'],
    ['template: a.yaml, a.yaml:1'],
  ],
])('reads %s without an error', (_, texts, names, gaps) => {
  const project = projectWith(texts);
  expect([appliedNames(project), gapLines(project), errorPlaces(project)]).toEqual([names, gaps, []]);
});

test.each<readonly [string, Texts, string]>([
  ['a misspelt value', chart('{{ .Values.pasword }}', 'password: a'), `${TEMPLATE}:4`],
  ['a value that nothing sets', chart('{{ .Values.account.name }}'), `${TEMPLATE}:4`],
  [
    'a required value that the installer forgets',
    { ...chart(required), '.kubelab/config.yaml': 'applications: [{path: web, set: [other=2]}]' },
    `${TEMPLATE}:4`,
  ],
  [
    'an own include beside a missing dependency',
    chart('{{ include "web.nam" . }}', '', needs('cache')),
    `${TEMPLATE}:4`,
  ],
  [
    'an own include in a folder with another name',
    {
      ...chart('{{ include "site.nam" . }}'),
      'web/Chart.yaml': `apiVersion: v2\nname: site\nversion: 1.0.0\n${needs('cache')}`,
    },
    `${TEMPLATE}:4`,
  ],
  ['a chart that depends on itself', chart('a', '', needs('web', 'file://.')), 'web/Chart.yaml:5'],
  [
    'a missing file after a remote base',
    overlay('resources:\n- https://example.com/b\n- none.yaml'),
    'kustomization.yaml:3',
  ],
])('reports %s', (_, texts, place) => {
  expect(errorPlaces(projectWith(texts))).toEqual([place]);
});

test('keeps the name of a missing part on one line', () => {
  expect(leftOut('remote chart', 'a\r\nb', undefined).name).toBe('a b');
});

test('names a placeholder in a template', () => {
  expect(gapLines(projectWith(chart('${SITE}')))).toEqual([`placeholder: \${SITE}, ${TEMPLATE}:4, unchecked`]);
});

test('finds the library of a chart that is named alone, but not outside the open folder', () => {
  expect(
    [undefined, '/shop/web'].map((project) => appliedNames(projectWith(local, { paths: ['/shop/web'], project }))),
  ).toEqual([['shared'], []]);
});

test('names the stand-in of an empty image after its part of the chart', () => {
  const texts = chartFiles(
    'web',
    app('a', '"{{ .Values.api.image.repository }}:{{ .Values.api.image.tag }}"'),
    'api: {image: {repository: "", tag: ""}}',
  );
  expect(
    valueAt(releaseOf(projectWith(texts)).objects, [0, 'spec', 'template', 'spec', 'containers', 0, 'image']),
  ).toBe('registry.example.com/api:latest');
});

test('expects the installer of an app of apps to give its missing values', () => {
  const template =
    'apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata:\n  name: {{ .Values.site0.name }}{{ .Values.site1.name }}';
  expect(gapLines(projectWith(chartFiles('web', template, 'other: 1')))).toContain(
    `value: site1.name, ${TEMPLATE}:4, unchecked`,
  );
});
