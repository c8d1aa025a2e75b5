// Tests which applications and environments a change touches.
import { expect, test } from 'vitest';
import {
  argoText as argo,
  chartFiles,
  configMapText as map,
  deploymentText,
  fluxText as flux,
} from '../../../testing/fixtures/project-files.ts';
import { type Edits, environmentLines, sideWith, touchedWith } from './testing.ts';
import { touchedBy } from './touched.ts';

const app = (name: string, tag = 1, more = '', namespace?: string): string =>
  `${deploymentText(name, `acme/${name}:${tag}`, namespace).replaceAll('app: web', `app: ${name}`)}          ${more}\n`;
const object = (kind: string, name: string, rest = '', version = 'v1'): string =>
  `---\napiVersion: ${version}\nkind: ${kind}\nmetadata: {name: ${name}}\n${rest}\n`;
const service = (name: string, port = 80): string =>
  object('Service', `${name}-svc`, `spec: {selector: {app: ${name}}, ports: [{port: ${port}}]}`);
const reads = 'envFrom: [{configMapRef: {name: shared}}]';
const calls = 'env: [{name: URL, value: "http://db-svc:80"}]';
const two = { 'web/a.yaml': app('web'), 'db/a.yaml': app('db') + service('db') };
const caller = { ...two, 'web/a.yaml': app('web', 1, calls) };
const overlay = (stage: string, more = ''): Edits => ({
  [`overlays/${stage}/kustomization.yaml`]: `resources: [../../base]\nnamePrefix: ${stage}-\n${more}`,
});
const overlays = {
  'base/kustomization.yaml': 'resources: [a.yaml]',
  'base/a.yaml': app('web', 1, reads),
  ...overlay('dev'),
  ...overlay('prod'),
};
const template = map('{{ .Release.Name }}-{{ .Values.site }}', '{a: "{{ randAlphaNum 9 }}"}');
const chart = { ...chartFiles('chart', template, 'site: a'), 'chart/values-prod.yaml': 'site: p' };
const fluxed = { ...two, 'clusters/home/a.yaml': flux('web', 'web') + flux('db', 'db') };
const nested = {
  ...two,
  'root.yaml': flux('root', 'apps'),
  'apps/kustomization.yaml': 'resources: [a.yaml]',
  'apps/a.yaml': flux('web', 'web') + flux('db', 'db'),
};
const clusters = { ...fluxed, 'clusters/edge/a.yaml': flux('web', 'web', { nameSuffix: '-e' }) };
const gone = (texts: Edits): Edits => Object.fromEntries(Object.keys(texts).map((name) => [name, undefined]));
const definition = object(
  'CustomResourceDefinition',
  'cats.a.io',
  'spec: {names: {kind: Cat}}',
  'apiextensions.k8s.io/v1',
);
const applicationSet = object(
  'ApplicationSet',
  'all',
  'spec: {generators: [{git: {directories: [{path: "*"}]}}], template: {metadata: {name: "{{path}}"}, spec: {source: {repoURL: shop, path: "{{path}}"}}}}',
  'argoproj.io/v1alpha1',
);
const policy = object('NetworkPolicy', 'deny', 'spec: {podSelector: {matchLabels: {app: db}}}', 'networking.k8s.io/v1');

