// Tests scheduling decisions: which node a pod gets, and the message if it gets none. The messages are those of a real
// scheduler.
import { describe, expect, test } from 'vitest';
import type { KubeNode } from '../../api/core/node/types.ts';
import { featuresNeededBy } from '../../api/core/pod/declared-features.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import { RELEASES } from '../../api/shared/releases/release.ts';
import type { LabelSelector } from '../../api/shared/selectors/label-selector.ts';
import type { PodSpec } from '../../api/core/pod/spec/pod-spec.ts';
import type { PersistentVolumeClaim } from '../../api/core/persistent-volume-claim/types.ts';
import type { PersistentVolume } from '../../api/core/persistent-volume/types.ts';
import type { StorageClass } from '../../api/storage/storage-class/kind.ts';
import type { PodClaims } from './claims.ts';
import { SchedulerCache } from './cache.ts';
import { decide } from './cycle.ts';
import { explainDecision } from './explain.ts';
import { fitMessage } from './fit-message.ts';
import type { CycleInput } from './framework.ts';
import { findVictims } from './preemption.ts';
import { defaultProfile } from './profile.ts';

let nextUid = 0;

function node(
  name: string,
  extra: { spec?: KubeNode['spec']; labels?: Record<string, string>; cpu?: string } = {},
): KubeNode {
  const allocatable = { cpu: extra.cpu ?? '4', memory: '8Gi', pods: '110' };
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: {
      name,
      uid: name,
      resourceVersion: '1',
      creationTimestamp: '',
      labels: { 'kubernetes.io/hostname': name, ...extra.labels },
    },
    spec: extra.spec ?? {},
    status: { allocatable, capacity: allocatable },
  };
}

function pod(spec: Partial<PodSpec> = {}, labels: Record<string, string> = {}): Pod {
  const uid = `uid-${nextUid++}`;
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: uid, namespace: 'default', uid, resourceVersion: '1', creationTimestamp: '', labels },
    spec: { containers: [{ name: 'c', image: 'nginx' }], ...spec },
    status: {},
  };
}

function asking(requests: Record<string, string>, extra: Partial<PodSpec> = {}): Pod {
  return pod({ containers: [{ name: 'c', image: 'nginx', resources: { requests } }], ...extra });
}

function cacheOf(...nodes: KubeNode[]): SchedulerCache {
  const cache = new SchedulerCache();
  for (const each of nodes) cache.putNode(each);
  return cache;
}

function inputFor(
  cache: SchedulerCache,
  wanted: Pod,
  extra: { siblings?: LabelSelector; draw?: number; claims?: PodClaims } = {},
): CycleInput {
  const { siblings, draw = 0, claims } = extra;
  const rest = { startIndex: 0, nominatedNode: '', namespaces: new Map(), budgets: [], draw };
  return { snapshot: cache.snapshot(), pod: cache.podInfo(wanted), siblings, claims, ...rest };
}

function messageFor(cache: SchedulerCache, wanted: Pod, claims?: PodClaims): string {
  const input = inputFor(cache, wanted, claims === undefined ? {} : { claims });
  const decision = decide(defaultProfile, input);
  return fitMessage(decision, input, findVictims(input, decision));
}

function claimsWith(parts: Partial<PodClaims>): PodClaims {
  return { bound: [], lacksVolume: false, delayed: [], rivals: [], drivers: [], ...parts };
}

const onlyOn = (name: string) => ({
  matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In' as const, values: [name] }],
});

function volume(name: string, spec: object, labels: Record<string, string> = {}): PersistentVolume {
  const metadata = { name, uid: name, resourceVersion: '1', creationTimestamp: '', labels };
  const defaults = { capacity: { storage: '5Gi' }, accessModes: ['ReadWriteOnce'], storageClassName: 'local' };
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata,
    spec: { ...defaults, ...spec },
    status: { phase: 'Available' },
  };
}

function waiting(provisioner: string, candidates: readonly PersistentVolume[]): PodClaims['delayed'][number] {
  const metadata = { name: 'data', namespace: 'default', uid: 'data', resourceVersion: '1', creationTimestamp: '' };
  const spec = {
    accessModes: ['ReadWriteOnce'],
    storageClassName: 'local',
    resources: { requests: { storage: '1Gi' } },
  };
  const claim: PersistentVolumeClaim = {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata,
    spec,
    status: { phase: 'Pending' },
  };
  const storageClass: StorageClass = {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'StorageClass',
    metadata: { ...metadata, name: 'local' },
    provisioner,
  };
  return { claim, storageClass, selectedNode: undefined, candidates };
}

