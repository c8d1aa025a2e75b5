// Tests that a changed manifest reaches the simulation with its tool, however the repository leads to it.
import { expect, test } from 'vitest';
import { argoText, chartFiles, fluxText } from '../../../testing/fixtures/project-files.ts';
import { claim, manifest, triedChange, web } from '../testing.ts';
import { type Edits, environmentLines, touchedWith } from './testing.ts';

const map = (name: string, body = ''): string => manifest('v1 ConfigMap', name, body, 'namespace: default');
const OWNED = {
  'root.yaml': fluxText('root', 'apps'),
  'apps/kustomization.yaml': 'resources: [a.yaml]',
  'apps/a.yaml': web({ name: 'p' }) + manifest('v1 Pod', 'q'),
};
const LOOSE = { 'apps/x/kustomization.yaml': 'resources: [a.yaml]', 'apps/x/a.yaml': map('a@') };
const set = (spec: string): Edits => ({
  'root.yaml': fluxText('root', 'sets'),
  'sets/a.yaml': manifest('fluxcd.controlplane.io/v1 ResourceSet', 'all', `spec: {${spec}}`),
});
const TEMPLATE = `resourcesTemplate: ${JSON.stringify(fluxText('NAME', 'NAME').replaceAll('NAME', '<< inputs.name >>'))}`;
const generating = (generator: string, path: string): Edits => ({
  'set.yaml': manifest(
    'argoproj.io/v1alpha1 ApplicationSet',
    'all',
    `spec: {generators: [${generator}], template: {metadata: {name: a}, spec: {source: {repoURL: shop, path: "{{${path}}}"}}}}`,
  ),
  'web/a.yaml': map('a@'),
});
const versionsOf = (texts: Edits): [Edits, Edits] =>
  ['1', '2'].map((digit) =>
    Object.fromEntries(Object.entries(texts).map(([name, text]) => [name, text?.replaceAll('@', digit)])),
  ) as [Edits, Edits];

// `@` is 1 before the change, and 2 after it. `?` marks an assumption.
test.each<[string, Edits, string]>([
  [
    'an artifact of a subfolder',
    {
      'k8s/root/a.yaml': fluxText('a', 'web', { sourceRef: { kind: 'OCIRepository', name: 'flux-system' } }),
      'k8s/web/a.yaml': map('a@'),
    },
    'flux(a2)',
  ],
  [
    'a FluxInstance',
    {
      'a.yaml': manifest('fluxcd.controlplane.io/v1 FluxInstance', 'flux', 'spec: {sync: {path: web}}'),
      'web/a.yaml': map('a@'),
    },
    'flux(a2)',
  ],
  [
    "a ResourceSet's Kustomization",
    { ...set(`inputs: [{name: web}], ${TEMPLATE}`), 'web/a.yaml': map('a@') },
    'flux(a2)',
  ],
  [
    "a ResourceSet's input",
    set(
      'inputs: [{id: a@}], resources: [{apiVersion: v1, kind: Secret, metadata: {name: << inputs.id >>}, type: "{{a}}"}]',
    ),
    'flux(a2)',
  ],
  [
    'a merge generator',
    generating(
      '{merge: {mergeKeys: [id], generators: [{list: {elements: [{id: a}]}}, {list: {elements: [{id: a, to: web}, {id: b, to: x}]}}]}}',
      'to',
    ),
    'argocd(a2)',
  ],
  [
    'a prefix of path parameters',
    generating('{git: {pathParamPrefix: app, directories: [{path: "w*"}]}}', 'app.path'),
    'argocd(a2)',
  ],
  [
    'an empty field in the template of a generator',
    generating('{list: {elements: [{to: web}], template: {spec: {source: {path: ""}}}}}', 'to'),
    'argocd(a2)',
  ],
  [
    'a selector',
    generating('{list: {elements: [{to: x}, {to: web}]}, selector: {matchLabels: {to: web}}}', 'to'),
    'argocd(a2)',
  ],
  [
    'an Application that its own kustomization does not list',
    { ...LOOSE, 'apps/x/root.yaml': argoText('a', { path: 'apps/x' }) },
    'argocd(a2)',
  ],
  [
    'a renamed ApplicationSet',
    {
      'set.yaml': generating('{list: {elements: [{to: web}]}}', 'to')['set.yaml']?.replace('all', 'all@'),
      'web/a.yaml': map('a'),
    },
    'argocd(a)',
  ],
  [
    'a base, and not its collection',
    {
      ...LOOSE,
      'apps/kustomization.yaml': 'resources: [x]',
      'live/kustomization.yaml': 'resources: [../apps/x]\nnamePrefix: b',
      'root.yaml': fluxText('root', 'live'),
    },
    'flux(ba2)',
  ],
  [
    'an ApplicationSet that nothing lists',
    { ...generating('{list: {elements: [{to: web}]}}', 'to'), 'kustomization.yaml': 'resources: []' },
    'argocd(a2)',
  ],
  [
    'values, and not a spare copy of them',
    {
      ...chartFiles('web', map('{{ .Values.id }}')),
      'root.yaml': argoText('a', { path: 'web', helm: { valueFiles: ['../own/v.yaml'] } }),
      'own/v.yaml': 'id: a@',
      'own/kustomization.yaml': 'configMapGenerator: [{name: v, files: [v.yaml]}]',
    },
    'argocd(a2)',
  ],
  ['a folder without an owner', { ...OWNED, 'manual/a.yaml': manifest('v1 Pod', 'a@') }, ''],
  ['a folder that a kustomization leaves out', { ...OWNED, ...LOOSE }, ''],
  [
    'a folder that is commented out',
    { ...LOOSE, 'apps/kustomization.yaml': 'resources:\n- b.yaml\n# - ./x', 'apps/b.yaml': map('b') },
    '',
  ],
  [
    'two stages below one root',
    {
      'root.yaml': argoText('root', { path: 'all' }),
      ...Object.fromEntries(
        ['dev', 'prod'].flatMap((stage) => [
          [`all/${stage}.yaml`, argoText(stage, { path: stage })],
          [`${stage}/a.yaml`, manifest('v1 Pod', `${stage}@`)],
        ]),
      ),
    },
    'argocd(dev2) argocd(prod2)',
  ],
])('follows %s', (_, texts, expected) => {
  const touched = touchedWith(...versionsOf(texts));
  const isAssumed = touched.environments.some(({ pairs }) => pairs.some(({ after }) => after?.assumption));
  expect(
    (isAssumed ? '?' : '') +
      environmentLines(touched)
        .map((line) => line.replace(/.* → /, ''))
        .join(),
  ).toBe(expected);
});

