// Tests the effects of whole changes, with each tool.
import { expect, test } from 'vitest';
import { argo, CHART, claim, database, type Files, flux, jobSpec, manifest, triedChange, web } from './testing.ts';
import { sideWith } from './touched/testing.ts';

const settings = (mode: string): string => manifest('v1 ConfigMap', 'settings', `data: {mode: ${mode}}`);
const USES_SETTINGS = 'env: [{name: MODE, valueFrom: {configMapKeyRef: {name: settings, key: mode}}}]';
const configured = web({ container: USES_SETTINGS });
const job = (word: string, annotations = ''): string =>
  manifest('batch/v1 Job', 'migrate', jobSpec(`command: [${word}]`), `annotations: {${annotations}}`);
const cronJob = (container: string): string =>
  manifest('batch/v1 CronJob', 'report', `spec: {schedule: "0 3 * * *", jobTemplate: {${jobSpec(container)}}}`);
const MOUNT = 'volumeMounts: [{name: data, mountPath: /data}]';
const volume = (name: string): string => `volumes: [{name: data, persistentVolumeClaim: {claimName: ${name}}}]`;
const storing = (name: string): string =>
  web({ spec: 'strategy: {type: Recreate}', container: MOUNT, pod: volume(name) });
const FROM_LOGIN = 'valueFrom: {secretKeyRef: {name: db-login, key: password}}';
const client = web({ container: `env: [{name: TOKEN, ${FROM_LOGIN}}]` });
const login = (value: string): string => manifest('v1 Secret', 'db-login', `data:\n  password: ${value}`);
const LOOKED_UP =
  '{{ dig "data" "password" (randAlphaNum 16 | b64enc) (lookup "v1" "Secret" .Release.Namespace "db-login") }}';
const guarded = database({ password: FROM_LOGIN });
const PRE_SYNC = 'argocd.argoproj.io/hook: PreSync';
const REPLACE = 'argocd.argoproj.io/sync-options: "Force=true,Replace=true"';
const SCALER = manifest(
  'autoscaling/v2 HorizontalPodAutoscaler',
  'web',
  'spec: {minReplicas: 4, maxReplicas: 8, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}',
);
const RETAINING = manifest(
  'storage.k8s.io/v1 StorageClass',
  'kept',
  'provisioner: ebs.csi.aws.com\nreclaimPolicy: Retain',
);
const DEFINITION = manifest(
  'apiextensions.k8s.io/v1 CustomResourceDefinition',
  'carts.example.com',
  'spec: {group: example.com, scope: Namespaced, names: {kind: Cart, plural: carts}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}',
);
const EXTERNAL = manifest(
  'external-secrets.io/v1 ExternalSecret',
  'db-login',
  'spec: {data: [{secretKey: password, remoteRef: {key: db}}]}',
);
const QUEUE = manifest('example.com/v1 Queue', 'orders', 'spec: {admin: {secretName: db-login}}');
const leader = (name: string): string =>
  manifest('v1 Service', name, 'spec: {selector: {tier: front, role: leader}, ports: [{port: 80}]}');
const shrinking = (replicas: number): string =>
  database({ spec: `replicas: ${replicas}\n  persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}` });
const fetching = (tag: number): string =>
  web({
    pod: `initContainers: [{name: fetch, image: "example.com/fetch:${tag}", command: [sh, -c, "test -f /opt/ready"]}]`,
  });

const share = (host: string): string =>
  manifest(
    'v1 PersistentVolume',
    'share',
    `spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], nfs: {server: ${host}.example, path: /a}}`,
  );
const onDisk = claim('a', 'storageClassName: gp2') + web({ spec: '', container: MOUNT, pod: volume('a') });
const caller = web({ image: 'example.com/web:1', container: 'env: [{name: API_URL, value: "http://api"}]' });
const ancient = web()
  .replace('apps/v1', 'extensions/v1beta1')
  .replace(/selector: .*/, '');