test.each<[string, Edits, Edits, readonly string[]]>([
  [
    'comments and other files',
    { ...two, ...chart },
    {
      'web/a.yaml': `# Hello\n${app('web')}`,
      'chart/README.md': 'a',
      'chart/templates/a.yaml': `{{/* a */}}\n${template}`,
      'package.json': '{}',
    },
    [],
  ],
  [
    'an application whose alert and dashboard name another one',
    {
      ...two,
      'web/b.yaml':
        map('board', '{query: db-svc}') +
        object('PrometheusRule', 'alert', 'spec: {job: db-svc}', 'monitoring.coreos.com/v1'),
    },
    { 'web/a.yaml': app('web', 2) },
    ['web: web board alert → web board alert'],
  ],
  ['the order of keys', { 'a.yaml': map('a', '{a: b, c: d}') }, { 'a.yaml': map('a', '{c: d, a: b}') }, []],
  ['a moved file', two, { 'web/a.yaml': undefined, 'db/b.yaml': app('web') }, []],
  [
    'a moved chart',
    chart,
    {
      ...gone(chart),
      ...chartFiles('deploy', template, 'site: a'),
      'deploy/Chart.yaml': 'apiVersion: v2\nname: chart\nversion: 1.0.0\n',
      'deploy/values-prod.yaml': 'site: p',
    },
    [],
  ],
  ['one of two folders', two, { 'web/a.yaml': app('web', 2) }, ['web: web → web']],
  [
    'a new and a removed folder',
    two,
    { 'web/a.yaml': undefined, 'api/a.yaml': app('api') },
    ['api and web: web → api'],
  ],
  ['a caller', caller, { 'web/a.yaml': app('web', 2, calls) }, ['web: db db-svc web → db db-svc web']],
  [
    'a caller of two copies',
    { ...caller, 'db2/a.yaml': app('db', 2) + service('db') },
    { 'web/a.yaml': app('web', 2, calls) },
    ['web: db db-svc web → db db-svc web'],
  ],
  [
    'an object that changes its owner',
    { ...fluxed, 'web/b.yaml': map('b') },
    { 'web/b.yaml': undefined, 'db/b.yaml': map('b') },
    ['clusters/home: flux(b web) flux(db-svc db) → flux(web) flux(b db-svc db)'],
  ],
  [
    'a Namespace of dev and prod',
    { ...overlays, ...overlay('prod', 'namespace: eu'), 'all/a.yaml': object('Namespace', 'eu') },
    { 'all/a.yaml': undefined },
    ['overlays/prod: prod-web eu → prod-web'],
  ],
  [
    'a folder of an ApplicationSet',
    { ...two, 'a.yaml': applicationSet },
    { 'web/a.yaml': undefined },
    ['web: argocd(web) → -'],
  ],
  [
    'a moved overlay',
    overlays,
    {
      ...gone(overlay('prod')),
      'overlays/production/kustomization.yaml': overlay('prod')['overlays/prod/kustomization.yaml'],
    },
    [],
  ],
  ['a called Service', caller, { 'db/a.yaml': app('db') + service('db', 81) }, ['db: db db-svc web → db db-svc web']],
  ['a policy for a called pod', caller, { 'net/a.yaml': policy }, ['net: db db-svc web → db db-svc deny web']],
  [
    'a shared ConfigMap',
    { ...two, 'web/a.yaml': app('web', 1, reads), 'all/a.yaml': map('shared') },
    { 'all/a.yaml': map('shared', '{a: b}') },
    ['all: shared web → shared web'],
  ],
  [
    'a Namespace of others',
    { ...two, 'web/a.yaml': app('web', 1, '', 'eu'), 'all/a.yaml': object('Namespace', 'eu') },
    { 'all/a.yaml': undefined },
    ['all: web eu → web'],
  ],
  [
    'a definition of others',
    { ...two, 'web/b.yaml': object('Cat', 'tom', '', 'a.io/v1'), 'all/a.yaml': definition },
    { 'all/a.yaml': undefined },
    ['all: tom cats.a.io → tom'],
  ],
  [
    'a base',
    overlays,
    { 'base/a.yaml': app('web', 2) },
    ['overlays/dev: dev-web → dev-web', 'overlays/prod: prod-web → prod-web'],
  ],
  ['one overlay', overlays, overlay('prod', 'nameSuffix: -s'), ['overlays/prod: prod-web → prod-web-s']],
  ['a new overlay', overlays, overlay('local'), ['overlays/local: - → local-web']],
  [
    'what all overlays use',
    { ...overlays, 'all/a.yaml': map('shared') },
    { 'all/a.yaml': map('shared', '{a: b}') },
    ['overlays/dev: shared dev-web → shared dev-web', 'overlays/prod: shared prod-web → shared prod-web'],
  ],
  [
    'a file for prod',
    { 'k/web-dev.yaml': app('web'), 'k/web-prod.yaml': app('web', 2), 'k/s.yaml': service('web') },
    { 'k/web-prod.yaml': app('web', 3) },
    ['k/web-prod.yaml: web-svc web → web-svc web'],
  ],
  [
    'a values file',
    chart,
    { 'chart/values-prod.yaml': 'site: q' },
    ['chart with values-prod.yaml: helm4(chart-p) → helm4(chart-q)'],
  ],
  [
    'a default that prod overrides',
    chart,
    { 'chart/values.yaml': 'site: b' },
    ['chart: helm4(chart-a) → helm4(chart-b)'],
  ],
  [
    'a new template',
    chart,
    { 'chart/templates/b.yaml': map('b') },
    ['chart: helm4(chart-a) → helm4(chart-a b)', 'chart with values-prod.yaml: helm4(chart-p) → helm4(chart-p b)'],
  ],
  [
    'only the version of a chart with a random value',
    chartFiles('c', map('a', '{a: {{ randAlpha 9 }} }')),
    { 'c/Chart.yaml': 'apiVersion: v2\nname: c\nversion: 9.0.0\n' },
    ['c: helm4(a) → helm4(a)'],
  ],
  [
    'a value that only an upgrade reads',
    chartFiles('c', map('a', '{a: "{{ and .Release.IsUpgrade .Values.wipes }}" }')),
    { 'c/values.yaml': 'wipes: true' },
    ['c: helm4(a) → helm4(a)'],
  ],
  ['only the name of the tool', two, { '.kubelab/config.yaml': 'tool: flux' }, []],
  [
    'a file, while the config begins to name the tool',
    { 'k/a.yaml': map('a'), 'k/b.yaml': map('b') },
    { 'k/b.yaml': undefined, '.kubelab/config.yaml': 'tool: flux' },
    ['k: flux(a) flux(b) → flux(a)'],
  ],
  [
    'a lookup',
    chartFiles('c', map('a', '{a: {{ (lookup "v1" "Secret" "a" "a").x | default "b" }} }')),
    { 'c/templates/a.yaml': map('a', '{a: b }') },
    ['c: helm4(a) → helm4(a)'],
  ],
  [
    'the config',
    { ...chart, '.kubelab/config.yaml': 'applications: [{path: chart, values: [chart/values-prod.yaml]}]' },
    { '.kubelab/config.yaml': 'applications: [{path: chart, values: [chart/values-prod.yaml], set: [site=x]}]' },
    ['chart: helm4(chart-p) → helm4(chart-x)'],
  ],
  [
    'a broken old config',
    { ...two, '.kubelab/config.yaml': 'what: 1' },
    { '.kubelab/config.yaml': '', 'web/a.yaml': app('web', 2) },
    ['web: web → web'],
  ],
  ['a broken old chart', chartFiles('c', '{{ end }}'), { 'c/templates/a.yaml': map('a') }, ['c: helm4() → helm4(a)']],
  [
    'two clusters',
    clusters,
    { 'web/a.yaml': app('web', 2) },
    ['clusters/home: flux(web) → flux(web)', 'clusters/edge: flux(web-e) → flux(web-e)'],
  ],
  [
    'two equal clusters',
    { ...fluxed, 'clusters/edge/a.yaml': flux('web', 'web') },
    { 'web/a.yaml': app('web', 2) },
    ['clusters/home and clusters/edge: flux(web) → flux(web)'],
  ],
  [
    'an owner that leaves its files',
    fluxed,
    { 'clusters/home/a.yaml': flux('db', 'db') },
    ['clusters/home: flux(web) → -'],
  ],
  [
    'an owner that is switched on',
    { ...fluxed, 'clusters/home/a.yaml': flux('db', 'db') },
    fluxed,
    ['clusters/home: - → flux(web)'],
  ],
  [
    'a renamed owner',
    fluxed,
    { 'clusters/home/a.yaml': flux('www', 'web') + flux('db', 'db') },
    ['clusters/home: flux(web) → flux(web)'],
  ],
  [
    'pruning',
    { ...fluxed, 'clusters/home/a.yaml': flux('web', 'web', { prune: false }) + flux('db', 'db') },
    fluxed,
    ['clusters/home: flux(web) → flux(web)'],
  ],
  ['a root that no longer builds', nested, { 'apps/kustomization.yaml': 'resources: [b.yaml]' }, ['root: - → flux()']],
  [
    'a root that builds again',
    { ...nested, 'apps/kustomization.yaml': 'resources: [b.yaml]' },
    nested,
    ['root: flux() → -'],
  ],
  [
    'an emptied Application',
    { 'a.yaml': argo('web', { path: 'web' }), 'web/a.yaml': app('web') },
    { 'web/a.yaml': '# Off' },
    ['web: argocd(web) → argocd()'],
  ],
  ['a first Application', two, { 'argo/a.yaml': argo('web', { path: 'web' }) }, ['argo and web: web → argocd(web)']],
  [
    'two destinations',
    { ...two, 'a.yaml': ['eu', 'us'].map((name) => argo(name, { path: 'web' }, { destination: { name } })).join('') },
    { 'web/a.yaml': app('web', 2) },
    ['eu: argocd(web) → argocd(web)', 'us: argocd(web) → argocd(web)'],
  ],
])('narrows a change of %s', (_, old, edits, lines) => {
  const touched = touchedWith(old, edits);
  expect([environmentLines(touched), touched.unjudged, touched.errors]).toEqual([lines, [], []]);
});

