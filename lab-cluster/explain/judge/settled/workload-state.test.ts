// Tests how far a workload has come, from its spec and its status.
import { expect, test } from 'vitest';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { isDone, isSettled, type WorkloadState, workloadState } from './workload-state.ts';

const TWO = { observedGeneration: 2, replicas: 2, readyReplicas: 2, updatedReplicas: 2, availableReplicas: 2 };
const ON_TWO_NODES = { observedGeneration: 2, desiredNumberScheduled: 2, currentNumberScheduled: 2, numberReady: 2 };
const condition = (type: string, status: string): object => ({ conditions: [{ type, status }] });
const partition = (from: number): object => ({ updateStrategy: { rollingUpdate: { partition: from } } });

function workload(kind: string, spec: object, status: object): KubeObject {
  const metadata = { name: 'w', generation: 2, uid: 'w', resourceVersion: '1', creationTimestamp: '' };
  return { apiVersion: 'v1', kind, metadata, spec: { replicas: 2, ...spec }, status } as KubeObject;
}

test.each<[string, string, WorkloadState, object, object]>([
  ['Job', 'that was resumed', 'starting', { suspend: false }, condition('Suspended', 'False')],
  [
    'Job',
    'whose controller has not seen the resumption',
    'starting',
    { suspend: false },
    condition('Suspended', 'True'),
  ],
  ['Job', 'that is suspended', 'off', { suspend: true }, condition('Suspended', 'True')],
  ['Job', 'that has failed', 'failed', {}, condition('Failed', 'True')],
  ['Job', 'with a false condition Complete', 'starting', {}, condition('Complete', 'False')],
  ['Pod', 'that has failed', 'failed', {}, { phase: 'Failed' }],
  ['Deployment', 'with all its pods', 'running', {}, TWO],
  ['Deployment', 'that lacks a ready pod', 'starting', {}, { ...TWO, readyReplicas: 1 }],
  ['Deployment', 'whose controller has not seen its spec', 'updating', {}, { ...TWO, observedGeneration: 1 }],
  ['Deployment', 'with an old pod', 'updating', {}, { ...TWO, updatedReplicas: 1 }],
  ['Deployment', 'with a surplus pod', 'updating', {}, { ...TWO, replicas: 3 }],
  ['Deployment', 'within minReadySeconds', 'updating', { minReadySeconds: 30 }, { ...TWO, availableReplicas: 1 }],
  [
    'Deployment',
    'that is paused during a rollout',
    'held',
    { paused: true },
    { ...TWO, replicas: 3, updatedReplicas: 1 },
  ],
  ['Deployment', 'that is paused after a rollout', 'running', { paused: true }, TWO],
  ['Deployment', 'that is scaled to zero', 'off', { replicas: 0 }, { observedGeneration: 2 }],
  ['StatefulSet', 'that has updated its partition', 'held', partition(1), { ...TWO, updatedReplicas: 1 }],
  ['StatefulSet', 'that is updating its partition', 'updating', partition(1), { ...TWO, updatedReplicas: 0 }],
  ['DaemonSet', 'with OnDelete and old pods', 'held', { updateStrategy: { type: 'OnDelete' } }, ON_TWO_NODES],
  ['DaemonSet', 'with old pods', 'updating', {}, ON_TWO_NODES],
  [
    'DaemonSet',
    'with a pod on a wrong node',
    'updating',
    {},
    { ...ON_TWO_NODES, updatedNumberScheduled: 2, numberMisscheduled: 1 },
  ],
  ['ReplicaSet', 'with all its pods', 'running', {}, { ...TWO, updatedReplicas: undefined }],
])('a %s %s is %s', (kind, _, state, spec, status) => {
  expect(workloadState(workload(kind, spec, status))).toBe(state);
});

test('a Job that has failed is settled, but not done', () => {
  const job = workload('Job', {}, condition('Failed', 'True'));
  expect([isSettled(job), isDone(job)]).toEqual([true, false]);
});
