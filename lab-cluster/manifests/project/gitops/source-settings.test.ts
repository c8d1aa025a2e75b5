// Tests the settings with which Argo CD and Flux render a folder, and which of them are not modelled.
import { expect, test } from 'vitest';
import { manifest, settings, workload } from '../../../testing/fixtures/delivery-objects.ts';
import {
  argoText,
  chartFiles,
  fluxText,
  gapLines,
  projectWith,
  type Texts,
} from '../../../testing/fixtures/project-files.ts';
import type { Owner } from '../project-types.ts';
import { Release } from '../release.ts';

const argo = (source: object, spec?: object): string => argoText('app', { path: 'app', ...source }, spec);
const flux = (spec: object): string => fluxText('app', 'app', spec);
const release = (spec: object, chart: object = {}): string =>
  manifest('helm.toolkit.fluxcd.io/v2', 'HelmRelease', 'app', {
    spec: {
      chart: { spec: { chart: 'app', sourceRef: { kind: 'GitRepository', name: 'flux-system' }, ...chart } },
      ...spec,
    },
  });
const ownerOf = (text: string, files: Texts): Owner =>
  projectWith({ 'root/app.yaml': text, ...files }).owners[0] as Owner;

const chart = {
  ...chartFiles('app', settings('a', '{{ .Release.Name }} {{ kindOf .Values.a.b }}')),
  'app/values.yaml': 'a: {b: true}',
};
const strict = { ...chart, 'app/values.schema.json': '{"required": ["absent"]}' };
const overlay = {
  'app/kustomization.yaml':
    'resources: [a.yaml]\ncommonAnnotations: {a: b}\nimages: [{name: web, newName: shop/web, newTag: v1}]',
  'app/a.yaml': workload('web', { container: { image: 'web' } }),
};
const optional = { components: ['absent'], ignoreMissingComponents: true };
const labels = { commonLabels: { z: 'z' }, labelWithoutSelector: true, labelIncludeTemplates: true };

test.each<[string, string, Texts, string]>([
  ["Flux's images", flux({ images: [{ name: 'web', newTag: 'v2' }] }), overlay, '"shop/web:v2"'],
  ["Argo CD's images", argo({ kustomize: { images: ['web=other:v2'] } }), overlay, '"other:v2"'],
  [
    'an override file',
    argo({}),
    { ...overlay, 'app/.argocd-source-app.yaml': 'kustomize: {images: ["web:v3"]}' },
    '"web:v3"',
  ],
  ['commonAnnotations', argo({ kustomize: { commonAnnotations: { c: 'd' } } }), overlay, '{"a":"b","c":"d"}'],
  ['labelIncludeTemplates', argo({ kustomize: labels }), overlay, '{"app":"web","z":"z"}'],
  ["Flux's optional components", flux(optional), overlay, 'web:v1'],
  ["Argo CD's optional components", argo({ kustomize: optional }), overlay, 'web:v1'],
  ['kustomize beside a chart', argo({ kustomize: { namePrefix: 'p-' } }), { ...chart, ...overlay }, 'p-web'],
  [
    'forceString',
    argo({ helm: { parameters: [{ name: 'a.b', value: '1', forceString: true }] } }),
    chart,
    'app string',
  ],
  ['skipSchemaValidation', argo({ helm: { skipSchemaValidation: true } }), strict, 'app bool'],
  ['disableSchemaValidation', release({ upgrade: { disableSchemaValidation: true } }), strict, 'app bool'],
  [
    'optional values files',
    release({}, { valuesFiles: ['app/values.yaml', 'no.yaml'], ignoreMissingValuesFiles: true }),
    chart,
    'app bool',
  ],
  ['a long release name', release({ targetNamespace: 'n'.repeat(50) }), chart, `"${'n'.repeat(40)}-b85b045c943f bool`],
  [
    'substituteStrategy',
    flux({ postBuild: { substituteStrategy: 'Always' } }),
    { 'app/a.yaml': settings('a', '${A:=b}') },
    '"value":"b"',
  ],
])('renders with %s', (_, text, files, expected) => {
  const { parts, delivery } = ownerOf(text, files);
  expect(JSON.stringify(new Release(parts, 'default').objects)).toContain(expected);
  expect(delivery.unmodelled).toEqual([]);
});

test('Argo CD skips a marked file', () => {
  const files = { 'app/a.yaml': settings('a'), 'app/b.yaml': `# +argocd:skip-file-rendering\n${settings('b')}` };
  expect(ownerOf(argo({}), files).parts).toHaveLength(1);
});

test('a source hydrator is left out', () => {
  expect(gapLines(projectWith({ 'a.yaml': argoText('app', {}, { sourceHydrator: {} }) })).join()).toContain(
    'source hydrator',
  );
});

const managedNamespaceMetadata = { labels: { 'pod-security.kubernetes.io/enforce': 'restricted' } };

test.each<[string, string, Texts]>([
  ['source.directory', argo({ directory: { recurse: true } }), overlay],
  [
    'source.helm.fileParameters',
    argo({ helm: { fileParameters: [{ name: 'a', path: 'b' }] }, directory: { recurse: false } }),
    chart,
  ],
  ['source.helm.namespace', argo({ helm: { namespace: 'other' } }), chart],
  ['source.helm.valueFiles', argo({ helm: { valueFiles: ['*.yaml'] } }), chart],
  ['source.helm.parameters', argo({ helm: { parameters: [{ name: 'c', value: '$ARGOCD_APP_NAME' }] } }), chart],
  [
    'syncPolicy.managedNamespaceMetadata.labels',
    argo({}, { syncPolicy: { syncOptions: ['CreateNamespace=true'], managedNamespaceMetadata } }),
    chart,
  ],
  ['dependsOn.0.readyExpr', flux({ dependsOn: [{ name: 'other', readyExpr: 'true' }] }), overlay],
  ['chart.spec.valuesFiles', release({}, { valuesFiles: ['app/prod.yaml'] }), { ...chart, 'app/prod.yaml': 'c: d' }],
])('%s is not modelled', (field, text, files) => {
  expect(ownerOf(text, files).delivery.unmodelled.map(({ name }) => name)).toEqual([`spec.${field}`]);
});
