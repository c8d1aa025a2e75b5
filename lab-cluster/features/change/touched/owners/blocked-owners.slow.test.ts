// Tests what newly blocks a Flux or Argo CD object, and the similar changes that do not.
import { expect, test } from 'vitest';
import { argoText, fluxText } from '../../../../testing/fixtures/project-files.ts';
import { manifest, triedChange } from '../../testing.ts';
import { type Edits, touchedWith } from '../testing.ts';

const map = (name: string, body = '', namespace = 'shop'): string =>
  manifest('v1 ConfigMap', name, body, namespace && `namespace: ${namespace}`);
const unit = (name: string, spec: object = {}): Edits => ({
  [`cluster/${name}.yaml`]: fluxText(name, name, spec).replace('metadata:', '$&\n  namespace: flux-system'),
});
const after = (name: string, namespace?: string): object => ({ dependsOn: [{ name, namespace }] });
const FLUX = {
  'root.yaml': fluxText('root', 'cluster'),
  ...unit('web'),
  ...unit('db'),
  'web/a.yaml': map('a'),
  'db/b.yaml': map('b'),
};
const added = (text: string | undefined): Edits => ({ 'web/new.yaml': text });
const reading = (name: string, optional = false): Edits =>
  unit('web', { postBuild: { substituteFrom: [{ kind: 'ConfigMap', name, optional }] } });
const FILLING = unit('web', { postBuild: { substitute: { SITE: 'a' } } });
const script = (text: string): Edits => added(map('script', `data: {run: "${text}"}`));
const space = (metadata = ''): string => manifest('v1 Namespace', 'shop', '', metadata);
const SOURCE = manifest('source.toolkit.fluxcd.io/v1 HelmRepository', 'charts', '', 'namespace: shop');
const RELEASE = manifest(
  'helm.toolkit.fluxcd.io/v2 HelmRelease',
  'boats',
  'spec: {chart: {spec: {chart: harbour-operator, sourceRef: {kind: HelmRepository, name: charts}}}}',
  'namespace: shop',
);
const SEALED = manifest(
  'v1 Secret',
  'login',
  'data: {a: "ENC[AES256_GCM,data:1]"}\nsops: {version: 3}',
  'namespace: shop',
);

function blockedBy(old: Edits, edits: Edits): string {
  const all = touchedWith(old, edits).environments.flatMap(({ blocked }) => blocked);
  return all.map(({ isProven, reason, owner }) => `${isProven ? '!' : ''}${reason} ${owner.object.name}`).join();
}

test.each<[string, Edits, Edits, string]>([
  ['a removed dependency', unit('web', after('db')), { 'cluster/db.yaml': undefined }, '!missing-dependency web'],
  ['an unknown dependency', {}, unit('web', after('cache')), 'missing-dependency web'],
  ['a dependency in another namespace', {}, unit('web', after('db', 'shop')), 'missing-dependency web'],
  ['a dependency that others have outside the files', unit('db', after('cache')), unit('web', after('cache')), ''],
  ['a dependency that exists', {}, unit('web', after('db')), ''],
  ['a cycle', unit('db', after('web')), unit('web', after('db')), '!dependency-cycle web'],
  [
    'a cycle with its own test',
    unit('db', { dependsOn: [{ name: 'web', readyExpr: 'true' }] }),
    unit('web', after('db')),
    'dependency-cycle web',
  ],
  [
    'a parent that waits',
    { 'root.yaml': fluxText('root', 'cluster', { wait: true }) },
    unit('web', after('root')),
    'dependency-cycle web',
  ],
  ['a parent that does not', {}, unit('web', after('root')), ''],
  ['variables in another namespace', {}, reading('b'), 'values-in-other-namespace web'],
  ['optional variables', {}, reading('b', true), ''],
  ['variables in both namespaces', { 'db/c.yaml': map('b', '', 'flux-system') }, reading('b'), ''],
  ['a removed source', added(SOURCE + RELEASE), added(RELEASE), 'missing-source boats'],
  ['a removed folder', {}, { 'db/b.yaml': undefined }, 'missing-path db'],
  [
    'a health check of a renamed object',
    unit('web', { healthChecks: [{ kind: 'ConfigMap', name: 'a', namespace: 'shop' }] }),
    { 'web/a.yaml': map('c') },
    'missing-health-check web',
  ],
  ['SOPS without decryption', {}, added(SEALED), 'no-decryption web'],
  [
    'SOPS that stays encrypted',
    {},
    added(SEALED.replace('shop', 'shop, annotations: {kustomize.toolkit.fluxcd.io/decrypt: disabled}')),
    '',
  ],
  ['SOPS with decryption', unit('web', { decryption: { provider: 'sops' } }), added(SEALED), ''],
  ['an object without a namespace', {}, added(map('c', '', '')), 'no-namespace web'],
  ['values among the manifests', {}, added('image: a'), 'not-a-manifest web'],
  ['such values that are ignored', { 'web/.sourceignore': 'new.yaml' }, added('image: a'), ''],
  ['a file with only comments', {}, added('# image: a'), ''],
  [
    'a Namespace that leaves one of two owners',
    { ...added(space()), 'db/c.yaml': space() },
    added(undefined),
    'shared-object-pruned web',
  ],
  [
    'a protected one',
    { ...added(space('labels: {kustomize.toolkit.fluxcd.io/prune: disabled}')), 'db/c.yaml': space() },
    added(undefined),
    '',
  ],
  [
    'a root that removes itself',
    { 'root.yaml': undefined, 'cluster/root.yaml': FLUX['root.yaml'] },
    { 'cluster/root.yaml': undefined },
    'prunes-itself root',
  ],
  [
    'a removed owner of remote files',
    unit('far', { sourceRef: { kind: 'GitRepository', name: 'far' } }),
    { 'cluster/far.yaml': undefined },
    'remote-objects-pruned far',
  ],
  ["a script's array", reading('far'), script('rm ${all[0]}'), 'bad-substitution web'],
  ['a default without its colon', reading('far'), script('${DIR-a}'), 'bad-substitution web'],
  ['an expression of GitHub Actions', reading('far'), script('${{ a }}'), 'bad-substitution web'],
  ['a group of a regular expression', reading('far'), script('${1}:80'), 'emptied-variable web'],
  ['string functions', FILLING, script('${#SITE} ${SITE%a} ${DIR:+a} ${DIR:-${SITE}} $${{ a }}'), ''],
  ['a variable without a value', FILLING, script('rm ${DIR}/a'), 'emptied-variable web'],
  ['variables with a value, a default or an escape', FILLING, script('${SITE} ${DIR:-a} $${DIR} $DIR'), ''],
  ['a variable that an unknown source may have', reading('far'), script('set DIR=${DIR}'), ''],
  ["a script's own variable", reading('far'), script('for f in a; do rm ${f}; done'), 'emptied-variable web'],
])('judges %s under Flux', (_, old, edits, expected) => {
  expect(blockedBy({ ...FLUX, ...old }, edits)).toBe(expected);
});

