// Tests that a report leaves out what any apply does, and keeps each harm.
import { expect, test } from 'vitest';
import { argo, CHART, claim, type Files, jobSpec, manifest, triedChange, web } from '../testing.ts';

const TOKEN = manifest(
  'v1 Secret',
  'bot-token',
  'type: kubernetes.io/service-account-token',
  'annotations: {kubernetes.io/service-account.name: bot}',
);
const SCALER = manifest(
  'autoscaling/v2 HorizontalPodAutoscaler',
  'web',
  'spec: {minReplicas: 4, maxReplicas: 8, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}',
);
const settings = (mode: string): string => manifest('v1 ConfigMap', 'settings', `data: {mode: ${mode}}`);
const hook = (container = ''): string =>
  manifest(
    'batch/v1 Job',
    'migrate',
    jobSpec(`command: [date], ${container}`),
    'annotations: {helm.sh/hook: pre-upgrade}',
  );
const USES_MODE = 'env: [{name: MODE, valueFrom: {configMapKeyRef: {name: settings, key: mode}}}]';
const plain = (text: string): Files => ({ 'app/all.yaml': text });
const helm = (text: string): Files => ({ ...CHART, 'templates/all.yaml': text });
const withArgo = (text: string): Files => ({ ...argo(), ...plain(text) });

test.each([
  ['a token Secret that comes before its account', plain, TOKEN + manifest('v1 ServiceAccount', 'bot')],
  ['replicas beside an autoscaler', plain, web() + SCALER],
  ['replicas beside an autoscaler, under Argo CD', withArgo, web() + SCALER],
  ['a hook', helm, hook()],
  [
    'a Job that has expired',
    plain,
    manifest('batch/v1 Job', 'once', jobSpec('command: [date]').replace('{', '{ttlSecondsAfterFinished: 0, ')),
  ],
])('an untouched object has no effect: %s', async (_, files, untouched) => {
  const { lines } = await triedChange(files(untouched + settings('a')), files(untouched + settings('b')));
  expect(lines).toEqual(['changed updated settings']);
});

test('an edited workload shows only the fields that the change alters', async () => {
  const { effects } = await triedChange(plain(web() + SCALER), plain(web({ image: 'nginx:1.28' }) + SCALER));
  expect(effects.map(({ fields }) => fields)).toEqual([['spec.template.spec.containers[web].image']]);
});

test('an edit of a field that any apply resets still shows', async () => {
  const { lines } = await triedChange(plain(web() + SCALER), plain(web({ spec: '' }) + SCALER));
  expect(lines).toContain('!unavailable replicas-reset web');
});

test('an untouched hook that the change breaks still fails', async () => {
  const hooked = (text: string): Files =>
    helm(
      text.replace('settings, ', '$&annotations: {helm.sh/hook: pre-upgrade, helm.sh/hook-weight: "-1"}') +
        hook(USES_MODE),
    );
  const { lines } = await triedChange(hooked(settings('a')), hooked(settings('a').replace('mode', 'mood')));
  expect(lines).toContain('!fails-now missing-key migrate');
});

test('data that any upgrade deletes is still reported', async () => {
  const cache = claim('cache').replace('cache, ', '$&annotations: {helm.sh/hook: "pre-install,pre-upgrade"}');
  const { lines } = await triedChange(helm(cache + settings('a')), helm(cache + settings('b')));
  expect(lines).toContain('!data-deleted claim-recreated cache');
});

test('the control leaves no hook behind that would block the change', async () => {
  const kept = hook().replace('pre-upgrade', '$&, helm.sh/hook-delete-policy: hook-failed');
  expect((await triedChange(helm(kept + settings('a')), helm(kept + settings('b')))).outcome).toBe('passed');
});

test('an edit of a chart that runs, and changes no object, has no effects', async () => {
  const chart = `{{ $_ := lookup "v1" "Secret" "default" "none" }}\n${hook()}${settings('a')}`;
  const { lines, environments } = await triedChange(
    { ...helm(chart), 'values.yaml': 'unused: 1' },
    { 'values.yaml': 'unused: 2' },
  );
  expect([lines, environments.length]).toEqual([[], 1]);
});
