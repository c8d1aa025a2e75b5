// Tests that what the scheduler remembers between decisions never changes a decision.
import { expect, test } from 'vitest';
import type { KubeNode } from '../../api/core/node/types.ts';
import type { PodSpec } from '../../api/core/pod/spec/pod-spec.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import { SchedulerCache } from './cache.ts';
import { decide } from './cycle.ts';
import { defaultProfile } from './profile.ts';
import { TemplateMemos } from './template-memo.ts';

const NODES = 150;
const PODS = 600;

function nodeOf(index: number, zone: number, cordoned: boolean): KubeNode {
  const name = `node-${index}`;
  const allocatable = { cpu: String(2 + (index % 3)), memory: '8Gi', pods: '20' };
  const labels = {
    'kubernetes.io/hostname': name,
    'topology.kubernetes.io/zone': `zone-${zone}`,
    disk: index % 2 === 0 ? 'ssd' : 'hdd',
  };
  const metadata = { name, uid: name, resourceVersion: '1', creationTimestamp: '', labels };
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata,
    spec: { unschedulable: cordoned },
    status: { allocatable, capacity: allocatable },
  };
}

const specs: readonly Partial<PodSpec>[] = [
  {},
  { nodeSelector: { disk: 'ssd' } },
  { containers: [{ name: 'c', resources: { requests: { cpu: '300m', memory: '1Gi' } } }] },
  { tolerations: [{ operator: 'Exists' }] },
];

function podOf(index: number): Pod {
  const name = `pod-${index}`;
  const labels = { app: `web-${index % 7}` };
  const metadata = { name, namespace: 'default', uid: name, resourceVersion: '1', creationTimestamp: '', labels };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata,
    spec: { containers: [{ name: 'c' }], ...specs[index % specs.length] },
    status: {},
  };
}

test('decisions are the same with and without a memory, while nodes change and pods come and go', () => {
  const cache = new SchedulerCache();
  const memos = new TemplateMemos(cache.placed);
  for (let i = 0; i < NODES; i++) cache.putNode(nodeOf(i, i % 3, false));
  const chosen = new Set<string>();
  for (let i = 0; i < PODS; i++) {
    // The factors only mix the order of the changes.
    if (i % 5 === 0) cache.putNode(nodeOf((i * 7) % NODES, i % 4, i % 10 === 0));
    if (i % 6 === 0) cache.removePod(`pod-${(i * 11) % (i + 1)}`);
    if (i % 97 === 0) cache.removeNode(`node-${(i * 13) % NODES}`);
    const pod = cache.podInfo(podOf(i));
    const rest = {
      claims: undefined,
      nominatedNode: '',
      namespaces: new Map(),
      budgets: [],
      startIndex: (i * 31) % NODES,
    };
    const input = {
      snapshot: cache.snapshot(),
      pod,
      siblings: { matchLabels: pod.shape.labels },
      draw: (i * 0.37) % 1,
      ...rest,
    };
    const { filters: _, ...fast } = decide(defaultProfile, input, undefined, memos);
    const { filters: __, ...slow } = decide(defaultProfile, input);
    expect(fast).toEqual(slow);
    if (fast.chosen !== '') cache.putPod(pod.pod, fast.chosen);
    chosen.add(fast.chosen);
  }
  expect(chosen.size).toBeGreaterThan(100);
});

test('the preferences of placed pods count the same, whether their nodes are listed or searched', () => {
  const cache = new SchedulerCache();
  for (let i = 0; i < 50; i++) cache.putNode(nodeOf(i, i % 3, false));
  const podAffinityTerm = { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { app: 'web-0' } } };
  const affinity = {
    podAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, podAffinityTerm }] },
  };
  const pod = cache.podInfo(podOf(0));
  const rest = {
    pod,
    siblings: undefined,
    draw: 0,
    claims: undefined,
    nominatedNode: '',
    namespaces: new Map(),
    budgets: [],
    startIndex: 0,
  };
  const expectChosen = (node: string): void => {
    const snapshot = cache.snapshot();
    expect(decide(defaultProfile, { snapshot, ...rest }).chosen).toBe(node);
    expect(decide(defaultProfile, { snapshot: { ...snapshot, preferringNodes: 'many' }, ...rest }).chosen).toBe(node);
  };
  const place = (index: number, node: string): void =>
    cache.putPod({ ...podOf(index), spec: { containers: [{ name: 'c' }], affinity } }, node);
  place(1, 'node-8');
  expectChosen('node-8');
  for (let i = 2; i < 40; i++) place(i, i < 5 ? 'node-5' : `node-${i + 5}`);
  expectChosen('node-5');
  for (let i = 2; i < 40; i++) cache.removePod(`pod-${i}`);
  expect(cache.snapshot().preferringNodes).toEqual(['node-8']);
  expectChosen('node-8');
});