test('deletes nothing if the new ResourceSet cannot be rendered', () => {
  const touched = touchedWith(
    { ...set(`inputs: [{name: web}], ${TEMPLATE}`), 'web/a.yaml': map('a') },
    set(`inputsFrom: [{name: far}], ${TEMPLATE}`),
  );
  expect(touched.environments).toEqual([]);
  expect(touched.unjudged).not.toEqual([]);
});

test('does not judge an overlay that builds in neither version', async () => {
  const files = {
    'kustomization.yaml': 'resources: [module, a.yaml]',
    'a.yaml': map('a', 'immutable: true\ndata: {a: b@}'),
  };
  expect(await triedChange(...versionsOf(files))).toMatchObject({ outcome: 'not-judged', lines: [] });
});

test('does not fail for a claim that a new remote base may have', async () => {
  const old = {
    'root.yaml': fluxText('root', 'app'),
    'app/kustomization.yaml': 'resources: [a.yaml]',
    'app/a.yaml': claim('data'),
  };
  const tried = await triedChange(old, {
    'app/kustomization.yaml': 'resources: ["https://example.com/a/b"]',
    'app/a.yaml': undefined,
  });
  expect(tried).toMatchObject({ outcome: 'not-judged', lines: ['data-deleted claim-deleted data'] });
});

test('deletes nothing if the folder of a root that is applied by hand no longer builds', async () => {
  const old = {
    'argo/kustomization.yaml': 'resources: []',
    'argo/root.yaml': argoText('root', { path: 'argo/apps' }),
    'argo/apps/kustomization.yaml': 'resources: [team.yaml]',
    'argo/apps/team.yaml': argoText('team', { path: 'team' }),
    'team/web.yaml': argoText('web', { path: 'web' }),
    'web/a.yaml': claim('data'),
  };
  const { effects } = await triedChange(old, { 'argo/apps/kustomization.yaml': 'resources: [team.yaml, none.yaml]' });
  expect(effects).toMatchObject([{ kind: 'fails-now', place: { file: 'argo/apps/kustomization.yaml' } }]);
});