const space = (labels: string): string => manifest('v1 Namespace', 'shop', '', `labels: {${labels}}`);
const spaced = web().replaceAll('{name: web, ', '$&namespace: shop');

const plain = (text: string): Files => ({ 'app/all.yaml': text });
const helm = (text: string): Files => ({ ...CHART, 'templates/all.yaml': text });
const withFlux = (text: string, spec?: string): Files => ({ ...flux(spec), ...plain(text) });
const withArgo = (text: string): Files => ({ ...argo(), ...plain(text) });
const argoChart = (text: string): Files => ({
  ...argo(),
  'app/Chart.yaml': CHART['Chart.yaml'],
  'app/templates/all.yaml': text,
});
const FORCE = 'targetNamespace: default, force: true';

/** What changes, the two versions, and all effects. Those that fail begin with `!`. */
const CASES: readonly (readonly [string, Files, Files, readonly string[]])[] = [
  ['a new image', plain(web()), plain(web({ image: 'nginx:1.28' })), ['pods-replaced template-changed web']],
  [
    'a new image for the only pod of a database',
    plain(database()),
    plain(database({ image: 'postgres:16.4' })),
    ['unavailable update-strategy db', 'pods-replaced template-changed db'],
  ],
  [
    'a database that cannot read its old data',
    plain(database()),
    plain(database({ image: 'postgres:17' })),
    ['!fails-now broken db', 'pods-replaced template-changed db'],
  ],
  [
    'a database with a made-up password that cannot read its old data',
    plain(guarded),
    plain(database({ image: 'postgres:17', password: FROM_LOGIN })),
    ['!fails-now broken db', 'pods-replaced template-changed db'],
  ],
  [
    'Flux renames a Deployment',
    withFlux(web()),
    plain(web({ name: 'site' })),
    ['!unavailable deleted-first web', 'deleted removed web', 'created new site'],
  ],
  [
    'Helm renames a Deployment',
    helm(web()),
    helm(web({ name: 'site' })),
    ['!unavailable deleted-first web', 'deleted removed web', 'created new site'],
  ],
  [
    'kubectl renames a Deployment',
    plain(web()),
    plain(web({ name: 'site' })),
    ['left-behind no-pruning web', 'created new site'],
  ],
  [
    'Flux prunes a needed ConfigMap',
    withFlux(settings('a') + configured),
    plain(configured),
    ['!fails-at-restart missing-config-map web', 'deleted removed settings'],
  ],
  [
    'Argo CD prunes a needed ConfigMap',
    withArgo(settings('a') + configured),
    plain(configured),
    ['!fails-at-restart missing-config-map web', 'deleted removed settings'],
  ],
  [
    'Helm deletes a needed ConfigMap',
    helm(settings('a') + configured),
    helm(configured),
    ['!fails-at-restart missing-config-map web', 'deleted removed settings'],
  ],
  [
    'Helm deletes the ConfigMap of a CronJob',
    helm(settings('a') + cronJob(`command: [date], ${USES_SETTINGS}`)),
    helm(cronJob(`command: [date], ${USES_SETTINGS}`)),
    ['!fails-at-restart missing-config-map report', 'deleted removed settings'],
  ],
  [
    'a CronJob gets a program that its image lacks',
    plain(cronJob('command: [date]')),
    plain(cronJob('command: [dote]')),
    ['!fails-at-restart broken report', 'changed updated report'],
  ],
  [
    'a PreSync Job changes',
    withArgo(settings('a') + job('date', PRE_SYNC)),
    plain(settings('a') + job('id', PRE_SYNC)),
    ['created hook migrate'],
  ],
  [
    'a new hook fails',
    helm(settings('a')),
    helm(settings('b') + job('dote', 'helm.sh/hook: pre-upgrade')),
    ['!fails-now broken migrate'],
  ],
  ['a Job changes under force', withFlux(job('date'), FORCE), plain(job('id')), ['pods-replaced recreated migrate']],
  [
    'a Job changes under Force and Replace',
    withArgo(job('date', REPLACE)),
    plain(job('id', REPLACE)),
    ['pods-replaced recreated migrate'],
  ],
  [
    'a claim grows that no pod of the files mounts',
    plain(claim('a')),
    plain(claim('a').replace('1Gi', '2Gi')),
    ['changed updated a'],
  ],
  ['a volume gets another NFS server', plain(share('a')), plain(share('b')), ['!rejected immutable-field share']],
  [
    'a disk blocks the updates of both versions',
    plain(onDisk),
    plain(onDisk.replace('1.27', '1.28')),
    ['may-fail broken web', 'pods-replaced template-changed web'],
  ],
  [
    'a called Service is deleted',
    helm(caller + manifest('v1 Service', 'api', 'spec: {type: ExternalName, externalName: example.com}')),
    helm(caller),
    ['may-fail reference-lost web', 'deleted removed api'],
  ],
  [
    'a Service loses its load balancer',
    plain(web().replace('ports: [', 'type: LoadBalancer, $&')),
    plain(web()),
    ['may-fail address-lost web', 'changed updated web'],
  ],
  [
    'a mounted file of settings changes',
    {
      ...plain(settings('a').replace('mode', 'app.toml')),
      'app/web.yaml': web({ container: MOUNT, pod: 'volumes: [{name: data, configMap: {name: settings}}]' }),
    },
    plain(settings('b').replace('mode', 'app.toml')),
    ['old-configuration files-updated settings'],
  ],
  [
    'a Secret is pruned that a custom resource names',
    withArgo(QUEUE + login('c2VzYW1lLTQy')),
    plain(QUEUE),
    ['may-fail reference-lost orders', 'deleted removed db-login'],
  ],
  [
    'an ExternalSecret is pruned with its Secret',
    withFlux(client + EXTERNAL),
    plain(client),
    ['!fails-at-restart missing-secret web', 'new-need outside-object db-login', 'deleted removed db-login'],
  ],
  [
    'a Service without endpoints is renamed',
    helm(web() + leader('a')),
    helm(web() + leader('b')),
    ['deleted removed a', 'created new b'],
  ],
  [
    'a chart without an Application has a claim as a hook of Argo CD',
    helm(claim('cache').replace('cache, ', `$&annotations: {${PRE_SYNC}}`)),
    { 'templates/more.yaml': settings('a') },
    ['!data-deleted claim-recreated cache', 'created new settings'],
  ],
  [
    'the template with the pods of a Service renders again',
    { ...helm(leader('a').replace(', role: leader', '')), 'templates/web.yaml': `${web()}{{ len 1 }}` },
    { 'templates/web.yaml': web() },
    ['created new web', 'created new web', 'repaired invalid'],
  ],
  [
    'a selector changes',
    plain(web()),
    plain(web().replaceAll('app: web', 'app: shop')),
    ['!rejected immutable-field web'],
  ],
  [
    'Helm deletes a claim that a Job wrote to',
    helm(
      settings('a') +
        claim('archive') +
        manifest('batch/v1 Job', 'export', jobSpec(`command: [touch, /data/a], ${MOUNT}`, volume('archive'))),
    ),
    helm(settings('a')),
    ['!data-deleted claim-deleted archive', 'deleted removed export'],
  ],
  [
    'Helm deletes a claim whose volume is retained',
    helm(RETAINING + claim('archive', 'storageClassName: kept')),
    helm(RETAINING),
    ['deleted volume-retained archive'],
  ],
  [
    'force recreates a claim',
    withFlux(claim('archive'), FORCE),
    plain(claim('archive', 'volumeMode: Block')),
    ['!data-deleted claim-recreated archive'],
  ],
  [
    'Flux prunes a Namespace',
    withFlux(manifest('v1 Namespace', 'shop') + database(), 'targetNamespace: shop'),
    plain(database()),
    ['!data-deleted namespace-deleted data-db-0', '!fails-now still-in-files shop', 'deleted removed shop'],
  ],
  [
    'Argo CD prunes a Namespace',
    withArgo(manifest('v1 Namespace', 'shop') + database().replaceAll('name: db, ', 'name: db, namespace: shop')),
    plain(database().replaceAll('name: db, ', 'name: db, namespace: shop')),
    ['!data-deleted namespace-deleted data-db-0', '!fails-now still-in-files shop', 'deleted removed shop'],
  ],
  [
    'Helm deletes a definition',
    helm(DEFINITION + settings('a')),
    helm(settings('a')),
    ['!data-deleted definition-deleted carts.example.com'],
  ],
  [
    'a StatefulSet shrinks with whenScaled: Delete',
    plain(shrinking(2)),
    plain(shrinking(1)),
    ['!data-deleted retention-policy data-db-1', 'changed updated db'],
  ],
  [
    'a claim gets another name',
    plain(claim('a') + storing('a')),
    plain(claim('b') + storing('b')),
    [
      '!data-deleted starts-empty a',
      'unavailable update-strategy web',
      'left-behind no-pruning a',
      'pods-replaced template-changed web',
      'created new b',
    ],
  ],
  [
    'PGDATA moves',
    plain(database()),
    plain(database().replace('data/pg', 'data/new')),
    ['!data-deleted starts-empty data-db-0', 'unavailable update-strategy db', 'pods-replaced template-changed db'],
  ],
  [
    'a chart renews the password of its database',
    helm(login('{{ randAlphaNum 16 | b64enc }}') + guarded),
    { 'templates/more.yaml': settings('a') },
    [
      '!fails-at-restart set-at-first-start db-login',
      'old-configuration read-at-start db-login',
      'random-value rendered-anew db-login',
      'created new settings',
    ],
  ],
  [
    'lookup keeps a password under Helm',
    helm(login(LOOKED_UP)),
    { 'templates/more.yaml': settings('a') },
    ['created new settings'],
  ],
  [
    'lookup keeps no password under Argo CD',
    argoChart(login(LOOKED_UP)),
    { 'app/templates/more.yaml': settings('a') },
    ['random-value rendered-anew db-login', 'changed updated db-login', 'created new settings'],
  ],
  [
    'only a ConfigMap changes',
    plain(settings('a') + configured),
    plain(settings('b') + configured),
    ['old-configuration read-at-start settings'],
  ],
  [
    'a mounted page changes',
    {
      ...plain(settings('a').replace('mode', 'index.html')),
      'app/web.yaml': web({ container: MOUNT, pod: 'volumes: [{name: data, configMap: {name: settings}}]' }),
    },
    plain(settings('b').replace('mode', 'index.html')),
    ['changed files-updated settings'],
  ],
  [
    'a ConfigMap changes beside Reloader',
    {
      ...plain(settings('a')),
      'app/web.yaml': web({ container: USES_SETTINGS, metadata: 'annotations: {reloader.stakater.com/auto: "true"}' }),
    },
    plain(settings('b')),
    ['pods-replaced reloader settings'],
  ],
  [
    'replicas gives way to an autoscaler',
    plain(web({ spec: 'replicas: 4' })),
    plain(web({ spec: '' }) + SCALER),
    ['!unavailable replicas-reset web', 'changed updated web', 'created new web'],
  ],
  [
    'a Service loses its pods',
    plain(web()),
    plain(web().replace('{tier: front}', '{tier: fromt}')),
    ['!fails-now selector-matches-nothing web', 'changed updated web'],
  ],
  [
    'a wrong key is corrected',
    plain(settings('a') + configured.replace('key: mode', 'key: mood')),
    plain(settings('a') + configured),
    ['pods-replaced template-changed web', 'repaired missing-key web'],
  ],
  [
    'an object is only for the first installation',
    helm(`{{ if .Release.IsInstall }}\n${settings('a')}{{ end }}`),
    { 'templates/more.yaml': manifest('v1 ServiceAccount', 'a') },
    ['deleted removed settings', 'created new a'],
  ],
  ['a chart no longer renders', helm(web()), helm(`${web()}{{ end }}`), ['!fails-now invalid']],
  [
    'a chart renders again',
    helm(`${settings('a')}{{ end }}`),
    helm(settings('a')),
    ['created new settings', 'repaired invalid'],
  ],
  [
    'a pod needs a Secret from elsewhere',
    plain(web()),
    plain(client),
    ['new-need outside-object db-login', 'pods-replaced template-changed web'],
  ],
  [
    'the files now create what had a stand-in',
    helm(client),
    helm(client + login('c2VzYW1lLTQy')),
    ['created new db-login'],
  ],
  [
    'only an init container changes that kubelab cannot run',
    helm(fetching(1)),
    helm(fetching(2)),
    ['pods-replaced template-changed web'],
  ],
  [
    'a removed API version is replaced, with a narrower selector',
    helm(ancient),
    helm(web()),
    ['!rejected immutable-field web', 'repaired removed-api-version web'],
  ],
  [
    'both versions use a removed API version',
    plain(ancient),
    plain(ancient.replace('tier: front}}', 'tier: front, a: b}}')),
    ['pods-replaced template-changed web'],
  ],
  [
    'both versions work only with Helm 3',
    helm(web({ container: 'enabled: true' })),
    helm(web({ container: 'enabled: true', image: 'nginx:1.28' })),
    ['pods-replaced template-changed web'],
  ],
  [
    'a Namespace begins to enforce Pod Security',
    plain(space('') + spaced),
    plain(space('pod-security.kubernetes.io/enforce: restricted') + spaced),
    ['!fails-at-restart pod-security-violated web', 'changed updated shop'],
  ],
];

