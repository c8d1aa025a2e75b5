// Tests the summary of an object that rows of the explorer and CodeLenses show.
import { describe, expect, test } from 'vitest';
import type { KubeObject } from '../../lab-cluster/index.ts';
import type { Node, Pod } from './shapes.ts';
import { summarize, summarizePod } from './summary.ts';
import { trim } from './trim.ts';

const of = (object: object) => summarize({ metadata: { name: 'x' }, ...object } as unknown as KubeObject);
const pod = (status: object, metadata: object = { name: 'x' }) =>
  of({ kind: 'Pod', metadata, spec: { containers: [{ name: 'c' }] }, status });

describe('summary', () => {
  test('of a claim says its size, or why it waits', () => {
    const claim = (spec: object, status: object, annotations = {}) =>
      of({ kind: 'PersistentVolumeClaim', metadata: { name: 'x', annotations }, spec, status });
    expect(claim({}, { phase: 'Bound', capacity: { storage: '1Gi' } })).toEqual({
      text: 'Bound, 1Gi',
      health: 'ok',
      state: 'ready',
      reason: '',
    });
    expect(claim({ storageClassName: '' }, { phase: 'Pending' }).reason).toContain('no storage class');
    expect(claim({ storageClassName: 'standard' }, { phase: 'Pending' }).reason).toContain(
      'Waiting for a pod that uses it',
    );
    const asked = { 'volume.kubernetes.io/storage-provisioner': 'example.com/disk' };
    expect(claim({ storageClassName: 'far' }, { phase: 'Pending' }, asked).reason).toBe(
      'Waiting for example.com/disk to create a volume.',
    );
    expect(claim({}, { phase: 'Lost' })).toMatchObject({ health: 'bad' });
  });

  test('of a Deployment counts the ready replicas, and during a rollout the updated ones', () => {
    const deployment = (status: object) => of({ kind: 'Deployment', spec: { replicas: 3 }, status });
    expect(deployment({ replicas: 3, readyReplicas: 3, updatedReplicas: 3 })).toMatchObject({
      text: '3/3',
      health: 'ok',
    });
    expect(deployment({ replicas: 4, readyReplicas: 3, updatedReplicas: 1 })).toMatchObject({
      text: '3/3, 1 updated',
      health: 'busy',
    });
    expect(deployment({})).toMatchObject({ text: '0/3', health: 'busy' });
    const stuck = { conditions: [{ type: 'Progressing', status: 'False', message: 'deadline exceeded' }] };
    expect(deployment(stuck)).toMatchObject({ health: 'bad', reason: 'deadline exceeded' });
  });

  test('of a Deployment with a broken pod names the reason while replicas are missing', () => {
    const status = {
      phase: 'Pending',
      containerStatuses: [{ name: 'c', state: { waiting: { reason: 'ErrImagePull', message: 'not found' } } }],
    };
    const brokenPod = { kind: 'Pod', metadata: { name: 'web-1' }, spec: { nodeName: 'n' }, status } as unknown as Pod;
    const deployment = (ready: number): KubeObject =>
      ({
        kind: 'Deployment',
        metadata: { name: 'web' },
        spec: { replicas: 3 },
        status: { replicas: 3, readyReplicas: ready, updatedReplicas: 3 },
      }) as unknown as KubeObject;
    expect(summarize(deployment(2), { brokenPod })).toEqual({
      text: '2/3, failing: ErrImagePull',
      health: 'bad',
      state: 'failing',
      reason: 'web-1: c: not found',
    });
    expect(summarize(deployment(3), { brokenPod })).toMatchObject({ text: '3/3', health: 'ok' });
  });

  test('of a StatefulSet or DaemonSet counts only the updates that do not wait for the user', () => {
    const status = { replicas: 3, readyReplicas: 3, updatedReplicas: 1 };
    const statefulSet = (rollingUpdate: object): object => ({
      kind: 'StatefulSet',
      spec: { replicas: 3, updateStrategy: { type: 'RollingUpdate', rollingUpdate } },
      status,
    });
    expect(of(statefulSet({ partition: 0 }))).toMatchObject({ text: '3/3, 1 updated', health: 'busy' });
    expect(of(statefulSet({ partition: 2 }))).toMatchObject({ text: '3/3', health: 'ok' });
    const nodes = { desiredNumberScheduled: 3, currentNumberScheduled: 3, updatedNumberScheduled: 3 };
    expect(of({ kind: 'DaemonSet', spec: {}, status: { ...nodes, numberReady: 2 } })).toMatchObject({
      text: '2/3',
      health: 'busy',
    });
  });

  test('of a kind without a controller says so, and has the state of the object', () => {
    const note = 'Stored and checked as in Kubernetes; no controller adds its routes yet.';
    const ingress = {
      kind: 'Ingress',
      metadata: { name: 'web' },
      status: { phase: 'Pending' },
    } as unknown as KubeObject;
    expect(summarize(ingress, { note })).toEqual({ text: 'Pending, simplified', health: 'plain', reason: note });
    expect(of({ kind: 'PersistentVolumeClaim', status: { phase: 'Pending' } })).toMatchObject({
      text: 'waiting: Pending',
    });
  });

  test('of a Job counts the pods that have succeeded, and says why it failed', () => {
    const job = (status: object, spec: object = {}) => of({ kind: 'Job', spec: { completions: 3, ...spec }, status });
    expect(job({ succeeded: 1, failed: 2 })).toEqual({ text: '1/3, 2 failed', health: 'busy', reason: '' });
    expect(job({}, { suspend: true })).toMatchObject({ text: '0/3, suspended', health: 'busy' });
    const conditions = (type: string) => [
      { type, status: 'True', reason: 'BackoffLimitExceeded', message: 'too often' },
    ];
    expect(job({ succeeded: 3, conditions: conditions('Complete') })).toMatchObject({ text: '3/3', health: 'ok' });
    expect(job({ conditions: conditions('Failed') })).toEqual({
      text: '0/3, BackoffLimitExceeded',
      health: 'bad',
      reason: 'too often',
    });
  });

  test('of a CronJob has its schedule, and of an autoscaler its load', () => {
    const cronJob = { kind: 'CronJob', spec: { schedule: '*/5 * * * *' }, status: { active: [{}] } };
    expect(of(cronJob)).toMatchObject({ text: '*/5 * * * *, 1 active', health: 'ok' });
    const cpu = { name: 'cpu', target: { type: 'Utilization', averageUtilization: 50 } };
    const spec = { minReplicas: 1, maxReplicas: 9, metrics: [{ type: 'Resource', resource: cpu }] };
    const conditions = [
      { type: 'ScalingActive', status: 'False', reason: 'FailedGetResourceMetric', message: 'no metrics' },
    ];
    expect(of({ kind: 'HorizontalPodAutoscaler', spec, status: { currentReplicas: 2, conditions } })).toEqual({
      text: '2 (min 1, max 9), cpu: <unknown>/50%',
      health: 'busy',
      reason: '',
    });
    const scaled = [
      { type: 'ScalingActive', status: 'True' },
      { type: 'ScaledToZero', status: 'False' },
    ];
    expect(of({ kind: 'HorizontalPodAutoscaler', spec, status: { conditions: scaled } }).health).toBe('ok');
  });

  test('of a pod has its state, and the reason that kubectl get prints', () => {
    const ready = { type: 'Ready', status: 'True' };
    const running = { name: 'c', ready: true, restartCount: 0, state: { running: {} } };
    expect(pod({ phase: 'Running', conditions: [ready], containerStatuses: [running] })).toMatchObject({
      text: '1/1 ready',
      health: 'ok',
    });
    const crashing = {
      name: 'c',
      ready: false,
      restartCount: 3,
      state: { waiting: { reason: 'CrashLoopBackOff', message: 'back-off 40s' } },
    };
    expect(pod({ phase: 'Running', containerStatuses: [crashing] })).toMatchObject({
      text: '0/1, failing: CrashLoopBackOff, 3 restarts',
      health: 'bad',
      reason: 'c: back-off 40s',
    });
    const unscheduled = { type: 'PodScheduled', status: 'False', message: '0/3 nodes are available' };
    expect(pod({ phase: 'Pending', conditions: [unscheduled] })).toMatchObject({
      text: '0/1, waiting: Unschedulable',
      health: 'bad',
      reason: '0/3 nodes are available',
    });
    expect(pod({ phase: 'Running' }, { name: 'x', deletionTimestamp: 'now' })).toMatchObject({
      text: '0/1, stopping',
      health: 'busy',
    });
  });

  test('of a trimmed pod has the progress of its init containers', () => {
    const init = (state: object, conditions: readonly object[] = []) =>
      summarize(
        trim('pods', {
          kind: 'Pod',
          metadata: { name: 'x' },
          spec: {
            initContainers: [{ name: 'i' }, { name: 's', restartPolicy: 'Always' }],
            containers: [{ name: 'c' }],
          },
          status: {
            phase: 'Pending',
            conditions,
            initContainerStatuses: [{ name: 'i', ready: false, restartCount: 0, state }],
            containerStatuses: [
              { name: 'c', ready: false, restartCount: 0, state: { waiting: { reason: 'PodInitializing' } } },
            ],
          },
        } as unknown as KubeObject),
      );
    expect(init({ running: {} })).toMatchObject({ text: '0/2, starting: Init:0/2', health: 'busy' });
    expect(init({ waiting: { reason: 'CrashLoopBackOff', message: 'back-off 10s' } })).toMatchObject({
      text: '0/2, failing: Init:CrashLoopBackOff',
      health: 'bad',
      reason: 'i: back-off 10s',
    });
    expect(init({ terminated: { exitCode: 0 } }, [{ type: 'Initialized', status: 'True' }])).toMatchObject({
      text: '0/2, starting: PodInitializing',
      health: 'busy',
    });
  });

  test('of a pod on a NotReady node begins with that, even if the kubelet last reported it as ready', () => {
    const running = { name: 'c', ready: true, restartCount: 0, state: { running: {} } };
    const on = (ready: string, phase = 'Running') =>
      summarizePod(
        {
          kind: 'Pod',
          metadata: { name: 'x' },
          spec: { nodeName: 'n', containers: [{ name: 'c' }] },
          status: { phase, conditions: [{ type: 'Ready', status: 'True' }], containerStatuses: [running] },
        } as unknown as Pod,
        {
          kind: 'Node',
          metadata: { name: 'n' },
          status: { conditions: [{ type: 'Ready', status: ready }] },
        } as unknown as Node,
      );
    expect(on('True')).toMatchObject({ text: '1/1 ready', health: 'ok', reason: '' });
    for (const lost of ['Unknown', 'False'])
      expect(on(lost)).toMatchObject({ text: 'node NotReady, 1/1 ready', health: 'bad' });
    expect(on('Unknown').reason).toMatch(/^n is NotReady/);
    expect(on('Unknown', 'Succeeded')).toMatchObject({ health: 'ok' });
  });

  test('of a Service has its address, or says that the address is pending', () => {
    const service = (ingress: readonly object[]) =>
      of({
        kind: 'Service',
        spec: { type: 'LoadBalancer', ports: [{ port: 80 }] },
        status: { loadBalancer: { ingress } },
      });
    expect(service([])).toMatchObject({ text: 'LoadBalancer pending', health: 'busy' });
    expect(service([{ ip: '203.0.113.1' }])).toMatchObject({ text: 'LoadBalancer 203.0.113.1:80', health: 'ok' });
  });

  test('of a PodDisruptionBudget says how many evictions it allows', () => {
    const texts = [0, 1].map(
      (disruptionsAllowed) => summarize(trim('poddisruptionbudgets', budget(disruptionsAllowed))).text,
    );
    expect(texts).toEqual(['allows 0 evictions', 'allows 1 eviction']);
  });
});

function budget(disruptionsAllowed: number): KubeObject {
  return {
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: { name: 'x' },
    status: { disruptionsAllowed },
  } as unknown as KubeObject;
}

test.each([
  [{ terminated: { reason: 'StartError', exitCode: 128, message: 'exec: "serve hunter2"' } }, 'c: StartError'],
  [{ waiting: { reason: 'PostStartHookError', message: 'exited with 1: hunter2' } }, 'c: PostStartHookError'],
])('does not quote the program of a container in the state %j', (state, reason) => {
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'p' },
    status: { containerStatuses: [{ name: 'c', restartCount: 0, state }] },
  };
  expect(summarize(pod as unknown as Parameters<typeof summarize>[0]).reason).toBe(reason);
});
