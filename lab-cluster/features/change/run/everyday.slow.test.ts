// Tries everyday changes whose effects are easy to miss or to overstate.
import { expect, test } from 'vitest';
import { argo, CHART, claim, flux, manifest, sidesOf, triedChange, web } from '../testing.ts';

const map = (metadata = '', value = 'a'): string => manifest('v1 ConfigMap', 'settings', `data: {mode: "${value}"}`, metadata);

test.each([
  ['namespace: default', '', 'may-fail no-namespace shop'],
  ['', 'namespace: default', 'repaired no-namespace shop'],
])('under Flux, a change from "%s" to "%s" gives %s', async (old, next, expected) => {
  expect((await triedChange({ ...flux(''), 'app/a.yaml': map(old) }, { 'app/a.yaml': map(next) })).lines).toEqual([expected]);
});

test.each([
  ['default', true],
  ['shop', false],
])('a late Namespace shop after a version in %s gives a warning: %s', async (old, warns) => {
  const edits = { 'a.yaml': map('namespace: shop'), 'namespace.yaml': manifest('v1 Namespace', 'shop') };
  expect((await triedChange({ 'a.yaml': map(`namespace: ${old}`) }, edits)).lines.includes('may-fail late-namespace')).toBe(warns);
});

test('replicas at the maximum of the autoscaler is not a repair', async () => {
  const target = 'scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}';
  const scaler = manifest('autoscaling/v2 HorizontalPodAutoscaler', 'web', `spec: {maxReplicas: 3, ${target}}`);
  const [old, next] = sidesOf(web({ spec: 'replicas: «2|3»' }) + scaler);
  expect((await triedChange({ 'a.yaml': old }, { 'a.yaml': next })).lines).toEqual(['changed updated web']);
});

test('a values file that no Application names is tried on an assumption', async () => {
  const chart = {
    'app/Chart.yaml': CHART['Chart.yaml'],
    'app/values.yaml': 'mode: a',
    'app/templates/a.yaml': map('', '{{ .Values.mode }}'),
  };
  const tried = await triedChange({ ...argo(), ...chart, 'app/values-prod.yaml': 'mode: b' }, { 'app/values-prod.yaml': 'mode: c' });
  expect([tried.outcome, ...tried.lines]).toEqual(['passed', 'changed updated settings']);
  expect(tried.environments[0]?.assumptions.join()).toContain('You deploy app with values-prod.yaml');
});

test('a deletion does not fail if the Application moves to another cluster', async () => {
  const moved = argo()['cluster/sync.yaml']?.replace('kubernetes.default.svc', 'other.example.com');
  const tried = await triedChange({ ...argo(), 'app/a.yaml': map() + claim('data') }, { 'cluster/sync.yaml': moved, 'app/a.yaml': map() });
  expect(tried.outcome).toBe('not-judged');
  expect(tried.environments.flatMap(({ assumptions }) => assumptions).join()).toContain('Both destinations of shop');
});

test('a repaired chart for an old cluster gets no warning about its API versions', async () => {
  const ingress = manifest('extensions/v1beta1 Ingress', 'web', 'spec: {backend: {serviceName: web, servicePort: 80}}');
  const old = { ...CHART, 'templates/web.yaml': web(), 'templates/ingress.yaml': ingress, 'templates/a.yaml': `${map()}  broken: [` };
  expect((await triedChange(old, { 'templates/a.yaml': map() })).lines).toEqual(['created new settings', 'repaired invalid']);
});

test('a missing CRD is named by its kind, and not by a guessed plural', async () => {
  const { effects } = await triedChange({ 'a.yaml': map() }, { 'b.yaml': manifest('farm.example.com/v1 Goose', 'grey') });
  expect(effects.find(({ kind }) => kind === 'new-need')?.text).toContain('for Goose in farm.example.com/v1');
});
