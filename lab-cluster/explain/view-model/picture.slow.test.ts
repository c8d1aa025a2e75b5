// Tests the rows that are computed from stored objects, and that unchanged rows are not sent again.
import { describe, expect, test } from 'vitest';
import { RELEASES } from '../../api/shared/releases/release.ts';
import type { Deployment } from '../../api/apps/deployment/types.ts';
import type { ReplicaSet } from '../../api/apps/replica-set/kind.ts';
import type { CronJob } from '../../api/batch/cron-job/types.ts';
import type { Job } from '../../api/batch/job/types.ts';
import type { KubeEvent } from '../../api/core/event/types.ts';
import type { KubeNode } from '../../api/core/node/types.ts';
import type { ContainerState, Pod, PodStatus } from '../../api/core/pod/types.ts';
import type { Service } from '../../api/core/service/types.ts';
import type { EndpointSlice } from '../../api/discovery/endpoint-slice/types.ts';
import type { OwnerReference } from '../../api/shared/object/object.ts';
import { costOf, growthOf, MAX_GROWTH } from '../../testing/growth.ts';
import { createPictureDiffer, isEmptyDelta } from './delta.ts';
import { type PictureInput, buildPicture } from './picture.ts';

const meta = { resourceVersion: '1', creationTimestamp: '2026-01-01T00:00:00Z', namespace: 'shop' };

function owner(apiVersion: string, kind: string, name: string): readonly OwnerReference[] {
  return [{ apiVersion, kind, name, uid: `${kind}-${name}`, controller: true }];
}

const deployment: Deployment = {
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { ...meta, name: 'web', uid: 'Deployment-web' },
  spec: {
    replicas: 3,
    selector: { matchLabels: { app: 'web' } },
    template: { spec: { containers: [{ name: 'c', image: 'nginx' }] } },
  },
  status: { replicas: 3, updatedReplicas: 3, readyReplicas: 1 },
};

const replicaSet: ReplicaSet = {
  apiVersion: 'apps/v1',
  kind: 'ReplicaSet',
  metadata: { ...meta, name: 'web-1', uid: 'ReplicaSet-web-1', ownerReferences: owner('apps/v1', 'Deployment', 'web') },
  spec: { replicas: 3, selector: {}, template: { spec: { containers: [] } } },
  status: { replicas: 3 },
};

const node: KubeNode = {
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { resourceVersion: '1', creationTimestamp: '', name: 'node-1', uid: 'n' },
  spec: { podCIDR: '10.244.1.0/24', unschedulable: true },
  status: {
    allocatable: { cpu: '4', memory: '8Gi', pods: '110' },
    conditions: [{ type: 'Ready', status: 'True' }],
    addresses: [{ type: 'InternalIP', address: '10.0.1.1' }],
  },
};

const service: Service = {
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { ...meta, name: 'web', uid: 's' },
  spec: {
    type: 'LoadBalancer',
    clusterIP: '10.96.0.20',
    ports: [{ port: 80, targetPort: 'http', nodePort: 30080, protocol: 'TCP' }],
  },
  status: { loadBalancer: { ingress: [{ ip: '198.51.100.20' }] } },
};

const slice: EndpointSlice = {
  apiVersion: 'discovery.k8s.io/v1',
  kind: 'EndpointSlice',
  metadata: { ...meta, name: 'web-abc', uid: 'e', labels: { 'kubernetes.io/service-name': 'web' } },
  addressType: 'IPv4',
  endpoints: [
    { addresses: ['10.244.1.2'], conditions: { ready: true } },
    { addresses: ['10.244.1.3'], conditions: { ready: false } },
  ],
};

function pod(name: string, status: PodStatus, nodeName = 'node-1'): Pod {
  const requests = { cpu: '250m', memory: '64Mi' };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { ...meta, name, uid: `uid-${name}`, ownerReferences: owner('apps/v1', 'ReplicaSet', 'web-1') },
    spec: {
      containers: [{ name: 'c', image: 'nginx', resources: { requests } }],
      ...(nodeName === '' ? {} : { nodeName }),
    },
    status,
  };
}