const three = (): SchedulerCache => cacheOf(node('node-1'), node('node-2'), node('node-3'));
const preemption = 'no new claims to deallocate, preemption: 0/3 nodes are available:';

describe('the message for a pod without a node', () => {
  test('lists insufficient resources in alphabetical order', () => {
    expect(messageFor(three(), asking({ cpu: '100', memory: '1Ti' }))).toBe(
      `0/3 nodes are available: 3 Insufficient cpu, 3 Insufficient memory. ${preemption} 3 Preemption is not helpful for scheduling.`,
    );
  });

  test('has the number of nodes for each reason', () => {
    const cache = cacheOf(
      node('node-1', { spec: { unschedulable: true } }),
      node('node-2', { spec: { taints: [{ key: 'a', value: 'b', effect: 'NoSchedule' }] } }),
      node('node-3'),
    );
    expect(messageFor(cache, pod({ nodeSelector: { 'kubernetes.io/hostname': 'node-9' } }))).toBe(
      "0/3 nodes are available: 1 node(s) didn't match Pod's node affinity/selector, 1 node(s) had untolerated taint(s), " +
        `1 node(s) were unschedulable. ${preemption} 3 Preemption is not helpful for scheduling.`,
    );
  });

  test('says for how many nodes preemption cannot help or finds no victims', () => {
    const cache = cacheOf(node('node-1', { spec: { unschedulable: true } }), node('node-2'), node('node-3'));
    const spec = { containers: [{ name: 'c', image: 'nginx', ports: [{ containerPort: 80, hostPort: 8080 }] }] };
    cache.putPod(pod(spec), 'node-2');
    cache.putPod(pod(spec), 'node-3');
    expect(messageFor(cache, pod(spec))).toBe(
      "0/3 nodes are available: 1 node(s) were unschedulable, 2 node(s) didn't have free ports for the requested pod ports. " +
        `${preemption} 1 Preemption is not helpful for scheduling, 2 No preemption victims found for incoming pod.`,
    );
  });

  test('reports the anti-affinity of other pods', () => {
    const cache = three();
    const term = { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { app: 'anti' } } };
    const affinity = { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } };
    for (const name of ['node-1', 'node-2', 'node-3']) cache.putPod(pod({ affinity }, { app: 'anti' }), name);
    expect(messageFor(cache, pod({ affinity }, { app: 'anti' }))).toBe(
      `0/3 nodes are available: 3 node(s) didn't match pod anti-affinity rules. ${preemption} 3 No preemption victims found for incoming pod.`,
    );
  });

  test('a claim that does not exist or is not bound rejects the pod for all nodes', () => {
    const message = (problem: string): string => messageFor(three(), pod(), claimsWith({ problem }));
    expect(message('persistentvolumeclaim "missing" not found')).toBe(
      '0/3 nodes are available: persistentvolumeclaim "missing" not found. not found',
    );
    expect(message('pod has unbound immediate PersistentVolumeClaims')).toBe(
      '0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims. not found',
    );
  });

  test('names the rule about volumes that rejects each node', () => {
    const inZone = { nodeAffinity: { required: { nodeSelectorTerms: [onlyOn('node-1')] } } };
    const cache = cacheOf(
      node('node-1'),
      node('node-2', { labels: { 'topology.kubernetes.io/zone': 'b' } }),
      node('node-3'),
    );
    const reasonsFor = (claims: Partial<PodClaims>): string =>
      messageFor(cache, pod(), claimsWith(claims)).replace(/^0\/3 nodes are available: (.*?)\. no new claims.*/, '$1');
    expect(reasonsFor({ bound: [volume('a', inZone)] })).toBe(
      "2 node(s) didn't match PersistentVolume's node affinity",
    );
    expect(reasonsFor({ delayed: [waiting('kubernetes.io/no-provisioner', [])] })).toBe(
      "3 node(s) didn't find available persistent volumes to bind",
    );
    expect(reasonsFor({ bound: [volume('z', {}, { 'topology.kubernetes.io/zone': 'a' })] })).toBe(
      '1 node(s) had no available volume zone',
    );
    expect(reasonsFor({ rivals: [{ claim: 'data', uid: 'other' }] })).toBe(
      '3 node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod',
    );
    const onNodes = new Map([['node-2', new Set(['default/x', 'default/y'])]]);
    const limits = new Map([
      ['node-1', 2],
      ['node-2', 2],
      ['node-3', 0],
    ]);
    expect(reasonsFor({ drivers: [{ driver: 'd', wanted: ['default/new'], onNodes, limits }] })).toBe(
      '2 node(s) exceed max volume count',
    );
    expect(reasonsFor({ lacksVolume: true })).toBe(
      '3 node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s)',
    );
  });

  test('the newest release prefers the node whose free volume has the most room', () => {
    const on = (name: string, storage: string) =>
      volume(name, { capacity: { storage }, nodeAffinity: { required: { nodeSelectorTerms: [onlyOn(name)] } } });
    const claims = claimsWith({
      delayed: [waiting('kubernetes.io/no-provisioner', [on('node-1', '10Gi'), on('node-2', '100Gi')])],
    });
    expect(
      RELEASES.map(
        (release) => decide(defaultProfile, { ...inputFor(three(), pod(), { claims }), release }).chosen,
      ).join(),
    ).toMatch(/^node-1,node-1,node-1,node-2/);
  });

  test('a pod goes where a free volume for its claim is, or to any node if the class can create one', () => {
    const local = volume('local', { nodeAffinity: { required: { nodeSelectorTerms: [onlyOn('node-3')] } } });
    const choose = (provisioner: string): number =>
      decide(
        defaultProfile,
        inputFor(three(), pod(), { claims: claimsWith({ delayed: [waiting(provisioner, [local])] }) }),
      ).feasible;
    expect(choose('kubernetes.io/no-provisioner')).toBe(1);
    expect(choose('example.com/disk')).toBe(3);
  });

  test('says that there are no nodes', () => {
    expect(messageFor(cacheOf(), pod())).toBe('no nodes available to schedule pods');
  });
});

