// Tries everyday changes whose effects are easy to miss or to overstate.
import { expect, test } from 'vitest';
import { argo, CHART, claim, database, flux, jobSpec, manifest, sidesOf, triedChange, web } from '../testing.ts';

const map = (metadata = '', value = 'a'): string =>
  manifest('v1 ConfigMap', 'settings', `data: {mode: "${value}"}`, metadata);

test.each([
  ['namespace: default', '', 'may-fail no-namespace shop'],
  ['', 'namespace: default', 'repaired no-namespace shop'],
])('under Flux, a change from "%s" to "%s" gives %s', async (old, next, expected) => {
  expect((await triedChange({ ...flux(''), 'app/a.yaml': map(old) }, { 'app/a.yaml': map(next) })).lines).toEqual([
    expected,
  ]);
});

test.each([
  ['default', true],
  ['shop', false],
])('a late Namespace shop after a version in %s gives a warning: %s', async (old, warns) => {
  const edits = { 'a.yaml': map('namespace: shop'), 'namespace.yaml': manifest('v1 Namespace', 'shop') };
  expect(
    (await triedChange({ 'a.yaml': map(`namespace: ${old}`) }, edits)).lines.includes('may-fail late-namespace'),
  ).toBe(warns);
});

test('replicas at the maximum of the autoscaler is not a repair', async () => {
  const target = 'scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}';
  const scaler = manifest('autoscaling/v2 HorizontalPodAutoscaler', 'web', `spec: {maxReplicas: 3, ${target}}`);
  const [old, next] = sidesOf(web({ spec: 'replicas: «2|3»' }) + scaler);
  expect((await triedChange({ 'a.yaml': old }, { 'a.yaml': next })).lines).toEqual(['changed updated web']);
});

test('a values file that no Application names is not judged', async () => {
  const chart = {
    'app/Chart.yaml': CHART['Chart.yaml'],
    'app/values.yaml': 'mode: a',
    'app/templates/a.yaml': map('', '{{ .Values.mode }}'),
  };
  const tried = await triedChange(
    { ...argo(), ...chart, 'app/values-prod.yaml': 'mode: b' },
    { 'app/values-prod.yaml': 'mode: c' },
  );
  expect([tried.outcome, ...tried.lines]).toEqual(['not-judged']);
});

test('a deletion does not fail if the Application moves to another cluster', async () => {
  const moved = argo()['cluster/sync.yaml']?.replace('kubernetes.default.svc', 'other.example.com');
  const tried = await triedChange(
    { ...argo(), 'app/a.yaml': map() + claim('data') },
    { 'cluster/sync.yaml': moved, 'app/a.yaml': map() },
  );
  expect(tried.outcome).toBe('not-judged');
  expect(tried.environments.flatMap(({ assumptions }) => assumptions).join()).toContain('Both destinations of shop');
});

test('a repaired chart for an old cluster gets no warning about its API versions', async () => {
  const ingress = manifest('extensions/v1beta1 Ingress', 'web', 'spec: {backend: {serviceName: web, servicePort: 80}}');
  const old = {
    ...CHART,
    'templates/web.yaml': web(),
    'templates/ingress.yaml': ingress,
    'templates/a.yaml': `${map()}  broken: [`,
  };
  expect((await triedChange(old, { 'templates/a.yaml': map() })).lines).toEqual([
    'created new settings',
    'repaired invalid',
  ]);
});

test('a missing CRD is named by its kind, and not by a guessed plural', async () => {
  const { effects } = await triedChange(
    { 'a.yaml': map() },
    { 'b.yaml': manifest('farm.example.com/v1 Goose', 'grey') },
  );
  expect(effects.find(({ kind }) => kind === 'new-need')?.text).toContain('for Goose in farm.example.com/v1');
});

