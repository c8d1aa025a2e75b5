// Tests which nodes the autoscaler finds unneeded.
import { expect, test } from 'vitest';
import type { Pod } from '../../api/core/pod/types.ts';
import {
  controlledBy,
  namesOf,
  type Parts,
  plainNode,
  plainObject,
  plainPod,
  requesting,
} from '../../testing/fixtures/plain-objects.ts';
import { type ScaleDownInput, unneededNodes } from './scale-down.ts';

const SAFE = 'cluster-autoscaler.kubernetes.io/safe-to-evict';
const labels = { app: 'web' };

function replica({ metadata, spec, status = {} }: Parts = {}, name = 'p'): Pod {
  return plainPod(name, {
    metadata: { labels, ...controlledBy('ReplicaSet', 'web'), ...metadata },
    spec: { nodeName: 'a', ...spec },
    status,
  });
}

function budget(
  disruptionsAllowed: number,
  namespace = 'default',
  matchLabels = labels,
): ScaleDownInput['budgets'][number] {
  return plainObject('PodDisruptionBudget', 'b', {
    metadata: { namespace },
    spec: { selector: { matchLabels } },
    status: { disruptionsAllowed },
  });
}

const judge = (input: Partial<ScaleDownInput>) =>
  unneededNodes(['a'], {
    nodes: [plainNode('a'), plainNode('b')],
    pods: [],
    budgets: [],
    claimsOf: () => undefined,
    ...input,
  });

const disabled = (value: string) =>
  plainNode('a', { metadata: { annotations: { 'cluster-autoscaler.kubernetes.io/scale-down-disabled': value } } });
const volume = (source: object): object => ({ volumes: [{ name: 'v', ...source }] });
const system = replica({ metadata: { namespace: 'kube-system' } });
const large = (name: string, nodeName: string, cpu: string, phase = 'Running') =>
  replica({ spec: { nodeName, ...requesting({ cpu }) }, status: { phase } }, name);

test.each<[string, Partial<ScaleDownInput>]>([
  ['the annotation scale-down-disabled', { nodes: [disabled('true')] }],
  ['half of its CPUs requested', { pods: [large('p', 'a', '2')] }],
  ['half of its memory requested', { pods: [replica({ spec: requesting({ memory: '4Gi' }) })] }],
  ['a pod without a controller', { pods: [replica({ metadata: { ownerReferences: [] } })] }],
  [
    'a pod that is not safe to evict',
    { pods: [replica(), replica({ metadata: { annotations: { [SAFE]: 'false' } } }, 'q')] },
  ],
  [
    'a pod with a device',
    { pods: [replica({ spec: { resourceClaims: [{ name: 'gpu', resourceClaimName: 'gpu' }] } })] },
  ],
  ['a pod with a hostPath', { pods: [replica({ spec: volume({ hostPath: { path: '/x' } }) })] }],
  ['a pod with an emptyDir', { pods: [replica({ spec: volume({ emptyDir: {} }) })] }],
  [
    'a system pod without a budget of its own',
    { pods: [system], budgets: [budget(1), budget(1, 'kube-system', { app: 'other' })] },
  ],
  ['more pods than their budget allows to evict', { pods: [replica(), replica({}, 'q')], budgets: [budget(1)] }],
  [
    'a pod that selects only this node',
    { pods: [replica({ spec: { nodeSelector: { 'kubernetes.io/hostname': 'a' } } })] },
  ],
  [
    'pods that fit elsewhere only one at a time',
    { pods: [large('p', 'a', '900m'), large('q', 'a', '900m'), large('r', 'b', '3')] },
  ],
])('a node stays if it has %s', (_, input) => {
  expect(judge(input)).toEqual([]);
});

test.each<[string, Partial<ScaleDownInput>, string[]]>([
  ['no pods', {}, []],
  ['scale-down-disabled set to false', { nodes: [disabled('false')] }, []],
  ['just under half of its CPUs requested', { pods: [large('p', 'a', '1999m')] }, ['p']],
  ['only a finished pod', { pods: [large('p', 'a', '4', 'Succeeded')] }, []],
  ['only a daemon', { pods: [replica({ metadata: controlledBy('DaemonSet', 'd') })] }, []],
  ['only a mirror pod', { pods: [replica({ metadata: { annotations: { 'kubernetes.io/config.mirror': 'x' } } })] }, []],
  [
    'a bare pod that is safe to evict',
    { pods: [replica({ metadata: { ownerReferences: [], annotations: { [SAFE]: 'true' } } })] },
    ['p'],
  ],
  [
    'a pod with an emptyDir in memory',
    { pods: [replica({ spec: volume({ emptyDir: { medium: 'Memory' } }) })] },
    ['p'],
  ],
  ['a pod with a ConfigMap', { pods: [replica({ spec: volume({ configMap: { name: 'c' } }) })] }, ['p']],
  ['a system pod with a budget', { pods: [system], budgets: [budget(1, 'kube-system')] }, ['p']],
  [
    'a pod beside the budgets of others',
    { pods: [replica()], budgets: [budget(0, 'other'), budget(0, 'default', { app: 'x' })] },
    ['p'],
  ],
  [
    'a pod that fits where another has finished',
    { pods: [large('p', 'a', '1'), large('r', 'b', '4', 'Failed')] },
    ['p'],
  ],
])('a node is unneeded if it has %s', (_, input, moved) => {
  expect(judge(input).map(({ node, pods }) => [node.metadata.name, namesOf(pods)])).toEqual([['a', moved]]);
});

test('the utilization is the requested share of what is allocatable, and 0 if nothing is', () => {
  const pods = [replica({ metadata: controlledBy('DaemonSet', 'd'), spec: requesting({ cpu: '1', memory: '1Gi' }) })];
  expect(judge({ pods })[0]?.use).toEqual({ cpu: 0.25, memory: 0.125 });
  expect(judge({ pods, nodes: [plainNode('a', { status: { allocatable: {} } })] })[0]?.use).toEqual({
    cpu: 0,
    memory: 0,
  });
});
