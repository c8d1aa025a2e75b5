// Tests the health of a pod for each status that the kubelet and the scheduler report.
import { expect, test } from 'vitest';
import type { ContainerState, ContainerStatus, Pod, PodStatus } from '../../api/core/pod/types.ts';
import { podHealth } from './pod-health.ts';

function pod(
  status: PodStatus,
  part: { readonly nodeName?: string; readonly deleted?: boolean; readonly inits?: number } = {},
): Pod {
  const { nodeName = 'node-1', deleted = false, inits = 0 } = part;
  const initContainers = Array.from({ length: inits }, (_, index) => ({ name: `init-${index}`, image: 'busybox' }));
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name: 'web',
      uid: 'u',
      resourceVersion: '1',
      creationTimestamp: '2026-01-01T00:00:00Z',
      ...(deleted ? { deletionTimestamp: '2026-01-01T00:01:00Z' } : {}),
    },
    spec: { containers: [{ name: 'c', image: 'nginx' }], initContainers, ...(nodeName === '' ? {} : { nodeName }) },
    status,
  };
}

function container(state: ContainerState, isReady = false): ContainerStatus {
  return { name: 'c', state, ready: isReady, restartCount: 0, image: 'nginx', imageID: '' };
}

/** The Ready condition changed to False at this second of the minute. */
function notReady(second: number, ...containerStatuses: readonly ContainerStatus[]): PodStatus {
  const lastTransitionTime = `2026-01-01T00:00:${String(second).padStart(2, '0')}Z`;
  return {
    phase: 'Running',
    conditions: [{ type: 'Ready', status: 'False', reason: 'ContainersNotReady', lastTransitionTime }],
    containerStatuses,
  };
}

const waits = (reason: string): PodStatus => notReady(0, container({ waiting: { reason } }));
const ends = (exitCode: number, reason?: string): PodStatus =>
  notReady(0, container({ terminated: { exitCode, ...(reason === undefined ? {} : { reason }) } }));
const unscheduled = (reason: string): PodStatus => ({
  phase: 'Pending',
  conditions: [{ type: 'PodScheduled', status: 'False', reason }],
});
const runsSince10: ContainerStatus = container({ running: { startedAt: '2026-01-01T00:00:10Z' } });

test.each<[string, string, string, Pod]>([
  ['waiting', 'Pending', 'the scheduler has not looked at it', pod({ phase: 'Pending' }, { nodeName: '' })],
  ['waiting', 'SchedulingGated', 'it has a scheduling gate', pod(unscheduled('SchedulingGated'), { nodeName: '' })],
  ['waiting', 'ContainerCreating', 'its image is being pulled', pod(waits('ContainerCreating'))],
  ['waiting', 'ContainersNotReady', 'it runs and was never ready', pod(notReady(5, runsSince10))],
  [
    'waiting',
    'ContainersNotReady',
    'it is a static pod that ran before its first status',
    pod({ ...notReady(14, runsSince10), startTime: '2026-01-01T00:00:14Z' }),
  ],
  [
    'waiting',
    'Init:0/1',
    'an init container runs',
    pod({ ...waits('PodInitializing'), initContainerStatuses: [runsSince10] }, { inits: 1 }),
  ],
  ['broken', 'Unschedulable', 'no node has room', pod(unscheduled('Unschedulable'), { nodeName: '' })],
  ['broken', 'ErrImagePull', 'its image could not be pulled', pod(waits('ErrImagePull'))],
  ['broken', 'ImagePullBackOff', 'the kubelet waits before it pulls again', pod(waits('ImagePullBackOff'))],
  ['broken', 'InvalidImageName', 'its image name is malformed', pod(waits('InvalidImageName'))],
  ['broken', 'CreateContainerConfigError', 'a Secret is missing', pod(waits('CreateContainerConfigError'))],
  ['broken', 'CrashLoopBackOff', 'it crashes repeatedly', pod(waits('CrashLoopBackOff'))],
  ['broken', 'StartError', 'its command does not exist', pod(ends(128, 'StartError'))],
  ['broken', 'OOMKilled', 'it needed too much memory', pod(ends(137, 'OOMKilled'))],
  ['broken', 'Error', 'it ended with an error', pod(ends(1, 'Error'))],
  ['broken', 'ExitCode:3', 'it ended with an error and without a reason', pod(ends(3))],
  ['broken', 'Evicted', 'its node evicted it', pod({ phase: 'Failed', reason: 'Evicted' })],
  [
    'broken',
    'Evicted',
    'its node killed its container to evict it',
    pod({ ...ends(137, 'Error'), phase: 'Failed', reason: 'Evicted' }),
  ],
  ['broken', 'Unhealthy', 'it was ready and its readiness probe fails now', pod(notReady(30, runsSince10))],
  [
    'broken',
    'Init:CrashLoopBackOff',
    'an init container crashes repeatedly',
    pod(
      { ...waits('PodInitializing'), initContainerStatuses: [container({ waiting: { reason: 'CrashLoopBackOff' } })] },
      { inits: 1 },
    ),
  ],
  [
    'broken',
    'CrashLoopBackOff',
    'its second container fails and the first has succeeded',
    pod(
      notReady(
        0,
        container({ terminated: { exitCode: 0, reason: 'Completed' } }),
        container({ waiting: { reason: 'CrashLoopBackOff' } }),
      ),
    ),
  ],
  ['ready', '', 'it runs and is ready', pod({ phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] })],
  ['ended', 'Succeeded', 'it has finished its work', pod({ phase: 'Succeeded' })],
  [
    'ended',
    'Terminating',
    'it is being deleted, even when it fails',
    pod(waits('CrashLoopBackOff'), { deleted: true }),
  ],
])('a pod is %s (%s) when %s', (health, healthReason, _when, one) => {
  expect(podHealth(one)).toMatchObject({ health, healthReason });
});

test('a pod that waits for the pods it evicts is waiting', () => {
  const status: PodStatus = { ...unscheduled('Unschedulable'), nominatedNodeName: 'node-2' };
  expect(podHealth(pod(status, { nodeName: '' }))).toEqual({
    health: 'waiting',
    healthReason: 'Pending',
    isBlocked: true,
  });
});

test('a server that keeps ending without an error is broken', () => {
  const one = pod(notReady(0, { ...container({ terminated: { exitCode: 0, reason: 'Completed' } }), restartCount: 2 }));
  expect(podHealth({ ...one, spec: { ...one.spec, restartPolicy: 'Always' } }).health).toBe('broken');
});

test('a failing startup probe breaks a pod only after it has given up', () => {
  const probe = { message: 'Startup probe failed: connection refused', at: '2026-01-01T00:00:20Z' };
  const after = (restartCount: number): string =>
    podHealth(pod(notReady(5, { ...runsSince10, restartCount })), probe).health;
  expect([after(0), after(1)]).toEqual(['waiting', 'broken']);
});

test('a pod whose volume cannot be mounted is blocked until it has its sandbox', () => {
  const warning = { isOfMount: true, message: 'configmap "a" not found', at: '2026-01-01T00:00:10Z' } as const;
  const isBlocked = (status: 'True' | 'False') =>
    podHealth(pod({ phase: 'Pending', conditions: [{ type: 'PodReadyToStartContainers', status }] }), warning)
      .isBlocked;
  expect([isBlocked('False'), isBlocked('True')]).toEqual([true, undefined]);
});
