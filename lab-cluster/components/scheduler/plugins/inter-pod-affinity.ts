// Places pods near other pods or away from them, within a topology like a host or a zone. The wishes of pods that
// already have a node count too. Models pkg/scheduler/framework/plugins/interpodaffinity.
import type { PodAffinityTerm } from '../../../api/core/pod/spec/affinity.ts';
import { groupOfTerm } from '../../../api/core/pod/placement.ts';
import type { Labels } from '../../../api/shared/selectors/selector.ts';
import { type CycleInput, definePlugin, MAX_SCORE, type Refusal, type SchedulerPlugin, SKIP } from '../framework.ts';
import { type NodeInfo, podsOf } from '../node-info.ts';
import type { PodInfo, PodShape } from '../pod-info.ts';
import type { RejectionFact } from '../rejection-types.ts';
import { nodeNamed, nodesOf, type Snapshot } from '../snapshot.ts';
import { mayHelpAffinity } from './inter-pod-affinity-hint.ts';
import { createShapeMatcher, type ShapeMatcher } from './shape-matcher.ts';

const notNear: Refusal = { reasons: ["node(s) didn't match pod affinity rules"], resolvable: false };
const tooNear: Refusal = {
  reasons: ["node(s) didn't match pod anti-affinity rules"],
  cause: { name: 'own-anti-affinity' },
  resolvable: true,
};
const rejectedByPods: Refusal = {
  reasons: ["node(s) didn't satisfy existing pods anti-affinity rules"],
  cause: { name: 'other-anti-affinity' },
  resolvable: true,
};

export interface InterPodAffinityArgs {
  /** How much the required affinity of a placed pod counts when it matches the new pod. The default is 1. */
  readonly hardPodAffinityWeight?: number;
  /** Whether preferences of placed pods are ignored for pods that have none. */
  readonly ignorePreferredTermsOfExistingPods?: boolean;
}

interface Term {
  readonly topologyKey: string;
  readonly matcher: ShapeMatcher;
}

/** The number of pods, or a sum of weights, by value of a topology key. */
type Domains = ReadonlyMap<string, number>;

interface FilterState {
  readonly near: readonly Term[];
  readonly far: readonly Term[];
  /** For each term, the pods that match all terms of the affinity. */
  readonly nearCounts: readonly Domains[];
  /** For each term, the pods that match it. */
  readonly farCounts: readonly Domains[];
  /** How many pods have an anti-affinity to this pod in each domain `key=value`. */
  readonly forbidden: Domains;
  readonly matchesItself: boolean;
  readonly input: CycleInput;
}

/** The sum of weights for each topology key and value. */
type ScoreState = ReadonlyMap<string, Domains>;

export function createInterPodAffinity(args: InterPodAffinityArgs = {}): SchedulerPlugin {
  return definePlugin<FilterState, ScoreState>({
    name: 'InterPodAffinity',
    weight: 2,
    retriedAfter: ['node-added', 'node-changed', 'pod-placed', 'pod-removed', 'pod-labels'],
    mayHelp: mayHelpAffinity,
    beforeFilter(input) {
      const { snapshot, pod, namespaces } = input;
      const near = termsOf(
        pod,
        pod.pod.spec.affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution,
        namespaces,
      );
      const far = termsOf(pod, pod.requiredAntiAffinity, namespaces);
      if (near.length === 0 && far.length === 0 && snapshot.antiAffineCount === 0) return SKIP;
      const matchesAll = (shape: PodShape): boolean => near.every(({ matcher }) => matcher.matches(shape));
      return {
        state: {
          near,
          far,
          nearCounts: near.map(({ topologyKey }) =>
            countDomains(snapshot, topologyKey, (node) => countAll(node, matchesAll)),
          ),
          farCounts: far.map(({ topologyKey, matcher }) => countDomains(snapshot, topologyKey, matcher.countOn)),
          forbidden: forbiddenDomains(input),
          matchesItself: matchesAll(pod.shape),
          input,
        },
      };
    },
    filter(state, node) {
      if (!isNear(state, node)) return notNear;
      if (state.far.some(({ topologyKey }, i) => domainCount(node, topologyKey, state.farCounts[i]) > 0))
        return tooNear;
      return state.forbidden.size > 0 && isForbidden(state.forbidden, node) ? rejectedByPods : undefined;
    },
    explain(state, node, input) {
      const terms = input.pod.pod.spec.affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
      if (!isNear(state, node)) return [{ type: 'pod-affinity', terms }];
      const conflict = ownConflict(input, node) ?? otherConflict(input, node);
      return conflict === undefined ? [] : [conflict];
    },
    withPod(state, node, placed, change) {
      const { near, far, nearCounts, farCounts, forbidden } = state;
      const isWanted = near.every(({ matcher }) => matcher.matches(placed.shape));
      return {
        ...state,
        nearCounts: isWanted
          ? near.map(({ topologyKey }, i) => changed(nearCounts[i], node, topologyKey, change))
          : nearCounts,
        farCounts: far.map(({ topologyKey, matcher }, i) => {
          const counts = farCounts[i] as Domains;
          return matcher.matches(placed.shape) ? changed(counts, node, topologyKey, change) : counts;
        }),
        forbidden:
          placed.requiredAntiAffinity.length === 0
            ? forbidden
            : addForbidden(new Map(forbidden), state.input, placed, node, change),
      };
    },
    beforeScore: (input) => {
      const sums = sumWeights(input, args);
      return sums.size === 0 ? SKIP : { state: sums };
    },
    score(sums, node) {
      let score = 0;
      for (const [key, domains] of sums) score += domains.get(node.labels[key] ?? '') ?? 0;
      return score;
    },
    normalize(scores) {
      const least = Math.min(...scores);
      const most = Math.max(...scores);
      for (let i = 0; i < scores.length; i++) {
        scores[i] = most === least ? 0 : Math.floor((MAX_SCORE * ((scores[i] as number) - least)) / (most - least));
      }
    },
  });
}