function container(state: ContainerState, ready = false, lastState?: ContainerState): PodStatus {
  const conditions = [{ type: 'Ready', status: ready ? 'True' : 'False' } as const];
  const status = {
    name: 'c',
    state,
    ready,
    restartCount: 4,
    image: 'nginx',
    imageID: '',
    ...(lastState === undefined ? {} : { lastState }),
  };
  return { phase: 'Running', podIP: '10.244.1.2', conditions, containerStatuses: [status] };
}

const ready = container({ running: {} }, true);
const unscheduled: PodStatus = {
  phase: 'Pending',
  conditions: [
    {
      type: 'PodScheduled',
      status: 'False',
      reason: 'Unschedulable',
      message: '0/1 nodes are available: 1 Insufficient cpu.',
    },
  ],
};

function input(part: Partial<PictureInput>): PictureInput {
  return {
    revision: 7,
    timeUs: 1000,
    components: [],
    etcd: [],
    etcdStatus: { voters: 0, quorum: 0, available: 0, alarms: [] },
    namespaces: [],
    nodes: [node],
    pods: [],
    workloads: [deployment],
    replicaSets: [replicaSet],
    jobs: [],
    cronJobs: [],
    services: [service],
    endpointSlices: [slice],
    events: () => [],
    ...part,
  };
}

describe('a pod', () => {
  const rowOf = (one: Pod) => buildPicture(input({ pods: [one] })).pods[0];
  test('with a completed and a failed container has the status that its release prints', () => {
    const containerStatuses = ['Completed', 'Error'].map((reason, exitCode) => ({
      restartCount: 0,
      state: { terminated: { reason, exitCode } },
    }));
    const pods = [pod('a', { phase: 'Failed', containerStatuses } as never)];
    expect(RELEASES.slice(0, 2).map((release) => buildPicture(input({ pods, release })).pods[0]?.status)).toEqual([
      'Completed',
      'Error',
    ]);
  });

  test('that is ready has no reason text', () => {
    expect(rowOf(pod('a', ready))).toMatchObject({
      status: 'Running',
      ready: true,
      reason: '',
      restarts: 4,
      workload: 'deployments/shop/web',
      containers: [{ name: 'c', state: 'ready' }],
    });
  });
  test('without a node shows the message of the scheduler', () => {
    expect(rowOf(pod('a', unscheduled, ''))).toMatchObject({
      node: '',
      status: 'Pending',
      reason: '0/1 nodes are available: 1 Insufficient cpu.',
      containers: [{ state: 'waiting' }],
    });
  });
  test('in a crash loop shows how its container ended', () => {
    const status = container({ waiting: { reason: 'CrashLoopBackOff', message: 'back-off 40s' } }, false, {
      terminated: { exitCode: 137, reason: 'OOMKilled' },
    });
    expect(rowOf(pod('a', status))).toMatchObject({
      status: 'CrashLoopBackOff',
      reason: 'container c ended with exit code 137 (OOMKilled)',
      containers: [{ state: 'crashing' }],
    });
  });
  test('whose readiness probe fails repeatedly is broken, and shows the result of the probe', () => {
    const starting = pod('a', container({ running: { startedAt: '2026-01-01T00:00:05Z' } }));
    const event = (count: number, lastTimestamp: string): KubeEvent => ({
      apiVersion: 'v1',
      kind: 'Event',
      metadata: { ...meta, name: 'a.1', uid: 'ev' },
      involvedObject: { kind: 'Pod', uid: starting.metadata.uid },
      reason: 'Unhealthy',
      message: 'Readiness probe failed: HTTP probe failed with statuscode: 404',
      count,
      lastTimestamp,
    });
    const rowAfter = (...events: readonly KubeEvent[]) =>
      buildPicture(input({ pods: [starting], events: () => events })).pods[0];
    expect(rowAfter(event(1, '2026-01-01T00:00:10Z'))).toMatchObject({ health: 'waiting' });
    expect(rowAfter(event(3, '2026-01-01T00:00:30Z'))).toMatchObject({
      health: 'broken',
      healthReason: 'Unhealthy',
      reason: 'Readiness probe failed: HTTP probe failed with statuscode: 404',
    });
    expect(rowAfter(event(3, '2026-01-01T00:00:01Z'))).toMatchObject({ health: 'waiting' });
  });
  test('whose image cannot be pulled shows the message', () => {
    const status = container({ waiting: { reason: 'ImagePullBackOff', message: 'Back-off pulling image "nosuch"' } });
    expect(rowOf(pod('a', status))).toMatchObject({
      status: 'ImagePullBackOff',
      health: 'broken',
      healthReason: 'ImagePullBackOff',
      reason: 'Back-off pulling image "nosuch"',
      containers: [{ state: 'crashing' }],
    });
  });
});

