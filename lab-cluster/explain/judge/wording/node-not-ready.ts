// The sentences and repairs for a node that takes no pods, and for the budgets that block its drain.
import type { NodeCondition } from '../../../api/core/node/types.ts';
import { isPodActive } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { PodDisruptionBudget } from '../../../api/policy/pod-disruption-budget/kind.ts';
import { controllerOf, keyOf } from '../../../api/shared/object/object.ts';
import { counted, listed } from '../../../base/text/phrases.ts';
import { remedy } from '../../../base/text/remedy.ts';
import { type Advice, harmful, inCluster, NO_ADVICE, safe } from '../../../base/text/repair-harm.ts';
import { type Advised, defineCauses, defineCausesOf, type Diagnosed, wordsOf } from '../diagnosis.ts';
import type { Finding } from '../question.ts';

export const nodeCauses = defineCausesOf('is NotReady', {
  noKubelet: ({
    isStillReady,
    absent,
    isOff,
  }: {
    isStillReady: boolean;
    absent: Diagnosed<Advised>;
    isOff: boolean;
  }) => ({
    state: isStillReady ? 'is about to become NotReady' : 'is NotReady',
    because: wordsOf(absent).because,
    steps: [
      isOff ? 'All its containers have ended' : 'Its containers keep running, but nothing starts, checks or stops them',
      'By default its pods are deleted after 5 minutes. Deployments replace theirs elsewhere, but StatefulSets wait for the node',
    ],
    next: wordsOf(absent).next,
  }),
  noNetwork: ({ message, name, hasPodCidr }: { message: string | undefined; name: string; hasPodCidr: boolean }) => ({
    because: `it has no network for pods: no network plugin has a valid configuration in /etc/cni/net.d${hasPodCidr ? '' : ', or the plugin needs a podCIDR, which the Node lacks'}`,
    steps: [message ?? ''],
    next: safe(
      `Install a network plugin such as Flannel or Calico, or restore its file: ssh ${name} ls /etc/cni/net.d`,
    ),
  }),
  notReady: ({ message }: { message: string | undefined }) => ({
    because: message ?? 'its kubelet has not reported yet',
  }),
  underPressure: ({ pressures }: { pressures: NodeCondition[] }) => ({
    state: 'takes no new pods',
    because: listed(pressures.map(({ type, message = '' }) => `${type}${message === '' ? '' : ` (${message})`}`)),
    next: pressures.every(({ type }) => type === 'NetworkUnavailable')
      ? safe('Check the network plugin, or the routes of the cloud provider')
      : harmful('deletes-data', 'Free the resource: delete pods, images or files on the node'),
  }),
  drainBlocked: ({ block }: { block: EvictionBlock }) => ({
    ...wordsOf(block.reason),
    state: 'is cordoned, but not drained',
    because: blockText(block),
  }),
  cordoned: ({ name, left, block }: { name: string; left: readonly Pod[]; block: EvictionBlock | undefined }) => ({
    state: 'takes no new pods',
    because: 'it is cordoned',
    steps: [...drainSteps(left), ...(block === undefined ? [] : [`A drain would wait, because ${blockText(block)}`])],
    next: {
      ...inCluster('', `kubectl uncordon ${name}`),
      remedy: remedy(`Uncordon ${name}`, { do: 'uncordon', target: { plural: 'nodes', name } }),
    },
  }),
});

function drainSteps(left: readonly Pod[]): readonly string[] {
  if (left.length === 0) return ['No pod is left that a drain would evict'];
  const active = left.filter(isPodActive);
  const groups: readonly (readonly [string, readonly Pod[]])[] = [
    ['A cordon evicts nothing. Still on the node', active],
    ['Still terminating', left.filter((pod) => !isPodActive(pod))],
    [
      'A drain refuses pods without a controller, because nothing would replace them',
      active.filter((pod) => !controllerOf(pod)),
    ],
    [
      'A drain refuses pods with an emptyDir, because its data would be lost',
      active.filter(({ spec }) => spec.volumes?.some(({ emptyDir }) => emptyDir)),
    ],
  ];
  return groups.flatMap(([text, pods]) =>
    pods.length === 0 ? [] : [`${text}: ${listed(pods.map(({ metadata }) => metadata.name))}`],
  );
}

export interface EvictionBlock {
  readonly pod: Pod;
  readonly budgets: readonly PodDisruptionBudget[];
  readonly reason: Diagnosed<Advised>;
}

const USE_A_NUMBER = safe(
  'Use minAvailable with a whole number below the number of pods, or run them in a Deployment or StatefulSet',
);

export const budgetCauses = defineCauses({
  refusesEviction: ({ block }: { block: EvictionBlock }) => ({
    ...wordsOf(block.reason),
    state: `refuses the eviction of pod ${block.pod.metadata.name}`,
  }),
  allowsNone: ({ block }: { block: EvictionBlock }) => ({
    ...wordsOf(block.reason),
    state: 'allows no eviction now, so a drain would wait',
  }),
  several: () => ({
    because: 'a pod with more than one budget cannot be evicted',
    next: safe('Keep one PodDisruptionBudget for these pods'),
  }),
  uncounted: ({ message }: { message: string }) => ({
    because: `it cannot count the expected pods: ${message}`,
    next: USE_A_NUMBER,
  }),
  unmanaged: ({ podName }: { podName: string }) => ({
    because: `maxUnavailable and percentages refer to the replicas of a workload, and pod ${podName} belongs to none`,
    next: USE_A_NUMBER,
  }),
  tooFewReady(evidence: {
    budget: PodDisruptionBudget;
    needsAll: boolean;
    podName: string | undefined;
    found: Finding | undefined;
  }) {
    const { budget, needsAll, podName, found } = evidence;
    if (needsAll && podName === undefined) return { because: countsText(budget), next: spareOne(budget) };
    const words = wordsOf(found);
    return {
      because: `${countsText(budget)}${words === undefined ? '' : `; pod ${podName} ${words.state}: ${words.because}`}`,
      steps: [
        ...(needsAll ? ['Even with all its pods ready, the budget spares none'] : []),
        ...(budget.spec.unhealthyPodEvictionPolicy === 'AlwaysAllow'
          ? []
          : ['With unhealthyPodEvictionPolicy: AlwaysAllow, pods that are not ready can always be evicted']),
      ],
      next: words?.next ?? (needsAll ? spareOne(budget) : NO_ADVICE),
    };
  },
});

function blockText({ pod, budgets, reason }: EvictionBlock): string {
  const names = listed(budgets.map(({ metadata }) => metadata.name));
  const subject =
    budgets.length === 1 ? `PodDisruptionBudget ${names} protects` : `the PodDisruptionBudgets ${names} protect`;
  return `${subject} pod ${keyOf(pod)}: ${wordsOf(reason).because}`;
}

function countsText({ status }: PodDisruptionBudget): string {
  return `it needs ${counted(status.desiredHealthy, 'ready pod')} and has ${status.currentHealthy}`;
}

function spareOne({ spec: { minAvailable }, status }: PodDisruptionBudget): Advice {
  if (typeof minAvailable === 'number')
    return safe(`Run at least ${minAvailable + 1} replicas, so that the budget can spare one`);
  if (status.expectedPods > 1) return safe('Let the budget spare one pod with maxUnavailable: 1');
  return safe('Run at least 2 replicas, and let the budget spare one with maxUnavailable: 1');
}
