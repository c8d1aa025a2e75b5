// Tests the text, health and reason of each state that an object can be in.
import { expect, test } from 'vitest';
import type { KubeObject } from '../../lab-cluster/index.ts';
import { summarize, summarizePod } from './summary.ts';

const objectOf = (kind: string, fields: object): KubeObject =>
  ({ apiVersion: 'v1', kind, metadata: { name: 'a' }, ...fields }) as KubeObject;
const condition = (type: string, status: string, message?: string): object => ({ type, status, message });
const podWith = (status: object, more: object = {}): KubeObject =>
  objectOf('Pod', { spec: { containers: [{ name: 'c' }] }, status, ...more });
const container = (state: object, restartCount = 0): object => ({
  containerStatuses: [{ name: 'c', ready: 'running' in state, restartCount, state }],
});
const counts = (replicas: number, readyReplicas: number, updatedReplicas: number, ...conditions: object[]): object => ({
  apiVersion: 'apps/v1',
  spec: { replicas: 2 },
  status: { replicas, readyReplicas, updatedReplicas, conditions },
});
const ready = { phase: 'Running', conditions: [condition('Ready', 'True')], ...container({ running: {} }, 1) };
const completed = { phase: 'Succeeded', ...container({ terminated: { exitCode: 0, reason: 'Completed' } }) };
const ports = [{ port: 80 }, { port: 443 }];

test.each<[string, object, string, string, string]>([
  [
    'Deployment',
    counts(2, 2, 2, condition('ReplicaFailure', 'False'), condition('Progressing', 'True')),
    '2/2',
    'ok',
    '',
  ],
  ['Deployment', counts(3, 2, 2), '2/2', 'busy', ''],
  ['Deployment', counts(2, 1, 2), '1/2', 'busy', ''],
  ['Deployment', counts(2, 2, 1), '2/2, 1 updated', 'busy', ''],
  [
    'Deployment',
    counts(0, 0, 0, condition('Available', 'False'), condition('ReplicaFailure', 'True', 'No quota.')),
    '0/2',
    'bad',
    'No quota.',
  ],
  ['Deployment', counts(2, 1, 2, condition('Progressing', 'False', 'Timed out.')), '1/2', 'bad', 'Timed out.'],
  ['Service', {}, 'ClusterIP', 'ok', ''],
  ['Service', { spec: { clusterIP: 'None' } }, 'ClusterIP None', 'ok', ''],
  [
    'Service',
    { spec: { type: 'LoadBalancer', ports }, status: { loadBalancer: { ingress: [{ hostname: 'lb.example.com' }] } } },
    'LoadBalancer lb.example.com:80,443',
    'ok',
    '',
  ],
  [
    'Node',
    {
      spec: { unschedulable: true },
      status: { conditions: [condition('DiskPressure', 'False'), condition('Ready', 'True')] },
    },
    'Ready, cordoned',
    'ok',
    '',
  ],
  [
    'Node',
    { status: { conditions: [condition('Ready', 'Unknown', 'No heartbeat.')] } },
    'NotReady',
    'bad',
    'No heartbeat.',
  ],
  ['Node', {}, 'NotReady', 'bad', 'The node has not reported yet.'],
  ['Namespace', { status: { phase: 'Terminating' } }, 'stopping', 'busy', ''],
  ['Namespace', { status: { phase: 'Active' } }, '', 'plain', ''],
  ['Secret', { data: null }, '0 keys', 'plain', ''],
  ['Event', {}, ': ', 'plain', ''],
  [
    'Event',
    { type: 'Warning', message: 'Failed', count: 2, involvedObject: { name: 'web' } },
    'web: Failed (×2)',
    'bad',
    '',
  ],
  [
    'Event',
    { message: 'Pulled', count: 2, series: { count: 7 }, involvedObject: { name: 'web' } },
    'web: Pulled (×7)',
    'plain',
    '',
  ],
  ['PersistentVolume', { status: { phase: 'Available' } }, 'Available', 'ok', ''],
  [
    'Other',
    {
      status: { conditions: [condition('Seen', 'True'), condition('Approved', 'True'), condition('Failed', 'False')] },
    },
    'Approved',
    'plain',
    '',
  ],
  ['Other', { status: { phase: 'Waiting', conditions: [condition('Seen', 'True')] } }, 'Waiting', 'plain', ''],
])('a %s with %j is "%s"', (kind, fields, text, health, reason) => {
  expect(summarize(objectOf(kind, fields))).toMatchObject({ text, health, reason });
});

test.each<[string, KubeObject, string, string, string]>([
  ['that has restarted', podWith(ready), '1/1 ready, 1 restart', 'ok', ''],
  ['that has completed', podWith(completed), '0/1, done', 'ok', ''],
  [
    'that is being deleted',
    podWith(ready, { metadata: { name: 'a', deletionTimestamp: '2026-01-01T00:00:00Z' } }),
    '1/1, stopping, 1 restart',
    'busy',
    '',
  ],
  [
    'that has failed',
    podWith({ phase: 'Failed', ...container({ terminated: { exitCode: 1, reason: 'Error', message: 'No file.' } }) }),
    '0/1, failing: Error',
    'bad',
    'c: Error',
  ],
  [
    'that is scheduled',
    podWith({
      phase: 'Pending',
      conditions: [condition('PodScheduled', 'True', 'Done.'), condition('Ready', 'False', 'Not yet.')],
    }),
    '0/1, starting',
    'busy',
    '',
  ],
])('a pod %s has its count and its state', (_, pod, text, health, reason) => {
  expect(summarize(pod)).toMatchObject({ text, health, reason });
});

test.each([
  ['Succeeded', false],
  ['Failed', false],
  ['Running', true],
])('a node that is not ready matters for a pod in the phase %s: %s', (phase, matters) => {
  expect(summarizePod(podWith({ phase }), objectOf('Node', {})).text.startsWith('node NotReady, ')).toBe(matters);
});

const crashing = podWith({ phase: 'Running', ...container({ waiting: { reason: 'CrashLoopBackOff' } }, 2) });
const job = (status: object): KubeObject =>
  objectOf('Job', { apiVersion: 'batch/v1', spec: { completions: 1 }, status });

test('a broken pod marks only a workload that is not yet as desired', () => {
  const workloads = [
    objectOf('Deployment', counts(2, 2, 2)),
    objectOf('Deployment', counts(2, 1, 2)),
    job({ active: 1 }),
    job({ succeeded: 1, conditions: [condition('Complete', 'True')] }),
  ];
  const broken = ['bad', 'a: CrashLoopBackOff'];
  expect(
    workloads.map((each) => summarize(each, { brokenPod: crashing })).map(({ health, reason }) => [health, reason]),
  ).toEqual([['ok', ''], broken, broken, ['ok', '']]);
});
