// Tests the limit of pods that the simulation has.
import { expect, test } from 'vitest';
import { deployments } from '../../../api/apps/deployment/kind.ts';
import { pods } from '../../../api/core/pod/kind.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { createApiLab } from '../../../testing/fixtures/api-lab.ts';
import { deploymentManifest, jobManifest, workloadManifest } from '../../../testing/fixtures/manifests.ts';
import { podLimitProblem } from './pod-limit.ts';

const APPS = '/apis/apps/v1/namespaces/default';
const JOBS = '/apis/batch/v1/namespaces/default/jobs';
const message = expect.stringContaining(
  'asks for 1000000 pods, but kubelab simulates at most 40,000 pods in a cluster. A real cluster',
);
const refusal = { code: 403, body: { message } };

test('rejects workloads that want more pods at once than the limit', () => {
  const lab = createApiLab();
  expect(lab.post(`${APPS}/deployments`, deploymentManifest('web', 1e6))).toMatchObject(refusal);
  expect(lab.post(`${APPS}/statefulsets`, workloadManifest('StatefulSet', 'db', { replicas: 1e6 }))).toMatchObject(
    refusal,
  );
  expect(lab.post(JOBS, jobManifest('wide', 'true', { parallelism: 1e6 }))).toMatchObject(refusal);
  expect(lab.post(JOBS, jobManifest('long', 'true', { parallelism: 2, completions: 1e6 })).code).toBe(201);
  expect(lab.post(JOBS, jobManifest('short', 'true', { parallelism: 1e6, completions: 2 })).code).toBe(201);
});

test('rejects scaling beyond the limit, and keeps the workload as it was', () => {
  const lab = createApiLab();
  expect(lab.post(`${APPS}/deployments`, deploymentManifest('web', 30_000)).code).toBe(201);
  for (const path of ['web', 'web/scale'])
    expect(lab.patch(`${APPS}/deployments/${path}`, { spec: { replicas: 1e6 } }, 'merge')).toMatchObject(refusal);
  expect(lab.get(`${APPS}/deployments/web`).body).toMatchObject({ spec: { replicas: 30_000 } });
});

test('a full cluster rejects new pods, and accepts the changes that repair it', () => {
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' } } as KubeObject;
  expect(podLimitProblem(pods, pod, undefined, { count: 39_999, limit: 40_000 })).toBeUndefined();
  expect(podLimitProblem(pods, pod, undefined, { count: 40_000, limit: 40_000 })).toContain('at most 40,000 pods');
  expect(podLimitProblem(pods, pod, pod, { count: 40_000, limit: 40_000 })).toBeUndefined();
  const sized = (replicas: number): KubeObject => deploymentManifest('web', replicas) as KubeObject;
  for (const replicas of [1e6, 3])
    expect(podLimitProblem(deployments, sized(replicas), sized(1e6), { count: 40_000, limit: 40_000 })).toBeUndefined();
});