/** These cases raise an open question. */
const QUESTIONS = [
  'a called Service is deleted',
  'a Service loses its load balancer',
  'a Secret is pruned that a custom resource names',
  'a pod needs a Secret from elsewhere',
];

function outcomeOf(name: string, effects: readonly string[]): string {
  if (effects.some((line) => line.startsWith('!'))) return 'failed';
  return QUESTIONS.includes(name) ? 'not-judged' : 'passed';
}

test.each(CASES)('%s', async (name, old, edits, expected) => {
  const { lines, outcome, effects } = await triedChange(old, edits);
  expect(lines).toEqual(expected);
  expect(outcome).toBe(outcomeOf(name, expected));
  expect(effects.filter(({ place, text }) => place === undefined || text.length > 500)).toEqual([]);
});

test('a deleted claim that is still mounted has its old line, and no advice to delete the pod', async () => {
  const { lines, effects } = await triedChange(helm(claim('uploads') + storing('uploads')), helm(storing('uploads')));
  expect(lines).toEqual(['!data-deleted claim-deleted uploads', '!fails-at-restart missing-claim web']);
  expect(effects[0]).toMatchObject({
    place: { file: 'templates/all.yaml', line: 3, side: 'previous' },
    acceptWith: 'data-deleted:uploads',
  });
  expect(JSON.stringify(effects)).not.toMatch(/delete the pod/i);
});