test.each([
  ['a misspelt field', 'imagePullPolicey: Always', 'imagePullPolicy`'],
  ['a number as a variable', 'env: [{name: PORT, value: 8080}]', 'quotes'],
  ['a misplaced field', 'volumes: [{name: d, emptyDir: {}}]', 'volumes'],
])('%s gets the sentence, line and repair of the checker', async (_, container, words) => {
  const text = map() + web({ container });
  const line = text.split('\n').findIndex((each) => each.includes(container)) + 1;
  const { effects } = await triedChange({ 'a.yaml': map() + web() }, { 'a.yaml': text });
  expect(effects).toMatchObject([
    { kind: 'rejected', object: { name: 'web' }, fails: true, text: expect.stringContaining(words), place: { line } },
  ]);
});

test.each([
  [web({ image: 'nginx:«1.27|1.28»' }), 'Deployment web replaces 2 pods: image nginx:1.27 → 1.28.'],
  [
    web({ container: 'env: [«{name: A, value: a},|» {name: B, value: b}]' }),
    'Deployment web replaces 2 pods: env without A.',
  ],
  [map('', '«slow|fast»'), 'ConfigMap settings changes data.mode slow → fast.'],
  [map('', 'mysql://a:«one|two»@db'), 'ConfigMap settings changes data.mode.'],
  [
    map('', '«slow|fast»') + manifest('v1 Secret', 'login', 'stringData: {a: fast}'),
    'ConfigMap settings changes data.mode.',
  ],
  [manifest('v1 Secret', 'login', 'stringData: {a: «b|c»}'), 'Secret login changes data.a.'],
])('shows values, and none that is secret: %#', async (text, expected) => {
  const [old, next] = sidesOf(text);
  expect((await triedChange({ 'a.yaml': old }, { 'a.yaml': next })).effects.map((each) => each.text)).toEqual([
    expected,
  ]);
});

test('a database that is moved out of the top of its volume fails', async () => {
  const [old, next] = sidesOf(database().replace('/pg}', '«|/pg»}'));
  expect((await triedChange({ 'a.yaml': old }, { 'a.yaml': next })).lines[0]).toBe(
    '!data-deleted starts-empty data-db-0',
  );
});

test('names the mistakes of both versions and what did not run, and counts no warning', async () => {
  const [old, next] = sidesOf(
    database({ password: 'value: ""' }) +
      web({ pod: 'volumes: [{name: a, persistentVolumeClaim: {claimName: a}}]', spec: '' }) +
      claim('a') +
      map('', '«a|b»'),
  );
  const { environments } = await triedChange({ 'a.yaml': old }, { 'a.yaml': next });
  expect(environments).toMatchObject([
    { shared: [expect.stringContaining('StatefulSet db')], notRun: [{ name: 'db' }] },
  ]);
});

test('removing replicas passes if each earlier apply had the same dip', async () => {
  const target = 'scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}';
  const scaler = manifest(
    'autoscaling/v2 HorizontalPodAutoscaler',
    'web',
    `spec: {minReplicas: 2, maxReplicas: 4, ${target}}`,
  );
  const [old, next] = sidesOf(web({ spec: '«replicas: 1|»' }) + scaler);
  expect((await triedChange({ 'a.yaml': old }, { 'a.yaml': next })).lines[0]).toBe('unavailable replicas-reset web');
});

test('the advice for a pruned Namespace also covers its claim', async () => {
  const old = { ...flux('targetNamespace: shop'), 'app/a.yaml': manifest('v1 Namespace', 'shop') + database() };
  expect((await triedChange(old, { 'app/a.yaml': '' })).effects[0]?.advice.text).toMatch(
    /^Keep the Namespace and the claim.* on both$/,
  );
});

test('a warning about a new user does not hide the one about a read-only root', async () => {
  const container =
    'volumeMounts: [{name: a, mountPath: /data}]«|\n          securityContext: {runAsUser: 33, readOnlyRootFilesystem: true}»';
  const [old, next] = sidesOf(
    claim('a') +
      web({
        image: 'example/web:1',
        spec: '',
        pod: 'volumes: [{name: a, persistentVolumeClaim: {claimName: a}}]',
        container,
      }),
  );
  const { lines } = await triedChange({ 'a.yaml': old }, { 'a.yaml': next });
  expect(lines.filter((line) => /user-changed|privilege-lost/.test(line))).toEqual([
    'may-fail user-changed web',
    'may-fail privilege-lost web',
    'may-fail privilege-lost web',
  ]);
});

