// Tests that each change that cannot be judged is named, with its line.
import { expect, test } from 'vitest';
import {
  argoText as argo,
  chartFiles,
  configMapText as map,
  fluxText as flux,
} from '../../../../testing/fixtures/project-files.ts';
import { touchedWith } from '../testing.ts';

const release = (spec: string): string =>
  `apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: db}\nspec:\n  ${spec}\n`;
const remote = (version: string, more = ''): string =>
  release(`chart:\n    spec: {chart: pg, version: ${version}}\n  ${more}`);
const source =
  'apiVersion: source.toolkit.fluxcd.io/v1\nkind: OCIRepository\nmetadata: {name: pg}\nspec:\n  ref: {tag: @.0.0}';
const depending = (version: string, values = '') =>
  chartFiles(
    'c',
    map('a'),
    values,
    `dependencies:\n- {name: pg, version: ${version}, repository: "https://example.com"}`,
  );
const base = (ref: string, more = ''): string => `resources:\n- https://example.com/a/b?ref=${ref}\n${more}`;
const pulled = (more: string): string => `helmCharts:\n- name: pg\n  repo: https://example.com\n  ${more}`;
const off = (text: string): string => `{{- if .Values.more }}\n${text}\n{{- end }}\n`;

// `@` is 1 before the change, and 2 after it.
test.each<[string, Readonly<Record<string, string>>, string?, string?]>([
  [
    "a remote chart's version",
    { 'a.yaml': remote('@.0.0') },
    'a.yaml:6',
    'HelmRelease db changes its version from 1.0.0 to 2.0.0.',
  ],
  [
    'its values',
    { 'a.yaml': remote('v1', 'values: {password: secret@}') },
    'a.yaml:7',
    'db changes its values: password. Its chart pg',
  ],
  ['its interval', { 'a.yaml': remote('v1', 'interval: @m') }],
  [
    'its ConfigMap',
    { 'a.yaml': remote('v1', 'valuesFrom: [{kind: ConfigMap, name: v}]'), 'v.yaml': map('v', '{a: b@}') },
    'v.yaml:5',
    'uses ConfigMap v, which changes.',
  ],
  [
    'its source',
    { 'a.yaml': release('chartRef: {kind: OCIRepository, name: pg}'), 's.yaml': source },
    's.yaml:5',
    'from 1.0.0 to 2.0.0',
  ],
  [
    'its patch',
    {
      'a.yaml': remote('v1'),
      'p.yaml': release('values: {a: @}'),
      'kustomization.yaml': 'resources: [a.yaml]\npatches: [{path: p.yaml}]',
    },
    'p.yaml:5',
    'chart pg',
  ],
  [
    'its values file',
    {
      'a.yaml': argo('a', {}, { sources: [{ chart: 'pg', helm: { valueFiles: ['$own/values.yaml'] } }] }),
      'values.yaml': 'a: 1\nb: @',
    },
    'values.yaml:2',
    'chart pg',
  ],
  [
    'a pinned revision',
    { 'a.yaml': argo('a', { path: 'web', targetRevision: 'v@' }), 'web/a.yaml': map('a') },
    'a.yaml:10',
    'from v1 to v2',
  ],
  ['a path that is missing', { 'a.yaml': flux('a', 'web@'), 'web1/a.yaml': map('a') }, 'a.yaml:8', 'names web2'],
  [
    "a remote base's ref",
    { 'kustomization.yaml': base('v@') },
    'kustomization.yaml:2',
    'switches to https://example.com/a/b?ref=v2',
  ],
  [
    'a patch of a remote base',
    { 'kustomization.yaml': base('v1', 'patches: [{path: p.yaml}]'), 'p.yaml': map('far', '{a: b@}') },
    'p.yaml:5',
    'not in this repository',
  ],
  ['a resource beside a remote base', { 'kustomization.yaml': base('v1', '- a.yaml'), 'a.yaml': map('a@') }],
  ["a kustomization's chart", { 'kustomization.yaml': pulled('version: v@') }, 'kustomization.yaml:4', 'chart pg'],
  [
    "the values of a kustomization's chart",
    { 'kustomization.yaml': pulled('valuesFile: v.yaml'), 'v.yaml': 'a: @' },
    'v.yaml:1',
    'chart pg',
  ],
  ['a dependency', depending('@.0.0'), 'c/Chart.yaml:5', 'pg changes from 1.0.0 to 2.0.0'],
  ["a dependency's values", depending('1.0.0', 'pg:\n  a: @'), 'c/values.yaml:2', 'The dependency'],
  [
    'the version of a chart whose templates need an absent library',
    {
      ...depending('1.0.0'),
      'c/Chart.yaml': `appVersion: v@\n${depending('1.0.0')['c/Chart.yaml']}`,
      'c/templates/b.yaml': '{{ include "pg.all" . }}',
    },
    'c/Chart.yaml:1',
    'can affect b.yaml, which cannot be rendered',
  ],
  [
    'such a template',
    { ...depending('1.0.0'), 'c/templates/b.yaml': '{{ include "pg.all" @ }}' },
    'c/templates/b.yaml:1',
    'helm dependency build',
  ],
  ['values beside a dependency', depending('1.0.0', 'own: @')],
  [
    'an encrypted file',
    { 'a.yaml': `${map('a', '{a: "ENC[AES256_GCM,data:@]"}')}sops: {version: 3}` },
    'a.yaml:5',
    'is encrypted',
  ],
  ['Jsonnet', { 'a.jsonnet': '{\na: @}' }, 'a.jsonnet:2', 'belongs to a tool'],
  ['a helmfile', { 'helmfile.yaml': 'releases: [{name: a@}]' }, 'helmfile.yaml:1', 'belongs to a tool'],
  [
    'Terraform',
    { 'a.tf': 'resource "helm_release" "a@" {}', 'b.tf': 'resource "aws_vpc" "a@" {}' },
    'a.tf:1',
    'belongs to a tool',
  ],
  [
    'files that deploy nothing',
    {
      '.github/workflows/a.yaml': 'jobs: @',
      'compose.yaml': 'services: @',
      'a.ts': '@',
      'kind.yaml': 'apiVersion: kind.x-k8s.io/v1alpha4\nkind: Cluster\nname: a@',
    },
  ],
  ['a template that is off', chartFiles('c', off(map('a@'))), 'c/templates/a.yaml:5', 'render'],
  ['a template that prod renders', { ...chartFiles('c', off(map('a@'))), 'c/values-prod.yaml': 'more: true' }],
  ['a branch that is off', chartFiles('c', map('a@') + off('binaryData: {a@: ""}')), 'c/templates/a.yaml:7', 'render'],
  [
    'an overlay that stays broken',
    { 'kustomization.yaml': 'resources: [none.yaml, a.yaml]', 'a.yaml': map('a@') },
    'a.yaml:4',
    'render',
  ],
  ['a chart that stays broken', chartFiles('c', '{{ end }}', 'a: @'), 'c/values.yaml:1', 'render'],
  [
    'a file that is not listed',
    { 'kustomization.yaml': 'resources: [a.yaml]', 'a.yaml': map('a'), 'b.yaml': map('b@') },
    'b.yaml:4',
    'not part of any application',
  ],
  [
    'a comment in such a file',
    { 'kustomization.yaml': 'resources: [a.yaml]', 'a.yaml': map('a'), 'b.yaml': `# @\n${map('b')}` },
  ],
  ['values without a chart', { 'pg/values.yaml': 'a: @' }, 'pg/values.yaml:1', 'not part of any application'],
])('accounts for a change of %s', (_, texts, expected = '', words = '') => {
  const filled = (digit: string) =>
    Object.fromEntries(Object.entries(texts).map(([name, text]) => [name, text.replaceAll('@', digit)]));
  const { unjudged } = touchedWith(filled('1'), filled('2'));
  expect(unjudged.map(({ place }) => `${place?.path.replace('/shop/', '')}:${place?.line}`).join()).toBe(expected);
  expect(unjudged[0]?.text ?? '').toContain(words);
});

test('names a removed remote chart at its old line, and not a moved one', () => {
  const old = { 'a.yaml': remote('v1') };
  expect(touchedWith(old, { 'a.yaml': undefined }).unjudged).toMatchObject([
    { release: 'HelmRelease db', place: { line: 2, side: 'before' } },
  ]);
  expect(touchedWith(old, { 'a.yaml': undefined, 'b/a.yaml': remote('v1') })).toMatchObject({
    unjudged: [],
    environments: [],
  });
});
