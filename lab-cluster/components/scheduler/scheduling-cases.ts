// Runs the cases in testdata/: a few nodes, the pods on them, and a new pod with the decision that upstream's rules
// give.
import type { KubeNode, Taint } from '../../api/core/node/types.ts';
import type { PodSpec } from '../../api/core/pod/spec/pod-spec.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { PodDisruptionBudget } from '../../api/policy/pod-disruption-budget/kind.ts';
import type { LabelSelector } from '../../api/shared/selectors/label-selector.ts';
import type { Labels } from '../../api/shared/selectors/selector.ts';
import { SchedulerCache } from './cache.ts';
import { decide } from './cycle.ts';
import { explainDecision } from './explain.ts';
import { fitMessage } from './fit-message.ts';
import type { CycleInput } from './framework.ts';
import { findVictims } from './preemption.ts';
import { createPlugins, type PluginArgs } from './registry.ts';

type Amounts = Readonly<Record<string, string | number>>;

/** A node has 4 CPUs, 8Gi of memory and room for 110 pods, if the case does not say something else. */
interface CaseNode {
  readonly allocatable?: Amounts;
  readonly labels?: Labels;
  readonly taints?: readonly Taint[];
  readonly cordoned?: boolean;
  /** The size in MiB of each image. */
  readonly images?: Readonly<Record<string, number>>;
}

interface CasePod {
  readonly name?: string;
  readonly namespace?: string;
  readonly labels?: Labels;
  readonly requests?: Amounts;
  readonly priority?: number;
  /** The hour in which it started. */
  readonly started?: number;
  /** Whether the scheduler has already evicted it. */
  readonly evicted?: boolean;
  readonly spec?: Partial<PodSpec>;
}

/** Each field after `pod` is an expectation. */
export interface SchedulingCase {
  readonly it: string;
  readonly nodes?: Readonly<Record<string, CaseNode | null>>;
  readonly placed?: readonly (CasePod & { readonly on: string })[];
  /** Pods that wait for their victims on a node to end. */
  readonly nominated?: readonly (CasePod & { readonly on: string })[];
  readonly namespaces?: Readonly<Record<string, Labels>>;
  /** PodDisruptionBudgets in the namespace `default`. */
  readonly budgets?: readonly { readonly selector: LabelSelector; readonly allowed: number }[];
  /** The selector of the pod's Services and owner. */
  readonly siblings?: LabelSelector;
  readonly args?: PluginArgs;
  readonly pod?: CasePod & { readonly nominatedNode?: string };
  /** The chosen node, or the equally good nodes from which one is chosen at random. */
  readonly gets?: string | readonly string[];
  /** The nodes that pass all filters. */
  readonly fits?: readonly string[];
  /** Scores from 0 to 100, before they are multiplied by the plugin's weight. */
  readonly scores?: Readonly<Record<string, Readonly<Record<string, number>>>>;
  /** The message between `0/N nodes are available: ` and the first full stop. */
  readonly reasons?: string;
  /** The text after `preemption: `, where `…` stands for `0/N nodes are available:`. */
  readonly preemption?: string;
  readonly message?: string;
  readonly evicts?: readonly string[];
  readonly on?: string;
}

export type Expectation = Pick<
  SchedulingCase,
  'gets' | 'fits' | 'scores' | 'reasons' | 'preemption' | 'message' | 'evicts' | 'on'
>;