test('accepts only the deletion that is named', async () => {
  const { effects } = await triedChange(helm(claim('a') + claim('b') + claim('c')), helm(claim('c')), {
    accepted: ['data-deleted:a'],
  });
  expect(effects).toMatchObject([
    { object: { name: 'b' }, fails: true },
    { object: { name: 'a' }, fails: false, isAccepted: true },
  ]);
});

test('a rejection names the field that changed, and what the tool then skips', async () => {
  const { effects } = await triedChange(
    withFlux(database() + settings('a')),
    plain(database({ size: '5Gi' }) + settings('b')),
  );
  const fields = ['spec.volumeClaimTemplates[data].spec.resources.requests.storage'];
  expect(effects).toMatchObject([
    { kind: 'rejected', fields, place: { line: 20, side: 'next' }, others: [{ name: 'settings' }] },
  ]);
  expect(effects[0]?.advice.text).toContain('--cascade=orphan');
});

test('blames the immutable field when another one is invalid too', async () => {
  const binding = (role: string, more: string): string =>
    manifest(
      'rbac.authorization.k8s.io/v1 ClusterRoleBinding',
      'ops',
      `roleRef: {kind: ClusterRole, name: ${role}}\nsubjects: [{kind: ServiceAccount, name: default, ${more}}]`,
    );
  const { effects } = await triedChange(plain(binding('view', 'namespace: default')), plain(binding('edit', '')));
  expect(effects).toMatchObject([{ reason: 'immutable-field', fields: ['roleRef.name'] }, { reason: 'invalid' }]);
});