const project = (spec = 'sourceRepos: ["*"]'): Edits => ({
  'root/project.yaml': manifest(
    'argoproj.io/v1alpha1 AppProject',
    'team',
    `spec: {destinations: [{namespace: "shop*"}], ${spec}}`,
  ),
});
const app = (namespace: string, name = 'team'): Edits => ({
  'root/app.yaml': argoText('web', { path: 'web' }, { project: name, destination: { namespace } }),
});

test.each<[string, Edits, string]>([
  ['a permitted namespace', app('shop-2'), ''],
  ['another destination', app('other'), 'forbidden-by-project web'],
  ['an object in another namespace', added(map('c', '', 'other')), 'forbidden-by-project web'],
  ['a cluster-wide kind', added(manifest('v1 Namespace', 'shop')), 'forbidden-by-project web'],
  [
    'a listed one',
    {
      ...added(manifest('v1 Namespace', 'shop')),
      ...project('sourceRepos: ["https://*"], clusterResourceWhitelist: [{kind: Namespace}]'),
    },
    '',
  ],
  [
    'a denied kind of another name',
    {
      ...added(manifest('v1 Namespace', 'shop')),
      ...project(
        'sourceRepos: ["*"], clusterResourceWhitelist: [{kind: Namespace}], clusterResourceBlacklist: [{kind: Namespace, name: kube-*}]',
      ),
    },
    '',
  ],
  ['an empty list of kinds', project('sourceRepos: ["*"], namespaceResourceWhitelist: []'), 'forbidden-by-project web'],
  [
    'another spelling of an SSH address',
    {
      ...project('sourceRepos: ["ssh://git@example.com/a/*"]'),
      'root/app.yaml': argoText(
        'web',
        { path: 'web', repoURL: 'git@example.com:a/shop.git' },
        { project: 'team', destination: { namespace: 'shop' } },
      ),
    },
    '',
  ],
  ['fewer repositories', project('sourceRepos: [other]'), 'forbidden-by-project web'],
  ['an unknown project', app('shop', 'taem'), 'missing-project web'],
])('judges %s under Argo CD', (_, edits, expected) => {
  expect(blockedBy({ ...project(), ...app('shop'), 'web/a.yaml': map('a') }, edits)).toBe(expected);
});

test('reports a blocked owner with its line, although no object changes', async () => {
  const { effects } = await triedChange(FLUX, { 'db/b.yaml': undefined });
  expect(effects).toMatchObject([
    { kind: 'may-fail', object: { name: 'db' }, place: { file: 'cluster/db.yaml', line: 9 } },
  ]);
});
