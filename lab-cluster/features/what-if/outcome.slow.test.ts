// Tests that What if gives an edit the outcome that `kubelab try` would give it, and doesn't blame it for its rollout.
import { describe, expect, test } from 'vitest';
import { flowIngress, flowManifest, flowService, flowWorkload } from '../../manifests/project/needs/testing.ts';
import type { RunComparison } from '../../pictures/inside/what-if/what-if-types.ts';
import { WhatIfLab } from '../../testing/fixtures/what-if-lab.ts';
import { triedFiles } from '../try/testing.ts';

/** In a template, `«old|new»` is the edit. */
function versions(...documents: readonly string[]): { before: string; after: string } {
  const text = documents.join('\n---\n');
  return { before: text.replace(/«([^|]*)\|[^»]*»/g, '$1'), after: text.replace(/«[^|]*\|([^»]*)»/g, '$1') };
}

async function whatIf(...documents: readonly string[]): Promise<RunComparison> {
  const { before, after } = versions(...documents);
  const lab = new WhatIfLab({ workers: 1 }, { 'app.yaml': before });
  lab.run('kubectl apply -f app.yaml; sleep 30');
  const answer = await lab.tryEdit(after);
  if (typeof answer === 'string') throw new Error(answer);
  return answer;
}

const unknown = (more = '', spec = ''): string =>
  flowWorkload('web', { image: 'acme/web:1', spec, container: `ports: [{ containerPort: 80 }]${more}` });

describe('a broken edit gets the outcome of try', () => {
  const wrongPort = flowService('web', 'web', 'ports: [{ port: 80, targetPort: «80|81» }]');
  const key = 'env: [{ name: MODE, valueFrom: { configMapKeyRef: { name: settings, key: mode } } }]';
  test.each([
    ['the port of an unknown image', [unknown(), wrongPort]],
    ['a selector', [unknown(), flowService('web', '«web|webb»')]],
    [
      'the port of a headless Service, and of the address that an unknown image has for it',
      [
        unknown(', env: [{ name: CACHE_URL, value: "redis://cache:«6379|6380»" }]'),
        flowWorkload('cache', { image: 'redis:7', container: 'ports: [{ containerPort: 6379 }]' }),
        flowService('cache', 'cache', 'clusterIP: None, ports: [{ port: «6379|6380» }]'),
      ],
    ],
    [
      'a key',
      [
        flowManifest('ConfigMap', 'settings', 'data: { «mode|mood»: fast }'),
        flowWorkload('web', { container: key }),
        flowService('web'),
      ],
    ],
  ])('%s', async (_, documents) => {
    const { result } = await whatIf(...documents);
    expect(result).not.toBe('passed');
    expect(result).toBe((await triedFiles({ 'app.yaml': [versions(...documents).after] })).outcome);
  });
});

test('a ConfigMap that is renamed without its user is an open question, although the old one still works', async () => {
  const settings = flowManifest('ConfigMap', '«settings|options»', 'data: { mode: fast }');
  expect(
    await whatIf(settings, flowWorkload('web', { container: 'envFrom: [{ configMapRef: { name: settings } }]' })),
  ).toMatchObject({
    result: 'not-judged',
    questions: [
      'ConfigMap options looks like a new name for ConfigMap settings, but Deployment web still uses the old name.',
    ],
  });
});

test('a headless Service beside an ordinary one is no new name for it', async () => {
  const lab = new WhatIfLab(
    { workers: 1 },
    { 'app.yaml': flowIngress('shop', 'web'), 'web.yaml': `${flowWorkload('web')}\n---\n${flowService('web')}` },
  );
  lab.run('kubectl apply -f web.yaml -f app.yaml; sleep 30');
  const headless = flowService('peers', 'web', 'clusterIP: None, ports: [{ port: 80 }]');
  expect(await lab.tryEdit(`${flowIngress('shop', 'web')}\n---\n${headless}`)).toMatchObject({ questions: [] });
});

test('more replicas of an unknown image pass, but a new variable depends on its code', async () => {
  expect(await whatIf(unknown('', 'replicas: «1|2»,'), flowService('web'))).toMatchObject({
    result: 'passed',
    ending: 'assumed',
  });
  expect(await whatIf(unknown('«|, env: [{ name: MODE, value: fast }]»'), flowService('web'))).toMatchObject({
    result: 'not-judged',
    questions: ["The effect of this edit depends on the code of Deployment web, which kubelab can't run."],
  });
});

test('a correct readiness probe is not blamed for the requests that any rollout loses', async () => {
  const container = 'ports: [{ containerPort: 80 }]«|, readinessProbe: { httpGet: { path: /, port: 80 } }»';
  const comparison = await whatIf(flowWorkload('web', { spec: 'replicas: 3,', container }), flowService('web'));
  expect(comparison).toMatchObject({ result: 'passed', worse: [] });
  expect(comparison.sentence.at(-1)).toMatch(/failed while pods were replaced, as in any rollout of Deployment web\.$/);
  expect(comparison.price).toMatch(/add a short preStop sleep\.$/);
});

test('a command that delays the server is blamed for the requests that it loses', async () => {
  const container = `ports: [{ containerPort: 80 }]«|, command: [sh, -c, 'sleep 5; exec nginx -g "daemon off;"']»`;
  expect(await whatIf(flowWorkload('web', { container }), flowService('web'))).toMatchObject({
    result: 'failed',
    outcome: 'worse',
  });
});

test('a command that only exits after an hour does not pass', async () => {
  const worker = flowWorkload('worker', {
    image: 'busybox:1.36',
    container: 'command: [«sh, -c, "echo started"|sleep, "3600"»]',
  });
  expect(await whatIf(worker)).toMatchObject({ result: 'not-judged', problems: [{ cause: 'late-exit' }] });
});

test('an edit that makes a nightly CronJob fail is broken', async () => {
  const pod =
    '{ restartPolicy: Never, containers: [{ name: main, image: "busybox:1.36", command: ["«true|false»"] }] }';
  const cronJob = flowManifest(
    'CronJob',
    'backup',
    `spec: { schedule: "0 3 * * *", jobTemplate: { spec: { template: { spec: ${pod} } } } }`,
  );
  expect((await whatIf(cronJob)).result).toBe('failed');
});
