// Tests the harms that follow from the files where the run cannot show them, and the similar changes that do no harm.
import { expect, test } from 'vitest';
import { argo, CHART, claim, database, type Files, flux, jobSpec, manifest, triedChange, web } from '../testing.ts';

const withFlux = (text: string): Files => ({ ...flux(''), 'app/all.yaml': manifest('v1 Namespace', 'other') + text });
const withArgo = (text: string): Files => ({ ...argo(), 'app/all.yaml': manifest('v1 Namespace', 'other') + text });
const helm = (text: string): Files => ({ ...CHART, 'templates/all.yaml': text });
const edit = (wrap: typeof helm, text: string, from: string, to = ''): [Files, Files] => [
  wrap(text),
  wrap(text.replace(from, to)),
];
const removal = (wrap: typeof helm, gone: string, rest = ''): [Files, Files] => edit(wrap, gone + rest, gone);

const HERE = 'namespace: default';
const release = (spec = '', values = 'persistence: {enabled: true, size: 1Gi, storageClass: fast}'): string =>
  manifest(
    'helm.toolkit.fluxcd.io/v2 HelmRelease',
    'wiki',
    `spec: {interval: 5m, chart: {spec: {chart: wiki, sourceRef: {kind: HelmRepository, name: charts}}}, values: {${values}}, ${spec}}`,
    HERE,
  );
const REMOTE = `spec: {project: default, source: {repoURL: "https://charts.example.com", chart: wiki, targetRevision: 1.0.0},
  destination: {server: "https://kubernetes.default.svc", namespace: pages}, syncPolicy: {automated: {prune: true}}}`;
const APPLICATION = manifest('argoproj.io/v1alpha1 Application', 'wiki', REMOTE, 'namespace: argocd');
const SET = manifest(
  'argoproj.io/v1alpha1 ApplicationSet',
  'all',
  `spec: {generators: [{list: {elements: [{app: wiki}]}}], template: {metadata: {name: "{{app}}"}, ${REMOTE}}}`,
  'namespace: argocd',
);
const store = (type: string): string => manifest(type, 'db', 'spec: {instances: 1, storage: {size: 1Gi}}', HERE);
const storing = (image: string, spec = 'strategy: {type: Recreate}'): string =>
  claim('a') +
  web({
    image: `ghcr.io/shop/${image}`,
    spec,
    container: 'volumeMounts: [{name: a, mountPath: /data}]\n          securityContext: {runAsUser: 1000}',
    pod: 'volumes: [{name: a, persistentVolumeClaim: {claimName: a}}]',
  });
const READER =
  web() +
  manifest(
    'rbac.authorization.k8s.io/v1 Role',
    'a',
    'rules: [{apiGroups: [""], resources: [pods], verbs: [get, list]}]',
  ) +
  manifest(
    'rbac.authorization.k8s.io/v1 RoleBinding',
    'a',
    'roleRef: {kind: Role, name: a}\nsubjects: [{kind: ServiceAccount, name: default}]',
  );
const SETTINGS = manifest('v1 ConfigMap', 'settings');
const dormant = (more: string): string =>
  web({ spec: 'replicas: 0', container: `envFrom: [{configMapRef: {name: settings, ${more}}}]` });
const DEFINITION = manifest(
  'apiextensions.k8s.io/v1 CustomResourceDefinition',
  'carts.example.com',
  'spec: {group: example.com, scope: Namespaced, names: {kind: Cart, plural: carts}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}',
);
const policy = (spec: string, name = 'deny'): string =>
  manifest('networking.k8s.io/v1 NetworkPolicy', name, `spec: {podSelector: {}, ${spec}}`);
const NO_EGRESS = policy('policyTypes: [Egress]');
const besideWeb = (added: string): [Files, Files] => [helm(web()), helm(web() + added)];
const second = (image: string): string => web({ name: 'second', image }).replace(/---\napiVersion: v1.*/s, '');
const DISKS = manifest(
  'storage.k8s.io/v1 StorageClass',
  'disks',
  'provisioner: csi.example.com\nparameters: {tier: fast}',
);
const UNINSTALLED = 'may-fail release-uninstalled wiki';

