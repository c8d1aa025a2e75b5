// Tests how many machines the autoscaler orders, and what it expects of a new one.
import { expect, test } from 'vitest';
import { controlledBy, namesOf, plainNode, plainPod, requesting } from '../../testing/fixtures/plain-objects.ts';
import { templateOf } from './node-template.ts';
import { planScaleUp, type ScaleUpInput } from './scale-up.ts';

const ZONE = 'topology.kubernetes.io/zone';
const node = plainNode('node-1', { metadata: { labels: { [ZONE]: 'lab-1a' } } });
const full = plainPod('full', { spec: { nodeName: 'node-1', ...requesting({ cpu: '4' }) } });
const daemon = plainPod('daemon', {
  metadata: controlledBy('DaemonSet', 'd'),
  spec: { nodeName: 'node-1', ...requesting({ cpu: '1' }) },
});
const asking = (...cpus: string[]) => cpus.map((cpu, index) => plainPod(`p${index}`, { spec: requesting({ cpu }) }));
const inZone = (zone: string) => [plainPod('p0', { spec: { nodeSelector: { [ZONE]: zone } } })];

test.each<[string, Partial<ScaleUpInput>, number, string[], string[]]>([
  ['no pending pods need nothing', {}, 0, [], []],
  ['a group without a ready node has no example', { nodes: [plainNode('other')], pending: asking('1') }, 0, [], []],
  ['a pod that fits by now needs nothing', { pods: [], pending: asking('1') }, 0, [], []],
  ['pods share new machines', { pending: asking('2', '2', '2') }, 2, ['p0', 'p1', 'p2'], []],
  [
    'a starting machine takes pods',
    { pending: asking('3', '3'), group: { machines: ['node-1'], starting: ['node-2'] } },
    1,
    ['p1'],
    [],
  ],
  [
    'a machine without a node takes pods',
    { pending: asking('3'), group: { machines: ['node-1', 'node-2'], starting: [] } },
    0,
    [],
    [],
  ],
  [
    'the group stops at its maximum',
    { pending: asking('3', '3', '3') },
    2,
    ['p0', 'p1'],
    ['p2: 1 max node group size reached'],
  ],
  [
    'starting machines count for the maximum',
    { pending: asking('3', '3', '3'), group: { machines: ['node-1'], starting: ['node-2'] } },
    1,
    ['p1'],
    ['p2: 1 max node group size reached'],
  ],
  ['a pod larger than a machine is refused', { pending: asking('5', '1') }, 1, ['p1'], ['p0: 1 Insufficient cpu']],
  [
    'daemons take room on a new machine',
    { pods: [full, daemon], pending: asking('3500m', '3') },
    1,
    ['p1'],
    ['p0: 1 Insufficient cpu'],
  ],
  ['the next machine is in the next zone', { pending: inZone('lab-1b') }, 1, ['p0'], []],
  [
    'no machine is ordered for another zone',
    { pending: inZone('lab-1c') },
    0,
    [],
    ["p0: 1 node(s) didn't match Pod's node affinity/selector"],
  ],
])('%s', (_, input, machines, triggers, refused) => {
  const group = { machines: ['node-1'], starting: [] };
  const plan = planScaleUp({
    nodes: [node],
    pods: [full],
    pending: [],
    group,
    limits: { minimum: 1, maximum: 3 },
    claimsOf: () => undefined,
    ...input,
  });
  expect([
    plan.machines,
    namesOf(plan.triggers),
    plan.refused.map(({ pod, why }) => `${pod.metadata.name}: ${why}`),
  ]).toEqual([machines, triggers, refused]);
});

test('a new machine has the labels and daemons of its example, but no taints, cordon or images', () => {
  const example = plainNode('node-1', {
    metadata: { labels: { disk: 'ssd' }, annotations: { a: 'b' } },
    spec: { unschedulable: true, taints: [{ key: 'k', effect: 'NoSchedule' }] },
    status: { images: [{ names: ['nginx'] }] },
  });
  const elsewhere = { ...daemon, spec: { ...daemon.spec, nodeName: 'node-2' } };
  const { node: made, daemons } = templateOf(example, [full, daemon, elsewhere], 'node-3');
  expect(made).toEqual(
    plainNode('node-3', { metadata: { labels: { disk: 'ssd', 'kubernetes.io/hostname': 'node-3' } } }),
  );
  expect(daemons.map(({ metadata, spec }) => [metadata.uid, spec.nodeName])).toEqual([['daemon on node-3', 'node-3']]);
});