test('a node shows the sum of its pods’ requests, without finished pods', () => {
  const finished = pod('c', { phase: 'Succeeded' });
  const [row] = buildPicture(input({ pods: [pod('a', ready), pod('b', ready), finished] })).nodes;
  expect(row).toEqual({
    unschedulable: true,
    uid: 'n',
    name: 'node-1',
    ready: 'True',
    state: 'Ready, cordoned',
    cpuMilli: { requested: 500, allocatable: 4000 },
    memoryBytes: { requested: 128 * 1024 * 1024, allocatable: 8 * 1024 ** 3 },
    pods: { count: 2, allocatable: 110 },
    address: '10.0.1.1',
    podCidr: '10.244.1.0/24',
    runtime: 'containerd',
  });
});

test('a loop shows its progress and why pods are missing, and a ReplicaSet with an owner has no loop', () => {
  const { loops } = buildPicture(
    input({ pods: [pod('a', ready), pod('b', unscheduled, ''), pod('c', unscheduled, '')] }),
  );
  expect(loops).toEqual([
    {
      key: 'deployments/shop/web',
      kind: 'Deployment',
      namespace: 'shop',
      name: 'web',
      desired: 3,
      actual: 1,
      health: 'broken',
      healthReason: 'Unschedulable',
      reason: '2 Unschedulable',
    },
  ]);
});

describe('the health of a workload', () => {
  const pulling = container({ waiting: { reason: 'ContainerCreating' } });
  const failing = container({ waiting: { reason: 'ImagePullBackOff', message: 'Back-off pulling image "nosuch"' } });
  const loopOf = (pods: readonly Pod[], status: Deployment['status'] = deployment.status) =>
    buildPicture(input({ pods, workloads: [{ ...deployment, status }] })).loops[0];

  test('is waiting while its pods start', () => {
    expect(loopOf([pod('a', ready), pod('b', pulling)])).toMatchObject({
      health: 'waiting',
      healthReason: '',
      reason: '1 ContainerCreating',
    });
  });
  test('is broken with the reason of a broken pod, also while old pods still serve', () => {
    const status = { replicas: 4, updatedReplicas: 1, readyReplicas: 3 };
    expect(loopOf([pod('a', ready), pod('b', failing)], status)).toMatchObject({
      health: 'broken',
      healthReason: 'ImagePullBackOff',
      reason: '1 ImagePullBackOff',
    });
  });
  test('is ready with all its replicas, even if an old evicted pod exists', () => {
    const evicted = pod('old', {
      phase: 'Failed',
      reason: 'Evicted',
      message: 'The node was low on resource: memory.',
    });
    const status = { replicas: 3, updatedReplicas: 3, readyReplicas: 3 };
    expect(loopOf([evicted], status)).toMatchObject({ health: 'ready', healthReason: '', reason: '' });
  });
  test('is not broken by a failed pod that its controller replaces', () => {
    const evicted = pod('old', { phase: 'Failed', reason: 'Evicted' });
    expect(loopOf([evicted, pod('new', pulling)])).toMatchObject({ health: 'waiting' });
  });
  test('is broken when the API server rejects its pods', () => {
    const message = 'pods "web-1-x" is forbidden: exceeded quota';
    const conditions = [{ type: 'ReplicaFailure', status: 'True', reason: 'FailedCreate', message } as const];
    expect(loopOf([], { replicas: 0, conditions })).toMatchObject({
      health: 'broken',
      healthReason: 'FailedCreate',
      reason: message,
    });
  });
});

