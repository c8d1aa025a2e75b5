// Tests the sentences of `kubectl rollout status` for states that a rollout passes too quickly for a recording.
import { expect, test } from 'vitest';
import { progressOf, type Workload } from './rollout-progress.ts';

/** The state and the sentence for a workload with three replicas, whose controller has seen its spec. */
function progress(kind: string, status: object, spec = {}, revision = 0): string {
  const workload = {
    kind,
    metadata: { name: 'web', generation: 2, annotations: { 'deployment.kubernetes.io/revision': '4' } },
    spec: { replicas: 3, updateStrategy: { type: 'RollingUpdate' }, ...spec },
    status: { observedGeneration: 2, ...status },
  };
  const { state, text } = progressOf(workload as unknown as Workload, revision);
  return `${state}: ${text}`;
}

const DEPLOYMENT = 'waiting: Waiting for deployment "web" rollout to finish:';
const DAEMON_SET = 'waiting: Waiting for daemon set "web" rollout to finish:';
const COMPLETE = { updatedReplicas: 3, replicas: 3, availableReplicas: 3 };

test.each([
  ['Deployment', { observedGeneration: 1 }, 'waiting: Waiting for deployment spec update to be observed...'],
  [
    'Deployment',
    { conditions: [{ reason: 'ProgressDeadlineExceeded' }] },
    'failed: deployment "web" exceeded its progress deadline',
  ],
  ['Deployment', { updatedReplicas: 2 }, `${DEPLOYMENT} 2 out of 3 new replicas have been updated...`],
  ['Deployment', { ...COMPLETE, replicas: 4 }, `${DEPLOYMENT} 1 old replicas are pending termination...`],
  ['Deployment', { ...COMPLETE, availableReplicas: 2 }, `${DEPLOYMENT} 2 of 3 updated replicas are available...`],
  ['Deployment', COMPLETE, 'done: deployment "web" successfully rolled out'],
  ['DaemonSet', { observedGeneration: 1 }, 'waiting: Waiting for daemon set spec update to be observed...'],
  ['DaemonSet', { desiredNumberScheduled: 1 }, `${DAEMON_SET} 0 out of 1 new pods have been updated...`],
  [
    'DaemonSet',
    { desiredNumberScheduled: 1, updatedNumberScheduled: 1 },
    `${DAEMON_SET} 0 of 1 updated pods are available...`,
  ],
  ['DaemonSet', { desiredNumberScheduled: 0 }, 'done: daemon set "web" successfully rolled out'],
  ['StatefulSet', { observedGeneration: 1 }, 'waiting: Waiting for statefulset spec update to be observed...'],
  ['StatefulSet', { readyReplicas: 2 }, 'waiting: Waiting for 1 pods to be ready...'],
  [
    'StatefulSet',
    { readyReplicas: 3, updatedReplicas: 1, currentRevision: 'a', updateRevision: 'b' },
    'waiting: waiting for statefulset rolling update to complete 1 pods at revision b...',
  ],
  [
    'StatefulSet',
    { readyReplicas: 3, currentReplicas: 3, currentRevision: 'b', updateRevision: 'b' },
    'done: statefulset rolling update complete 3 pods at revision b...',
  ],
])('a %s with the status %j', (kind, status, expected) => {
  expect(progress(kind, status)).toBe(expected);
});

test('a partitioned StatefulSet waits only for the pods above its partition', () => {
  const spec = { updateStrategy: { type: 'RollingUpdate', rollingUpdate: { partition: 1 } } };
  expect([1, 2].map((updatedReplicas) => progress('StatefulSet', { readyReplicas: 3, updatedReplicas }, spec))).toEqual(
    [
      'waiting: Waiting for partitioned roll out to finish: 1 out of 2 new pods have been updated...',
      'done: partitioned roll out complete: 2 new pods have been updated...',
    ],
  );
});

test('fails for the strategy OnDelete, and for another revision than the wanted one', () => {
  expect(progress('DaemonSet', {}, { updateStrategy: { type: 'OnDelete' } })).toBe(
    'failed: rollout status is only available for RollingUpdate strategy type',
  );
  expect([1, 4].map((revision) => progress('Deployment', COMPLETE, {}, revision))).toEqual([
    'failed: desired revision (1) is different from the running revision (4)',
    'done: deployment "web" successfully rolled out',
  ]);
});