test.each<[string, string, Edits]>([
  ['folders', '/a.yaml', {}],
  ['files of one folder', '.yaml', {}],
  ['folders of one Kustomization', '/a.yaml', { 'a.yaml': flux('all', 'apps') }],
])('runs one application among many %s', (_, end, entry) => {
  const file = (at: number, tag = 1): [string, string] => [
    `apps/a${at}${end}`,
    app(`a${at}`, tag, reads) + service(`a${at}`),
  ];
  const old = {
    ...entry,
    'apps/shared.yaml': map('shared'),
    ...Object.fromEntries(Array.from({ length: 12 }, (_none, at) => file(at))),
  };
  const lines = environmentLines(touchedWith(old, Object.fromEntries([file(3, 2)])));
  expect(
    lines.map((line) =>
      line
        .split('→')[1]
        ?.match(/a\d\S*\b|shared/g)
        ?.toSorted(),
    ),
  ).toEqual([['a3', 'a3-svc', 'shared']]);
});

const bootstrapped = (folder: string, owners: string): Edits => ({
  [`${folder}/kustomization.yaml`]: 'resources: [apps.yaml, flux-system]',
  [`${folder}/apps.yaml`]: owners,
  [`${folder}/flux-system/kustomization.yaml`]: 'resources: [gotk-sync.yaml]',
  [`${folder}/flux-system/gotk-sync.yaml`]: flux('flux-system', folder),
});