test('a Service shows its addresses and how many endpoints are ready', () => {
  expect(buildPicture(input({})).services[0]).toMatchObject({
    externalIp: '198.51.100.20',
    clusterIp: '10.96.0.20',
    readyEndpoints: 1,
  });
});

describe('a delta', () => {
  const many = Array.from({ length: 1000 }, (_, i) => pod(`p${i}`, ready));

  test('contains the complete picture the first time and after a reset', () => {
    const differ = createPictureDiffer();
    const picture = buildPicture(input({ pods: many }));
    expect(differ.next(picture)).toMatchObject({ reset: true, pods: { length: 1000 } });
    differ.reset();
    expect(differ.next(picture).reset).toBe(true);
  });
  test('is empty when nothing changed', () => {
    const differ = createPictureDiffer();
    differ.next(buildPicture(input({ pods: many })));
    const delta = differ.next(buildPicture(input({ pods: many, timeUs: 2000, components: [], namespaces: [] })));
    expect(delta).toEqual({ revision: 7, timeUs: 2000, reset: false });
    expect(isEmptyDelta(delta)).toBe(true);
  });
  test('contains changed and new pods, and the uids of removed pods', () => {
    const differ = createPictureDiffer();
    differ.next(buildPicture(input({ pods: many })));
    const changed = [pod('p0', container({ waiting: {} })), ...many.slice(2), pod('new', ready)];
    const delta = differ.next(buildPicture(input({ pods: changed })));
    expect(delta.pods?.map(({ name }) => name)).toEqual(['p0', 'new']);
    expect(delta.podsGone).toEqual(['uid-p1']);
    expect(delta.nodes).toBeUndefined();
    expect(delta.loops).toBeDefined();
  });
  test('takes linear time for unchanged pods', async () => {
    const costAt = (count: number): Promise<number> => {
      const pods = many.slice(0, count);
      const differ = createPictureDiffer();
      return costOf(() => {
        for (let i = 0; i < 50; i++) differ.next(buildPicture(input({ pods })));
      });
    };
    expect(await growthOf(many.length, costAt)).toBeLessThan(MAX_GROWTH);
  });
});

test('a Job has a row with its completions, and a CronJob one about its newest Job', () => {
  const job = (name: string, succeeded: number, owned: boolean): Job => ({
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { ...meta, name, uid: name, ...(owned ? { ownerReferences: owner('batch/v1', 'CronJob', 'tick') } : {}) },
    spec: { completions: 2, template: { spec: { containers: [] } } },
    status: {
      succeeded,
      ...(succeeded === 2 ? { conditions: [{ type: 'Complete', status: 'True' }] } : { failed: 1 }),
    },
  });
  const cronJob: CronJob = {
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    metadata: { ...meta, name: 'tick', uid: 'CronJob-tick' },
    spec: { schedule: '* * * * *', jobTemplate: { spec: { template: { spec: { containers: [] } } } } },
    status: {},
  };
  const jobs = [job('pi', 1, false), job('tick-1', 1, true), job('tick-2', 2, true)];
  const [own, scheduled] = buildPicture(input({ workloads: [], replicaSets: [], jobs, cronJobs: [cronJob] })).loops;
  expect(own).toMatchObject({ key: 'jobs/shop/pi', desired: 2, actual: 1, health: 'waiting', reason: '1 failed' });
  expect(scheduled).toMatchObject({ key: 'cronjobs/shop/tick', desired: 2, actual: 2, health: 'ready', reason: '' });
  const pods = [
    {
      ...pod('tick-2-abcde', ready),
      metadata: { ...meta, name: 'tick-2-abcde', uid: 'p', ownerReferences: owner('batch/v1', 'Job', 'tick-2') },
    },
  ];
  const named = jobs.map((one) => ({ ...one, metadata: { ...one.metadata, uid: `Job-${one.metadata.name}` } }));
  expect(buildPicture(input({ pods, jobs: named, cronJobs: [cronJob] })).pods[0]?.workload).toBe('cronjobs/shop/tick');
});