describe('a pod that fits', () => {
  test('gets the node with the most free resources', () => {
    const cache = three();
    cache.putPod(asking({ cpu: '2', memory: '4Gi' }), 'node-1');
    cache.putPod(asking({ cpu: '1', memory: '2Gi' }), 'node-3');
    expect(decide(defaultProfile, inputFor(cache, asking({ cpu: '1', memory: '1Gi' }))).chosen).toBe('node-2');
  });

  test('is spread from its siblings without any constraint', () => {
    const cache = three();
    const labels = { app: 'web' };
    const placed = new Map<string, number>();
    for (let i = 0; i < 9; i++) {
      const wanted = pod({}, labels);
      const { chosen } = decide(
        defaultProfile,
        inputFor(cache, wanted, { siblings: { matchLabels: labels }, draw: (i * 0.37) % 1 }),
      );
      cache.putPod(wanted, chosen);
      placed.set(chosen, (placed.get(chosen) ?? 0) + 1);
    }
    expect([...placed.values()]).toEqual([3, 3, 3]);
  });

  test('respects the maxSkew of its constraint', () => {
    const cache = cacheOf(
      node('a1', { labels: { zone: 'a' } }),
      node('a2', { labels: { zone: 'a' } }),
      node('b1', { labels: { zone: 'b' }, cpu: '1' }),
    );
    const labels = { app: 'web' };
    const spec = {
      topologySpreadConstraints: [
        {
          maxSkew: 1,
          topologyKey: 'zone',
          whenUnsatisfiable: 'DoNotSchedule' as const,
          labelSelector: { matchLabels: labels },
        },
      ],
    };
    cache.putPod(pod(spec, labels), 'a1');
    expect(decide(defaultProfile, inputFor(cache, pod(spec, labels))).chosen).toBe('b1');
  });

  test('gets a random node if several have the highest score', () => {
    const chosen = [0, 0.34, 0.67].map((draw) => decide(defaultProfile, inputFor(three(), pod(), { draw })).chosen);
    expect(chosen).toEqual(['node-1', 'node-2', 'node-3']);
  });

  test('gets a node that its preferred node affinity matches', () => {
    const preference = { matchExpressions: [{ key: 'disk', operator: 'In' as const, values: ['ssd'] }] };
    const affinity = {
      nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 50, preference }] },
    };
    const cache = cacheOf(node('node-1'), node('node-2', { labels: { disk: 'ssd' } }), node('node-3'));
    expect(decide(defaultProfile, inputFor(cache, pod({ affinity }))).chosen).toBe('node-2');
  });
});

