// Tests the model as a whole: an exception in one rule, and custom kinds with built-in names.
import { expect, test } from 'vitest';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { createApplication } from './application.ts';
import { workloadOf } from './workload.ts';

test('an exception in one rule keeps the results of the others, and makes the object assumed', () => {
  // The API server would reject this list, so the rule for pull secrets does not expect it.
  const spec = { imagePullSecrets: 5, containers: [{ name: 'db', image: 'redis', command: ['--save'] }] };
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'db' }, spec } as unknown as KubeObject;
  const application = createApplication({ objects: [pod], scope: 'files' });
  expect(application.mistakesOf(pod).map(({ name }) => name)).toEqual(['flag-as-command']);
  expect(application.bugsOf(pod)).toEqual([
    expect.stringMatching(/^kubelab has a bug, so it has not checked all of Pod db: TypeError/),
  ]);
  expect(application.assumptionsOf(pod).map(({ text }) => text)).toEqual(application.bugsOf(pod));
});

test('a custom kind with the name of a workload describes no pods', () => {
  const job = {
    apiVersion: 'example.com/v1',
    kind: 'Job',
    metadata: { name: 'a' },
    spec: { template: { spec: { containers: 'none' } } },
  };
  expect(workloadOf(job as unknown as KubeObject)).toBeUndefined();
});