/** If no pod matches the affinity except this pod itself, it can be the first one. */
function isNear({ near, nearCounts, matchesItself }: FilterState, node: NodeInfo): boolean {
  if (near.length === 0) return true;
  if (near.some(({ topologyKey }) => node.labels[topologyKey] === undefined)) return false;
  if (near.every(({ topologyKey }, i) => domainCount(node, topologyKey, nearCounts[i]) > 0)) return true;
  return matchesItself && nearCounts.every(({ size }) => size === 0);
}

/** A term of the pod's anti-affinity, and a pod that it selects in the node's domain. */
function ownConflict({ pod, snapshot, namespaces }: CycleInput, node: NodeInfo): RejectionFact | undefined {
  for (const term of pod.requiredAntiAffinity) {
    const { matcher } = termOf(pod, term, namespaces);
    for (const neighbour of domainAround(node, term.topologyKey, snapshot))
      for (const placed of podsOf(neighbour))
        if (matcher.matches(placed.shape)) return { type: 'own-anti-affinity', term, blocker: placed.pod };
  }
  return undefined;
}

/** A placed pod whose anti-affinity selects the new pod in the node's domain. */
function otherConflict({ pod, snapshot, namespaces }: CycleInput, node: NodeInfo): RejectionFact | undefined {
  for (const other of nodesOf(snapshot)) {
    for (const placed of (other.name === node.name ? node : other).antiAffine) {
      const term = placed.requiredAntiAffinity.find(
        (each) =>
          isSameDomain(node, other, each.topologyKey) && termOf(placed, each, namespaces).matcher.matches(pod.shape),
      );
      if (term !== undefined) return { type: 'other-anti-affinity', term, blocker: placed.pod };
    }
  }
  return undefined;
}

/** The nodes that share a domain with `node`, which comes first. */
function* domainAround(node: NodeInfo, topologyKey: string, snapshot: Snapshot): Iterable<NodeInfo> {
  if (node.labels[topologyKey] !== undefined) yield node;
  for (const other of nodesOf(snapshot))
    if (other.name !== node.name && isSameDomain(node, other, topologyKey)) yield other;
}

function isSameDomain(one: NodeInfo, other: NodeInfo, topologyKey: string): boolean {
  return one.labels[topologyKey] !== undefined && one.labels[topologyKey] === other.labels[topologyKey];
}

function isForbidden(forbidden: Domains, node: NodeInfo): boolean {
  for (const key in node.labels) if (forbidden.has(`${key}=${node.labels[key] ?? ''}`)) return true;
  return false;
}

/** The domains of pods whose anti-affinity matches the new pod. */
function forbiddenDomains(input: CycleInput): Domains {
  const forbidden = new Map<string, number>();
  if (input.snapshot.antiAffineCount === 0) return forbidden;
  for (const node of nodesOf(input.snapshot))
    for (const placed of node.antiAffine) addForbidden(forbidden, input, placed, node, 1);
  return forbidden;
}

function addForbidden(
  forbidden: Map<string, number>,
  { pod, namespaces }: CycleInput,
  placed: PodInfo,
  node: NodeInfo,
  change: 1 | -1,
): Domains {
  for (const term of placed.requiredAntiAffinity) {
    const value = node.labels[term.topologyKey];
    if (value !== undefined && termOf(placed, term, namespaces).matcher.matches(pod.shape))
      add(forbidden, `${term.topologyKey}=${value}`, change);
  }
  return forbidden;
}

