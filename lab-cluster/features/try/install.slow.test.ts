// Tests that a try meets the refusals of helm and kubectl, and only those.
import { expect, test } from 'vitest';
import { createRng } from '../../base/sim/rng.ts';
import { flowManifest as manifest, flowWorkload as workload } from '../../manifests/project/needs/testing.ts';
import { fluxText } from '../../testing/fixtures/project-files.ts';
import { triedFiles } from './testing.ts';
import type { TryReport } from './try-types.ts';

const CHART = {
  'shop/Chart.yaml': ['apiVersion: v2\nname: shop\nversion: 1.0.0'],
  'shop/templates/web.yaml': [workload('web')],
};
const JOB = workload('seed', { kind: 'Job', image: 'busybox', container: 'command: ["true"]' });
const settings = (name: string, bytes: number): string =>
  manifest('ConfigMap', name, `data: { a: ${'x'.repeat(bytes)} }`);
const linesOf = ({ causes }: TryReport): readonly string[] =>
  causes.map(({ type, places, text }) => `${type} ${places[0]?.file}:${places[0]?.line} ${text}`);

test('fails a chart that helm refuses, and still runs its workloads', async () => {
  const random = createRng(1, 'noise');
  const report = await triedFiles({
    ...CHART,
    'shop/noise.txt': [Array.from({ length: 1_100_000 }, () => String.fromCharCode(33 + random.below(90))).join('')],
    'shop/templates/account.yaml': [manifest('ServiceAccount', 'default')],
    'shop/templates/job.yaml': [JOB.replace('name: seed', 'generateName: seed-')],
  });
  expect(linesOf(report)).toEqual([
    expect.stringMatching(/^mistake shop\/Chart.yaml:1 helm install fails.*1048576 bytes/),
    expect.stringMatching(/^mistake shop\/templates\/account.yaml:\d ServiceAccount default makes helm install fail/),
    expect.stringMatching(/^warning shop\/templates\/job.yaml:2 Job seed- makes helm install fail/),
  ]);
  expect([report.outcome, ...report.workloads.map(({ state }) => state)]).toEqual(['failed', '1/1 ready', 'completed']);
});

test('asks about files that only kubectl create can install', async () => {
  const report = await triedFiles({
    'job.yaml': [JOB.replace('name: seed', 'generateName: seed-')],
    'map.yaml': [settings('big', 300_000)],
  });
  expect(linesOf(report)).toEqual([
    'warning job.yaml:2 Job seed- makes kubectl apply fail: it has generateName instead of a name.',
    expect.stringMatching(/^warning map.yaml:3 ConfigMap big makes kubectl apply fail.*262144 bytes/),
  ]);
  expect(report).toMatchObject({ outcome: 'not-judged', workloads: [{ state: 'completed' }] });
});

test('passes the same objects where their tool accepts them', async () => {
  const report = await triedFiles({
    ...CHART,
    'shop/compressible.txt': ['x'.repeat(1_100_000)],
    'shop/templates/more.yaml': [
      manifest('Namespace', 'own'),
      manifest('ServiceAccount', 'default, namespace: own'),
      settings('of-helm', 300_000),
    ],
    'plain/app.yaml': [
      JOB,
      manifest('ServiceAccount', 'default, resourceVersion: "1"'),
      settings('small, namespace: ""', 200_000),
    ],
    'flux.yaml': [fluxText('maps', 'maps')],
    'maps/map.yaml': [settings('of-flux', 300_000)],
  });
  expect(report).toMatchObject({ outcome: 'passed', causes: [], objects: 9 });
});

test('judges a hook that helm would delete', async () => {
  const marks = 'annotations: { helm.sh/hook: pre-install, helm.sh/hook-delete-policy: "hook-succeeded,hook-failed" }';
  const hook = workload(`seed, ${marks}`, {
    kind: 'Job',
    image: 'busybox',
    spec: 'backoffLimit: 0,',
    container: 'command: ["false"]',
  });
  const report = await triedFiles({ ...CHART, 'shop/templates/hook.yaml': [hook] });
  expect(report).toMatchObject({
    outcome: 'failed',
    causes: [{ text: expect.stringContaining('Job seed has failed') }],
  });
});

test('fails if a workload needs a Secret that helm deletes as a hook', async () => {
  const marks = 'annotations: { helm.sh/hook: pre-install, helm.sh/hook-delete-policy: hook-succeeded }';
  const secret = `apiVersion: v1\nkind: Secret\nmetadata: { name: once, ${marks} }\nstringData: { WORD: letmein }`;
  const reader = workload('reader', { container: 'envFrom: [{ secretRef: { name: once } }]' });
  const report = await triedFiles({ ...CHART, 'shop/templates/hook.yaml': [secret, reader] });
  expect(report).toMatchObject({ outcome: 'failed', causes: [{ text: expect.stringContaining('Secret once') }] });
});