const CASES: readonly (readonly [string, readonly [Files, Files], ...string[]])[] = [
  ['a HelmRelease is removed', removal(withFlux, release()), UNINSTALLED],
  ['a suspended HelmRelease is removed', removal(withFlux, release('suspend: true'))],
  ['a release gets another name', [withFlux(release()), withFlux(release('releaseName: docs'))], UNINSTALLED],
  ['a release spells out its name', [withFlux(release()), withFlux(release('releaseName: wiki'))]],
  ['an Application without a finalizer is removed', removal(withArgo, APPLICATION)],
  ['an Application gets another namespace', edit(withArgo, APPLICATION, 'pages', 'other'), UNINSTALLED],
  ['an ApplicationSet is renamed', edit(withArgo, SET, 'name: all', 'name: apps'), 'may-fail release-uninstalled all'],
  [
    'the Namespace of a release is pruned',
    removal(withFlux, manifest('v1 Namespace', 'a'), release('targetNamespace: a')),
    'may-fail namespace-deleted wiki',
  ],
  [
    'values name a pruned Secret',
    removal(withFlux, manifest('v1 Secret', 'a', '', HERE), release('', 'existingSecret: a')),
    'may-fail reference-lost wiki',
  ],
  [
    'a custom resource names the Secret of a pruned ExternalSecret',
    removal(
      withFlux,
      manifest('external-secrets.io/v1 ExternalSecret', 'a', 'spec: {}', HERE),
      manifest('example.com/v1 Ledger', 'db', 'spec: {secretName: a}', HERE),
    ),
    'may-fail reference-lost db',
  ],
  ['a policy denies all egress', besideWeb(NO_EGRESS), 'may-fail traffic-denied deny'],
  ['a policy denies all ingress', besideWeb(policy('')), 'may-fail worse-answer web'],
  [
    'a policy denies what another one allows',
    besideWeb(NO_EGRESS + policy('policyTypes: [Egress], egress: [{}]', 'allow')),
  ],
  ['a Service gains another program', besideWeb(second('ghcr.io/shop/search:1')), 'may-fail backends-mixed web'],
  ['a Service gains a canary', besideWeb(second('nginx:1.28'))],
  ['the class of an unknown driver stays the same', removal(helm, SETTINGS, DISKS)],
  [
    'the class of an unknown driver gets other parameters',
    edit(helm, DISKS, 'fast', 'slow'),
    '!rejected immutable-field disks',
  ],
  ['a Role loses a verb', edit(helm, READER, ', list'), 'may-fail permission-lost web'],
  ['a Role gets all verbs', edit(helm, READER, 'get, list', '"*"')],
  ['another user gets old files', edit(helm, storing('web:1'), '1000', '2000'), 'may-fail user-changed web'],
  ['a newer PostGIS gets old files', edit(helm, storing('postgis:16-3.4'), ':16', ':17'), 'may-fail data-version web'],
  ['a rolling update needs a disk twice', edit(helm, storing('web:1', ''), 'web:1', 'web:2'), 'may-fail broken web'],
  ['a workload without pods loses its ConfigMap', removal(helm, SETTINGS, dormant('')), 'may-fail reference-lost web'],
  ['a workload without pods loses an optional ConfigMap', removal(helm, SETTINGS, dormant('optional: true'))],
  [
    'a definition moves to crds/',
    [helm(DEFINITION), { ...helm(''), 'crds/a.yaml': DEFINITION }],
    '!data-deleted definition-deleted carts.example.com',
  ],
];

test.each(CASES.map(([name, sides, ...harms]) => ({ name, sides, harms })))('$name', async ({ sides, harms }) => {
  const { lines, effects } = await triedChange(...sides);
  expect(lines.filter((line) => /^(?:!|may-fail)/.test(line))).toEqual(harms);
  expect(new Set(effects.map(({ place }) => place !== undefined))).toEqual(new Set([true]));
});

test('does not pass a remote release whose owner is renamed', async () => {
  const sync = flux('')['cluster/sync.yaml']?.replace('name: shop', 'name: store');
  const { lines, outcome } = await triedChange(withFlux(release()), { 'cluster/sync.yaml': sync });
  expect([outcome, lines[0]]).toEqual(['not-judged', UNINSTALLED]);
});

test("follows Flux's own folder to a file outside it", async () => {
  const sync = flux('')
    ['cluster/sync.yaml']?.replace('name: shop', 'name: flux-system')
    .replace('./app', './cluster/main');
  const files = {
    ...withFlux(store('postgresql.cnpg.io/v1 Cluster')),
    'cluster/main/kustomization.yaml': 'resources: [flux-system/gotk-sync.yaml, ../sync.yaml]',
    'cluster/main/flux-system/gotk-sync.yaml': sync,
  };
  const edits = {
    'cluster/main/kustomization.yaml': 'resources: [flux-system/gotk-sync.yaml]',
    'cluster/sync.yaml': undefined,
  };
  expect((await triedChange(files, edits)).lines).toContain('deleted removed db');
});

test('warns when an anti-affinity begins to match its own pods, and not in later rollouts', async () => {
  const term = '{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: other}}}';
  const text = web({
    spec: '',
    pod: `affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [${term}]}}`,
  });
  expect((await triedChange(...edit(helm, text, 'other', 'web'))).lines).toContain('may-fail no-room-for-update web');
  expect((await triedChange(...edit(helm, text.replace('other', 'web'), '1.27', '1.28'))).lines).toEqual([
    'pods-replaced template-changed web',
  ]);
});

