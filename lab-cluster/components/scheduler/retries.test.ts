// Tests which changes of the cluster lead to a new attempt for a pod that a plugin rejected. Models the queueing hints
// of Kubernetes 1.34.
import { expect, test } from 'vitest';
import type { KubeNode } from '../../api/core/node/types.ts';
import type { PodSpec } from '../../api/core/pod/spec/pod-spec.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import { createKernel } from '../../base/sim/kernel.ts';
import type { ChangeDetail, ClusterChange } from './framework.ts';
import { defaultProfile } from './profile.ts';
import { SchedulingQueue } from './queue.ts';

function node(labels: Record<string, string>, spec: KubeNode['spec'] = {}, cpu = '4'): KubeNode {
  const allocatable = { cpu, memory: '8Gi', pods: '110' };
  const metadata = { name: 'n', uid: 'n', resourceVersion: '1', creationTimestamp: '', labels };
  return { apiVersion: 'v1', kind: 'Node', metadata, spec, status: { allocatable } };
}

function pod(spec: Partial<PodSpec> = {}, labels: Record<string, string> = {}, namespace = 'default'): Pod {
  const metadata = { name: 'p', namespace, uid: 'p', resourceVersion: '1', creationTimestamp: '', labels };
  return { apiVersion: 'v1', kind: 'Pod', metadata, spec: { containers: [{ name: 'c' }], ...spec }, status: {} };
}

function asking(cpu: string): Partial<PodSpec> {
  return { containers: [{ name: 'c', resources: { requests: { cpu } } }] };
}