/** What the scheduler does, with the fields that the case expects. */
export function resultOf(one: SchedulingCase): Expectation {
  const profile = { schedulerName: 'default-scheduler', plugins: createPlugins(one.args) };
  const input = inputOf(one);
  const decision = decide(profile, input);
  const preemption = decision.chosen === '' ? findVictims(input, decision) : undefined;
  const { size } = input.snapshot;
  const message = decision.chosen === '' ? fitMessage(decision, input, preemption) : '';
  const table = explainDecision({ kind: 'scheduling-decision', input, profile });
  const [, reasons = '', rest = ''] = /^0\/\d+ nodes are available: (.*?)\.(?: (.*))?$/.exec(message) ?? [];
  const draws = Array.from(
    { length: decision.ties },
    (_, i) => decide(profile, { ...input, draw: (i + 0.5) / decision.ties }).chosen,
  );
  const scores = Object.fromEntries(
    Object.entries(one.scores ?? {}).map(([name, nodes]) => {
      const weight = profile.plugins.find((plugin) => plugin.name === name)?.weight ?? 1;
      const scoreOn = (node: string): number | undefined =>
        table?.nodes
          .find((row) => row.node === node)
          ?.verdicts.find(({ plugin, phase }) => plugin === name && phase === 'Score')?.score;
      return [
        name,
        Object.fromEntries(Object.keys(nodes).map((node) => [node, (scoreOn(node) ?? Number.NaN) / weight])),
      ];
    }),
  );
  const found = preemption?.type === 'found' ? preemption.candidate : undefined;
  const all: Required<Expectation> = {
    gets: typeof one.gets === 'object' ? draws : decision.chosen,
    fits: table?.nodes.filter(({ feasible }) => feasible).map(({ node }) => node) ?? [],
    scores,
    reasons,
    preemption: rest
      .replace('no new claims to deallocate, preemption: ', '')
      .replace(`0/${size} nodes are available:`, '…'),
    message,
    evicts: found?.victims.map(({ pod }) => pod.metadata.name) ?? [],
    on: found?.nodeName ?? '',
  };
  return Object.fromEntries(Object.entries(all).filter(([name]) => name in one));
}

function inputOf(one: SchedulingCase): CycleInput {
  const cache = new SchedulerCache();
  for (const [name, node] of Object.entries(one.nodes ?? {})) cache.putNode(nodeOf(name, node ?? {}));
  for (const [i, placed] of (one.placed ?? []).entries()) cache.putPod(podOf(placed, `placed-${i}`), placed.on);
  for (const [i, waiting] of (one.nominated ?? []).entries())
    cache.nominate(podOf(waiting, `nominated-${i}`), waiting.on);
  const budgets = (one.budgets ?? []).map(
    ({ selector, allowed }, i): PodDisruptionBudget => ({
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata: {
        name: `budget-${i}`,
        namespace: 'default',
        uid: `budget-${i}`,
        resourceVersion: '1',
        creationTimestamp: '',
      },
      spec: { selector },
      status: { disruptionsAllowed: allowed, currentHealthy: 0, desiredHealthy: 0, expectedPods: 0 },
    }),
  );
  return {
    snapshot: cache.snapshot(),
    pod: cache.podInfo(podOf(one.pod ?? {}, 'new')),
    siblings: one.siblings,
    claims: undefined,
    startIndex: 0,
    nominatedNode: one.pod?.nominatedNode ?? '',
    namespaces: new Map(Object.entries(one.namespaces ?? {})),
    budgets,
    draw: 0,
  };
}

function nodeOf(name: string, { allocatable, labels, taints, cordoned, images = {} }: CaseNode): KubeNode {
  const amounts = texts({ cpu: 4, memory: '8Gi', pods: 110, ...allocatable });
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: {
      name,
      uid: name,
      resourceVersion: '1',
      creationTimestamp: '',
      labels: { 'kubernetes.io/hostname': name, ...labels },
    },
    spec: { ...(taints === undefined ? {} : { taints }), ...(cordoned === true ? { unschedulable: true } : {}) },
    status: {
      allocatable: amounts,
      capacity: amounts,
      images: Object.entries(images).map(([image, mebibytes]) => ({
        names: [image],
        sizeBytes: mebibytes * 1024 * 1024,
      })),
    },
  };
}

function podOf(one: CasePod, name: string): Pod {
  const { namespace = 'default', labels = {}, requests, priority = 0, started = 0, evicted = false, spec } = one;
  const resources = requests === undefined ? {} : { resources: { requests: texts(requests) } };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name: one.name ?? name,
      namespace,
      uid: name,
      resourceVersion: '1',
      creationTimestamp: '',
      labels,
      ...(evicted ? { deletionTimestamp: '2026-01-01T23:00:00Z' } : {}),
    },
    spec: { containers: [{ name: 'c', image: 'nginx', ...resources }], priority, ...spec },
    status: {
      startTime: `2026-01-01T${String(started).padStart(2, '0')}:00:00Z`,
      ...(evicted
        ? {
            conditions: [
              { type: 'DisruptionTarget', status: 'True', reason: 'PreemptionByScheduler', lastTransitionTime: '' },
            ],
          }
        : {}),
    },
  };
}

function texts(amounts: Amounts): Record<string, string> {
  return Object.fromEntries(Object.entries(amounts).map(([name, amount]) => [name, String(amount)]));
}