test('blames the new selector of a Service with manual Endpoints', async () => {
  const text =
    manifest('v1 Service', 'mail', 'spec: {ports: [{port: 25}]}') +
    manifest('v1 Endpoints', 'mail', 'subsets: [{addresses: [{ip: 192.0.2.1}], ports: [{port: 25}]}]');
  const { effects } = await triedChange(...edit(helm, text, 'spec: {', 'spec: {selector: {app: mail}, '));
  expect(effects[0]).toMatchObject({ reason: 'selector-matches-nothing', fields: ['spec.selector'], isQuestion: true });
});

test('blames the order when a hook needs a new object of its release', async () => {
  const hook = manifest(
    'batch/v1 Job',
    'load',
    jobSpec('envFrom: [{configMapRef: {name: settings}}]'),
    'annotations: {helm.sh/hook: pre-upgrade}',
  );
  const { effects } = await triedChange(...besideWeb(hook + SETTINGS));
  expect(effects[0]?.text).toContain('needs ConfigMap settings, which Helm 4 creates only after it');
});

const SECOND_OWNER = {
  'cluster/more.yaml': flux('')['cluster/sync.yaml']?.replace('name: shop', 'name: more').replace('./app', './more'),
};

test('does not list an untouched object that two owners overwrite', async () => {
  const data = (name: string, value: string): string => manifest('v1 ConfigMap', name, `data: {a: ${value}}`, HERE);
  const files = (value: string): Files => ({
    ...SECOND_OWNER,
    ...withFlux(data('shared', 'one') + data('a', value)),
    'more/all.yaml': data('shared', 'two') + data('b', value),
  });
  expect((await triedChange(files('old'), files('new'))).lines.toSorted()).toEqual([
    'changed updated a',
    'changed updated b',
  ]);
});

test('does not call a CRD a new need if another application uses it', async () => {
  const ledger = (name: string): string => manifest('example.com/v1 Ledger', name, '', HERE);
  const { lines } = await triedChange(
    { ...SECOND_OWNER, ...withFlux(''), 'more/all.yaml': ledger('a') },
    withFlux(ledger('b')),
  );
  expect(lines).toEqual(['created new b']);
});

test('does not pass the deletion of a custom resource', async () => {
  expect((await triedChange(withFlux(store('postgresql.cnpg.io/v1 Cluster')), withFlux(''))).outcome).toBe(
    'not-judged',
  );
});

test.each(['POSTGRES_PASSWORD', 'POSTGRES_USER'])('a database that ignores a new %s is reported once', async (name) => {
  const text = database({ password: 'value: example}, {name: POSTGRES_USER, value: example' });
  const sides = edit(helm, text, `${name}, value: example`, `${name}, value: other`);
  const { lines } = await triedChange(...sides);
  expect(lines.filter((line) => line.startsWith('!'))).toEqual([expect.stringContaining('set-at-first-start db')]);
  expect((await triedChange(...sides, { accepted: ['set-at-first-start'] })).outcome).toBe('passed');
});

test.each(['nfs: {server: 192.0.2.7, path: /db}', 'hostPath: {path: /db}'])(
  'a new password fails for a database on the volume %s, whose data no run keeps',
  async (volume) => {
    const text = database().replace(
      / {2}volumeClaimTemplates:.*?\n(?=---)/s,
      `      volumes: [{name: data, ${volume}}]\n`,
    );
    const { lines } = await triedChange(...edit(helm, text, 'value: example', 'value: other'));
    expect(lines).toContain('!fails-at-restart set-at-first-start db');
  },
);

test('names both databases that read a changed Secret', async () => {
  const first = database({ password: 'valueFrom: {secretKeyRef: {name: login, key: password}}' });
  const text =
    manifest('v1 Secret', 'login', 'stringData: {password: example}') + first + first.replace(/\bdb\b/g, 'users');
  const { effects } = await triedChange(...edit(helm, text, 'password: example', 'password: changed'));
  expect(effects.filter(({ fails }) => fails).map(({ others }) => others[0]?.name)).toEqual(['db', 'users']);
});

const WORKER = web({ container: 'envFrom: [{configMapRef: {name: settings}}]' }).replace(/---\napiVersion: v1.*/s, '');

test("a remote base doesn't excuse the deletion of a ConfigMap that a pod needs", async () => {
  const remote = { ...flux(), 'app/kustomization.yaml': 'resources: [all.yaml, "https://example.com/base.yaml"]' };
  const { lines } = await triedChange({ ...remote, 'app/all.yaml': SETTINGS + WORKER }, { 'app/all.yaml': WORKER });
  expect(lines).toContain('!fails-at-restart missing-config-map web');
});

test('a change fails if it deletes the Namespace of objects that the files still have', async () => {
  const inOther = web({ metadata: 'namespace: other' }).replace(/---\napiVersion: v1.*/s, '');
  const { lines } = await triedChange(withFlux(inOther), { 'app/all.yaml': inOther });
  expect(lines).toContain('!fails-now still-in-files other');
});