test('asks for the version of Helm if a port has an empty protocol', async () => {
  const service = manifest('v1 Service', 'web', 'spec: {ports: [{port: 80, protocol: null}]}');
  expect(await triedChange(helm(service), helm(service + settings('a')))).toMatchObject({
    outcome: 'not-judged',
    lines: ['created new settings'],
  });
});

test('names a Rollout, and not the Deployment that stands in for it', async () => {
  const rollout = web().replace('apps/v1', 'argoproj.io/v1alpha1').replace('Deployment', 'Rollout');
  const { effects } = await triedChange(plain(rollout), plain(rollout.replace('1.27', '1.28')));
  expect(effects[0]?.text).toMatch(/^Rollout web replaces 2 pods/);
});

test('a changed Job is rejected in one short sentence', async () => {
  const { effects } = await triedChange(plain(job('date')), plain(job('id')));
  expect(effects.map(({ text }) => text)).toEqual([
    'Job migrate is rejected: containers[main].command[0] cannot change once the object exists.',
  ]);
});

test('counts the mistakes of both versions, which stop nothing', async () => {
  const broken = configured.replace('key: mode', 'key: mood') + manifest('v1 Service', 'portless', 'spec: {}');
  const { outcome, lines, environments } = await triedChange(
    helm(settings('a') + broken),
    helm(settings('b') + broken),
  );
  expect([outcome, lines, environments[0]?.shared.length]).toEqual(['passed', ['changed updated settings'], 2]);
});