test('a filled placeholder of the old values does not override the new values', async () => {
  const old = { ...CHART, 'values.yaml': 'mode: ${MODE}', 'templates/a.yaml': map('', '{{ .Values.mode }}') };
  expect((await triedChange(old, { 'values.yaml': 'mode: fast' })).lines).toEqual(['changed updated settings']);
});

test.each([
  ['has no name', map('', '«a|b»').replace('name: settings,', '')],
  ['a later one overwrites', map('', '«a|b»') + map('', 'c')],
])('an edit of a manifest that %s is not judged, and one beside it is', async (_, text) => {
  const [old, next] = sidesOf(text);
  expect((await triedChange({ 'a.yaml': old }, { 'a.yaml': next })).outcome).toBe('not-judged');
  expect((await triedChange({ 'a.yaml': old }, { 'a.yaml': old + manifest('v1 ConfigMap', 'other') })).outcome).toBe(
    'passed',
  );
});

test('a Job that becomes invalid fails in spite of its TTL', async () => {
  const spec = jobSpec('command: ["true"]', 'volumes: [{name: «a-b|a_b», emptyDir: {}}]').replace(
    '{',
    '{ttlSecondsAfterFinished: 9000, ',
  );
  const [old, next] = sidesOf(manifest('batch/v1 Job', 'once', spec));
  expect((await triedChange({ 'a.yaml': old }, { 'a.yaml': next })).lines).toEqual(['!rejected invalid once']);
});

test('the volume of another claim repairs nothing', async () => {
  const pod = 'volumes: [{name: a, persistentVolumeClaim: {claimName: a}}]';
  const old = claim('a') + web({ spec: '', pod, container: 'volumeMounts: [{name: a, mountPath: /data}]' });
  const spec = 'spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /b}}';
  const added = manifest('v1 PersistentVolume', 'disk', spec) + claim('b', 'volumeName: disk, storageClassName: ""');
  expect((await triedChange({ 'a.yaml': old }, { 'b.yaml': added })).lines.join()).not.toContain('repaired');
});

test("the address of an operator's database is neither a misspelt Service nor the client's own port", async () => {
  const container = 'env: [{name: PGHOST, value: web-database}, {name: PGPORT, value: "5432"}]';
  const client = web({ image: 'example/web:1', container }).replace(/readinessProbe.*/, 'ports: [{containerPort: 80}]');
  const job = manifest(
    'batch/v1 Job',
    'once',
    jobSpec('command: ["true"], env: [{name: DB_HOST, value: web-database}]'),
  );
  const { lines } = await triedChange(
    { 'a.yaml': manifest('db.example.com/v1 Database', 'web-database') },
    { 'b.yaml': client + job },
  );
  expect(lines.filter((line) => line.includes('fail'))).toEqual([]);
});

test('an installation that a new Kustomization adopts is not created again', async () => {
  const controller =
    web({ image: 'ghcr.io/fluxcd/source-controller:v1' }) + manifest('rbac.authorization.k8s.io/v1 ClusterRole', 'a');
  const old = { 'app/system/install.yaml': manifest('v1 Namespace', 'flux-system') + controller };
  const { lines } = await triedChange(old, {
    'app/system/sync.yaml': flux('')['cluster/sync.yaml'],
    'app/system/kustomization.yaml': 'resources: [install.yaml, sync.yaml]',
  });
  expect(lines.filter((line) => line.startsWith('created'))).toEqual(['created new shop']);
});

test('a new syntax error is named instead of an older error above it', async () => {
  const old = map('lables: {}') + manifest('v1 ConfigMap', 'other');
  const { effects } = await triedChange({ 'a.yaml': old }, { 'a.yaml': `${old}data: [` });
  expect(effects).toMatchObject([{ fails: true, text: expect.not.stringContaining('lables') }]);
});