test('knows that a bootstrapped Flux prunes a removed Kustomization', () => {
  const { environments } = touchedWith(
    { ...two, ...bootstrapped('main', flux('db', 'db') + flux('web', 'web')) },
    { 'main/apps.yaml': flux('web', 'web') },
  );
  expect(environments.map(({ pairs }) => pairs.at(-1)?.before?.parts[0]?.delivery)).toMatchObject([
    { unit: { name: 'db' }, parent: { unit: { name: 'flux-system' }, options: { prunes: true } } },
  ]);
});

test('keeps two bootstrapped clusters apart, whatever their folders are called', () => {
  const old = { ...two, ...bootstrapped('main', flux('apps', 'web')), ...bootstrapped('attic', flux('apps', 'db')) };
  const lines = environmentLines(touchedWith(old, { 'web/a.yaml': app('web', 2), 'db/a.yaml': app('db', 2) }));
  expect(lines).toEqual(['db: flux(db-svc db) → flux(db)', 'web: flux(web) → flux(web)']);
});

test('sees that a named subfolder has left the kustomization above it', () => {
  const old = {
    'a.yaml': flux('all', 'apps'),
    'apps/kustomization.yaml': 'resources: [b.yaml, web]',
    'apps/b.yaml': map('b'),
    'apps/web/kustomization.yaml': 'resources: [a.yaml]',
    'apps/web/a.yaml': app('web'),
  };
  const touched = touchedWith(old, { 'apps/kustomization.yaml': 'resources: [b.yaml]' }, { paths: ['/shop/apps/web'] });
  expect(environmentLines(touched)).toEqual(['all: flux(b web) → flux(b)']);
});