test('does not pass a new unknown field, which only Helm 3 accepts', async () => {
  const { outcome, environments } = await triedChange(helm(settings('a')), helm(`${settings('b')}imutable: true`));
  expect([outcome, environments[0]?.notJudged[0]?.text]).toEqual([
    'not-judged',
    expect.stringContaining('--tool helm4'),
  ]);
});

test('only counts a file that cannot be parsed in either of two folders', async () => {
  const broken = manifest('v1 ConfigMap', 'other', 'data: a: b');
  const files = {
    '.git/HEAD': '',
    'old/a.yaml': settings('a'),
    'old/b.yaml': broken,
    'new/a.yaml': settings('b'),
    'new/b.yaml': broken,
  };
  const side = (folder: string) => sideWith(files, { paths: [`C:/shop/${folder}`] }, 'C:/shop');
  const { outcome, lines, environments } = await triedChange({}, {}, { previous: side('old'), next: side('new') });
  expect([outcome, lines, environments[0]?.shared.length]).toEqual(['passed', ['changed updated settings'], 1]);
});

test('runs each version with its own build of an image', async () => {
  const built = (port: number, replicas: number): Files => ({
    Dockerfile: `FROM python:3.12\nEXPOSE ${port}\nCMD ["python", "-m", "http.server", "${port}"]`,
    ...plain(web({ image: 'example.com/shop:latest', spec: `replicas: ${replicas}` })),
  });
  const { lines, environments } = await triedChange(built(80, 1), built(9000, 2));
  expect([lines[0], environments[0]?.shared.length]).toEqual([
    expect.stringContaining('probe-misses-container web'),
    0,
  ]);
});