const onPort = (hostPort: number): Partial<PodSpec> => ({
  containers: [{ name: 'c', ports: [{ containerPort: 80, hostPort }] }],
});
const gpu = { key: 'gpu', effect: 'NoSchedule' } as const;
const term = { topologyKey: 'zone', labelSelector: { matchLabels: { app: 'db' } } };
const near: Partial<PodSpec> = {
  affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } },
};
const far: Partial<PodSpec> = {
  affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } },
};
const spread: Partial<PodSpec> = {
  topologySpreadConstraints: [{ maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule', ...term }],
};
const db = pod({}, { app: 'db' });
const web = pod({}, { app: 'web' });

type Objects = Omit<ChangeDetail, 'change'>;

const cases: readonly (readonly [
  plugin: string,
  waiting: Partial<PodSpec>,
  what: string,
  ClusterChange,
  Objects,
  retried: boolean,
])[] = [
  [
    'NodeAffinity',
    { nodeSelector: { a: 'b' } },
    'a node gets the label',
    'node-changed',
    { node: { before: node({}), after: node({ a: 'b' }) } },
    true,
  ],
  [
    'NodeAffinity',
    { nodeSelector: { a: 'b' } },
    'a node gets another label',
    'node-changed',
    { node: { before: node({}), after: node({ c: 'd' }) } },
    false,
  ],
  [
    'NodeAffinity',
    { nodeSelector: { a: 'b' } },
    'a node without the label is added',
    'node-added',
    { node: { after: node({}) } },
    false,
  ],
  ['NodeAffinity', { nodeSelector: { a: 'b' } }, 'a pod ends', 'pod-removed', { pod: { before: web } }, false],
  [
    'NodeAffinity',
    { nodeSelector: { a: 'b' } },
    'a taint that hid nodes ends',
    'node-changed',
    { node: { before: node({}, { taints: [gpu] }), after: node({}) } },
    true,
  ],
  [
    'TaintToleration',
    {},
    'the taint ends',
    'node-changed',
    { node: { before: node({}, { taints: [gpu] }), after: node({}) } },
    true,
  ],
  [
    'TaintToleration',
    {},
    'a node gets the taint',
    'node-changed',
    { node: { before: node({}), after: node({}, { taints: [gpu] }) } },
    false,
  ],
  [
    'TaintToleration',
    {},
    'a node with the taint is added',
    'node-added',
    { node: { after: node({}, { taints: [gpu] }) } },
    false,
  ],
  [
    'NodeUnschedulable',
    {},
    'a node is uncordoned',
    'node-changed',
    { node: { before: node({}, { unschedulable: true }), after: node({}) } },
    true,
  ],
  [
    'NodeUnschedulable',
    {},
    'a node is cordoned',
    'node-changed',
    { node: { before: node({}), after: node({}, { unschedulable: true }) } },
    false,
  ],
  ['NodeResourcesFit', asking('5'), 'a pod ends', 'pod-removed', { pod: { before: web } }, true],
  [
    'NodeResourcesFit',
    asking('5'),
    'a node that is large enough is added',
    'node-added',
    { node: { after: node({}, {}, '8') } },
    true,
  ],
  [
    'NodeResourcesFit',
    asking('5'),
    'a node that is too small is added',
    'node-added',
    { node: { after: node({}, {}, '4') } },
    false,
  ],
  [
    'NodeResourcesFit',
    asking('5'),
    'a node gets a label',
    'node-changed',
    { node: { before: node({}, {}, '8'), after: node({ a: 'b' }, {}, '8') } },
    false,
  ],
  [
    'NodeResourcesFit',
    asking('5'),
    'a pod gets smaller',
    'pod-resized',
    { pod: { before: pod(asking('3')), after: pod(asking('1')) } },
    true,
  ],
  [
    'NodeResourcesFit',
    asking('5'),
    'a pod gets larger',
    'pod-resized',
    { pod: { before: pod(asking('1')), after: pod(asking('3')) } },
    false,
  ],
  ['NodePorts', onPort(80), 'a pod with the port ends', 'pod-removed', { pod: { before: pod(onPort(80)) } }, true],
  ['NodePorts', onPort(80), 'a pod with another port ends', 'pod-removed', { pod: { before: pod(onPort(81)) } }, false],
  ['InterPodAffinity', near, 'a wanted pod gets a node', 'pod-placed', { pod: { after: db } }, true],
  ['InterPodAffinity', near, 'another pod gets a node', 'pod-placed', { pod: { after: web } }, false],
  ['InterPodAffinity', far, 'an avoided pod ends', 'pod-removed', { pod: { before: db } }, true],
  ['InterPodAffinity', far, 'another pod ends', 'pod-removed', { pod: { before: web } }, false],
  [
    'InterPodAffinity',
    far,
    'an avoided pod gets other labels',
    'pod-labels',
    { pod: { before: db, after: web } },
    true,
  ],
  ['PodTopologySpread', spread, 'a counted pod ends', 'pod-removed', { pod: { before: db } }, true],
  ['PodTopologySpread', spread, 'another pod ends', 'pod-removed', { pod: { before: web } }, false],
  [
    'PodTopologySpread',
    spread,
    'a pod in another namespace ends',
    'pod-removed',
    { pod: { before: pod({}, { app: 'db' }, 'other') } },
    false,
  ],
  [
    'PodTopologySpread',
    spread,
    'a node in a zone is added',
    'node-added',
    { node: { after: node({ zone: 'x' }) } },
    true,
  ],
  ['PodTopologySpread', spread, 'a node without a zone is added', 'node-added', { node: { after: node({}) } }, false],
];

test.each(cases)('after a rejection by %s, with %j: %s', (name, waiting, _, change, objects, retried) => {
  const plugin = defaultProfile.plugins.find((each) => each.name === name);
  if (plugin === undefined) throw new Error(`no plugin ${name}`);
  const kernel = createKernel({ seed: 1 });
  let next: string | undefined = 'not run';
  kernel.start(kernel.machine('m', '10.0.0.1'), {
    name: 'scheduler',
    run: (sim) => {
      const ctx = { span: 0, background: false };
      const queue = new SchedulingQueue(sim, () => {});
      queue.put({ ...pod(waiting), metadata: { ...pod().metadata, name: 'waiting', uid: 'waiting' } }, ctx);
      const queued = queue.take();
      if (queued !== undefined) queue.putUnschedulable(queued, new Set([plugin]));
      queue.change(change, ctx, objects);
      next = queue.take()?.pod.metadata.name;
    },
  });
  expect(next).toBe(retried ? 'waiting' : undefined);
});