test('says which pairs only run beside the change', () => {
  const { environments } = touchedWith(caller, { 'web/a.yaml': app('web', 2, calls) });
  expect(environments[0]?.pairs.map(({ after, isChanged }) => `${after?.name} ${isChanged}`)).toEqual([
    'db false',
    'web true',
  ]);
});

test('renders a named subfolder as its owners do, and ignores changes elsewhere', () => {
  const edits = { 'web/a.yaml': app('web', 2), 'db/a.yaml': app('db', 2) };
  const linesOf = (path: string): readonly string[] =>
    environmentLines(touchedWith(clusters, edits, { paths: [`/shop/${path}`] }));
  expect(linesOf('web')).toEqual(['clusters/home: flux(web) → flux(web)', 'clusters/edge: flux(web-e) → flux(web-e)']);
  expect(linesOf('clusters/edge')).toEqual(['clusters/edge: flux(web-e) → flux(web-e)']);
});

test('gives a plain copy of a subfolder the tool of the new version', () => {
  const next = sideWith({ ...fluxed, '.git/config': '' }, { paths: ['/shop/web'] });
  expect(environmentLines(touchedBy(sideWith({ 'a.yaml': app('old') }, {}, '/copy'), next))).toEqual([
    'web: flux(old) → flux(web)',
  ]);
});

test('compares folders with other names as one release', () => {
  const side = (root: string, site: string) =>
    sideWith(chartFiles('c', template, `site: ${site}`), { paths: [`${root}/c`] }, root);
  const old = sideWith(chartFiles('old', template, 'site: a'), { paths: ['/shop/old'] });
  expect(environmentLines(touchedBy(old, side('/new', 'a')))).toEqual([]);
  expect(environmentLines(touchedBy(old, side('/new', 'b')))).toEqual(['c: helm4(c-a) → helm4(c-b)']);
});

test('accepts a path that only one side has', () => {
  const api = { 'api/a.yaml': app('api') };
  const request = { paths: ['/shop/api'] };
  expect(environmentLines(touchedWith(two, api, request))).toEqual(['api: - → api']);
  expect(environmentLines(touchedWith({ ...two, ...api }, gone(api), request))).toEqual(['api: api → -']);
  expect(touchedWith(two, {}, request).errors).toEqual([expect.stringContaining('does not exist')]);
});

test('compares a named chart with the folder that it was moved from', () => {
  const old = chartFiles('old', template, 'site: a');
  const edits = { ...gone(old), ...chartFiles('c', template, 'site: b') };
  expect(environmentLines(touchedWith(old, edits, { paths: ['/shop/c'] }))).toEqual(['c: helm4(c-a) → helm4(c-b)']);
});

test('takes a folder test beside prod for an environment', () => {
  const old = { 'k8s/prod/a.yaml': app('web'), 'k8s/test/a.yaml': app('web') };
  expect(environmentLines(touchedWith(old, { 'k8s/test/a.yaml': app('web', 2) }))).toEqual(['k8s/test: web → web']);
});

test('installs the local chart of a HelmRelease whose folder builds again', () => {
  const spec = 'spec: {chart: {spec: {chart: ./c, sourceRef: {kind: GitRepository, name: flux-system}}}}';
  const old = {
    ...chartFiles('c', map('inner')),
    'sync.yaml': flux('apps', 'apps'),
    'apps/kustomization.yaml': 'resources: [none.yaml]',
    'apps/a.yaml': object('HelmRelease', 'db', spec, 'helm.toolkit.fluxcd.io/v2'),
  };
  expect(environmentLines(touchedWith(old, { 'apps/kustomization.yaml': 'resources: [a.yaml]' })).join()).toMatch(
    /→ .*flux-helm\(inner\)/,
  );
});

test('does not take the schema of the values for an environment', () => {
  const old = { ...chartFiles('c', template, 'site: a'), 'c/values.schema.yaml': 'type: object' };
  expect(environmentLines(touchedWith(old, { 'c/values.yaml': 'site: b' }))).toEqual(['c: helm4(c-a) → helm4(c-b)']);
});