describe('the explanation of a decision', () => {
  test('has the same node after the cluster has changed', () => {
    const cache = cacheOf(node('node-1', { spec: { unschedulable: true } }), node('node-2'), node('node-3'));
    const input = inputFor(cache, asking({ cpu: '1' }), { draw: 0.9 });
    const decision = decide(defaultProfile, input);
    for (let i = 0; i < 3; i++) cache.putPod(asking({ cpu: '1' }), decision.chosen);
    cache.removeNode('node-1');
    const table = explainDecision({ kind: 'scheduling-decision', input, profile: defaultProfile });
    expect(table?.chosen).toBe(decision.chosen);
    expect(table?.nodes.map(({ node: name, feasible }) => [name, feasible])).toEqual([
      ['node-1', false],
      ['node-2', true],
      ['node-3', true],
    ]);
    expect(table?.nodes[0]?.verdicts).toEqual([
      { plugin: 'NodeUnschedulable', phase: 'Filter', passed: false, reason: 'node(s) were unschedulable' },
    ]);
    const total = table?.nodes[1]?.verdicts.reduce((sum, verdict) => sum + (verdict.score ?? 0), 0);
    expect(table?.nodes[1]?.total).toBe(total);
  });

  test('shows on which nodes evictions would make room', () => {
    const cache = cacheOf(node('node-1', { spec: { unschedulable: true } }), node('node-2'), node('node-3'));
    cache.putPod(asking({ cpu: '4' }, { priority: 20 }), 'node-2');
    cache.putPod(asking({ cpu: '4' }), 'node-3');
    const input = inputFor(cache, asking({ cpu: '1' }, { priority: 10 }));
    const table = explainDecision({ kind: 'scheduling-decision', input, profile: defaultProfile });
    expect(table?.nodes.map(({ verdicts }) => verdicts.filter(({ phase }) => phase === 'PostFilter'))).toEqual([
      [],
      [
        {
          plugin: 'DefaultPreemption',
          phase: 'PostFilter',
          passed: false,
          reason: 'No preemption victims found for incoming pod',
        },
      ],
      [{ plugin: 'DefaultPreemption', phase: 'PostFilter', passed: true }],
    ]);
  });

  test('shows that only 420 of 1,000 nodes were checked', () => {
    const cache = cacheOf(...Array.from({ length: 1000 }, (_, i) => node(`node-${i}`)));
    const decision = decide(defaultProfile, inputFor(cache, pod()));
    expect(decision.evaluated).toBe(420);
  });
});

test('from 1.36, the balance of a node scores by what the pod changes', () => {
  const cache = cacheOf(node('node-1'), node('node-2'));
  cache.putPod(asking({ memory: '4Gi' }), 'node-2');
  const scores = RELEASES.slice(1, 3).map((release) => {
    const table = explainDecision({
      kind: 'scheduling-decision',
      input: { ...inputFor(cache, asking({ cpu: '1' })), release },
      profile: defaultProfile,
    });
    return table?.nodes
      .map(({ verdicts }) => verdicts.find(({ plugin }) => plugin === 'NodeResourcesBalancedAllocation')?.score)
      .join();
  });
  expect(scores).toEqual(['87,87', '68,81']);
});

test('from 1.36, a pod goes only to nodes that declare the features it uses', () => {
  const restartPolicyRules = [{ action: 'RestartAllContainers', exitCodes: { operator: 'In', values: [1] } }] as const;
  const wanted = pod({ containers: [{ name: 'c', image: 'nginx', restartPolicy: 'Never', restartPolicyRules }] });
  const newer = node('new');
  const cache = cacheOf(node('old'), {
    ...newer,
    status: { ...newer.status, declaredFeatures: featuresNeededBy(wanted.spec) },
  });
  const reasons = RELEASES.slice(1, 3).map((release) =>
    [...decide(defaultProfile, { ...inputFor(cache, wanted), release }).reasons].join(),
  );
  expect(reasons).toEqual(['', "node(s) didn't match Pod's required features,1"]);
});