/** Adds the weights of this pod's preferences, and of the placed pods' preferences and affinities for this pod. */
function sumWeights(
  input: CycleInput,
  { hardPodAffinityWeight = 1, ignorePreferredTermsOfExistingPods }: InterPodAffinityArgs,
): ScoreState {
  const { pod, snapshot, namespaces } = input;
  const sums = new Map<string, Map<string, number>>();
  const addWeight = (node: NodeInfo, topologyKey: string, weight: number): void => {
    const value = node.labels[topologyKey];
    if (value === undefined || weight === 0) return;
    const domains = sums.get(topologyKey) ?? new Map<string, number>();
    sums.set(topologyKey, domains);
    domains.set(value, (domains.get(value) ?? 0) + weight);
  };
  const own = preferencesOf(pod, namespaces, 0);
  if (own.length > 0) {
    for (const node of nodesOf(snapshot))
      for (const { topologyKey, matcher, weight } of own) addWeight(node, topologyKey, weight * matcher.countOn(node));
  }
  if (own.length === 0 && ignorePreferredTermsOfExistingPods === true) return sums;
  const { preferringNodes: names } = snapshot;
  for (const node of names === 'many' ? nodesOf(snapshot) : names.flatMap((name) => nodeNamed(snapshot, name) ?? [])) {
    for (const placed of node.preferring) {
      for (const { topologyKey, matcher, weight } of preferencesOf(placed, namespaces, hardPodAffinityWeight))
        if (matcher.matches(pod.shape)) addWeight(node, topologyKey, weight);
    }
  }
  return sums;
}

/** Preferred terms with their weights, negative for anti-affinity. Required affinity counts with `requiredWeight`. */
function preferencesOf(
  pod: PodInfo,
  namespaces: CycleInput['namespaces'],
  requiredWeight: number,
): readonly (Term & { readonly weight: number })[] {
  if (!pod.hasPreferences) return [];
  const { podAffinity, podAntiAffinity } = pod.pod.spec.affinity ?? {};
  const weighted = (
    terms: readonly { readonly weight: number; readonly podAffinityTerm: PodAffinityTerm }[] | undefined,
    sign: 1 | -1,
  ) =>
    (terms ?? []).map(({ weight, podAffinityTerm }) => ({
      ...termOf(pod, podAffinityTerm, namespaces),
      weight: sign * weight,
    }));
  const required = requiredWeight === 0 ? [] : (podAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []);
  return [
    ...required.map((term) => ({ ...termOf(pod, term, namespaces), weight: requiredWeight })),
    ...weighted(podAffinity?.preferredDuringSchedulingIgnoredDuringExecution, 1),
    ...weighted(podAntiAffinity?.preferredDuringSchedulingIgnoredDuringExecution, -1),
  ];
}

function termsOf(
  pod: PodInfo,
  terms: readonly PodAffinityTerm[] | undefined,
  namespaces: ReadonlyMap<string, Labels>,
): readonly Term[] {
  return terms?.map((term) => termOf(pod, term, namespaces)) ?? [];
}

function termOf(pod: PodInfo, term: PodAffinityTerm, namespaces: ReadonlyMap<string, Labels>): Term {
  return {
    topologyKey: term.topologyKey,
    matcher: createShapeMatcher(groupOfTerm(term, pod.shape.namespace, namespaces), 'counted'),
  };
}

function countAll({ shapes }: NodeInfo, matches: (shape: PodShape) => boolean): number {
  let count = 0;
  for (const each of shapes) if (matches(each.shape)) count += each.count;
  return count;
}

function countDomains(snapshot: Snapshot, topologyKey: string, countOn: (node: NodeInfo) => number): Domains {
  const counts = new Map<string, number>();
  for (const node of nodesOf(snapshot)) {
    const value = node.labels[topologyKey];
    if (value !== undefined) add(counts, value, countOn(node));
  }
  return counts;
}

/** Domains without pods have no entry. */
function add(counts: Map<string, number>, key: string, more: number): void {
  const count = (counts.get(key) ?? 0) + more;
  if (count === 0) counts.delete(key);
  else counts.set(key, count);
}

function changed(counts: Domains | undefined, node: NodeInfo, topologyKey: string, change: 1 | -1): Domains {
  const next = new Map(counts);
  const value = node.labels[topologyKey];
  if (value !== undefined) add(next, value, change);
  return next;
}

function domainCount(node: NodeInfo, topologyKey: string, counts: Domains | undefined): number {
  return counts?.get(node.labels[topologyKey] ?? '') ?? 0;
}