test('lists a Job with a random name only as the tool has named it', async () => {
  const chart = (word: string): Files => helm(job(word).replace('migrate', '"m-{{ randAlpha 5 | lower }}"'));
  const { outcome, effects } = await triedChange(chart('date'), chart('id'));
  expect([outcome, effects.map(({ kind }) => kind)]).toEqual(['passed', ['deleted', 'created']]);
});

test('does not take a placeholder for the tag that replaces it', async () => {
  const { notJudged } = await triedChange(
    plain(web({ image: 'acme/web:$BUILD_NUMBER' })),
    plain(web({ image: 'acme/web:latest' })),
  );
  expect(notJudged).toMatchObject([{ text: expect.stringContaining('placeholder'), place: { line: 14 } }]);
});

test('a Secret that an operator now makes gets a stand-in, and the operator is not judged', async () => {
  const { outcome, environments } = await triedChange(
    withFlux(client + login('c2VzYW1lLTQy')),
    plain(client + EXTERNAL),
  );
  expect([outcome, environments[0]?.notJudged.map(({ objects }) => objects[0]?.kind)]).toEqual([
    'not-judged',
    ['ExternalSecret'],
  ]);
});

test.each([
  ['a rejected Secret', plain(manifest('v1 Secret', 'db-login', 'stringData: {password: 4242424242}'))],
  ['a Secret that cannot be parsed', plain(login('sesame-42: x: y'))],
  ['a Secret of a chart that cannot be parsed', helm(login('sesame-42: x: y'))],
  [
    'a password that YAML takes for an alias',
    { ...helm(login('{{ .Values.word | b64enc }}')), 'values.yaml': 'word: *sesame' },
  ],
  [
    'a message about another object',
    plain(login('c2VzYW1lLTQy') + manifest('v1 ConfigMap', 'a', '', 'labels: {a: "sesame-42!"}')),
  ],
  [
    'the log of a container',
    plain(
      login('c2VzYW1lLTQy') +
        web({ container: `env: [{name: A, ${FROM_LOGIN}}]\n          command: [sh, -c, "echo error $A; exit 1"]` }),
    ),
  ],
])('shows no value of a Secret for %s', async (_, next) => {
  const report = await triedChange(('Chart.yaml' in next ? helm : plain)(login('b2xkLXZhbHVl')), next);
  expect(report.outcome).toBe('failed');
  expect(JSON.stringify(report)).not.toMatch(/sesame|c2VzYW1l|424242|old-value|b2xkLX/);
});

test('a template that needs a missing dependency does not count as deleted', async () => {
  const { outcome, lines } = await triedChange(
    { ...helm(claim('a')), 'templates/more.yaml': settings('a') },
    {
      'Chart.yaml': `${CHART['Chart.yaml']}dependencies: [{name: disks, version: 1.0.0, repository: "https://charts.example.com"}]\n`,
      'templates/all.yaml': claim('a', '{{ include "disks.class" . }}'),
    },
  );
  expect([outcome, lines]).toEqual(['not-judged', []]);
});

test('starts no cluster for a change that alters no object', async () => {
  const steps: string[] = [];
  const report = await triedChange(plain(web()), plain(`# A comment.\n${web()}`), {
    progress: (text) => void steps.push(text),
  });
  expect([report.outcome, report.environments, steps]).toEqual(['passed', [], []]);
});

test('the advice to restart a workload with the strategy Recreate warns of downtime', async () => {
  const recreated = web({ container: USES_SETTINGS, spec: 'strategy: {type: Recreate}' });
  const { effects } = await triedChange(plain(settings('a') + recreated), plain(settings('b') + recreated));
  expect(effects).toMatchObject([{ reason: 'read-at-start', advice: { harm: 'downtime' } }]);
});
