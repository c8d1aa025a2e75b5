// Spreads related pods over nodes and zones. Constraints of the pod can be required; the default ones are only
// preferred.
// Models pkg/scheduler/framework/plugins/podtopologyspread.
import type { TopologySpreadConstraint } from '../../../api/core/pod/spec/pod-spec.ts';
import type { KubeNode } from '../../../api/core/node/types.ts';
import { mayRunOn, toleratesAny } from '../../../api/core/pod/placement.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { LabelSelector } from '../../../api/shared/selectors/label-selector.ts';
import { matchesSelector } from '../../../api/shared/selectors/selector.ts';
import {
  type ChangeDetail,
  type CycleInput,
  definePlugin,
  MAX_SCORE,
  type SchedulerPlugin,
  SKIP,
} from '../framework.ts';
import { domainOf, HOSTNAME, type NodeInfo, ZONE } from '../node-info.ts';
import { nodesOf } from '../snapshot.ts';
import { PlacedCounts } from '../placed-counts.ts';
import { createShapeMatcher, type ShapeMatcher } from './shape-matcher.ts';

const noCounts: ReadonlyMap<string, number> = new Map();
/** The score of a node that is not part of the comparison. */
const IGNORED = -1;

const skewed = { reasons: ["node(s) didn't match pod topology spread constraints"], resolvable: true };
const unlabelled = {
  reasons: ["node(s) didn't match pod topology spread constraints (missing required label)"],
  resolvable: false,
};

interface Constraint {
  readonly topologyKey: string;
  readonly maxSkew: number;
  readonly minDomains: number;
  readonly matcher: ShapeMatcher;
  readonly selfMatch: number;
  readonly source: TopologySpreadConstraint | undefined;
}

interface FilterState {
  readonly constraints: readonly Constraint[];
  /** The number of matching pods for each constraint, by value of the topology key. */
  readonly counts: readonly ReadonlyMap<string, number>[];
  readonly least: readonly number[];
}

interface ScoreState {
  readonly constraints: readonly Constraint[];
  readonly counts: readonly ReadonlyMap<string, number>[];
  readonly weights: readonly number[];
  /**
   * The matching pods of the only constraint over hosts, by node. Undefined if they are counted when each node is
   * scored.
   */
  readonly hosts: ReadonlyMap<string, number> | undefined;
  readonly needsAllKeys: boolean;
}

export interface PodTopologySpreadArgs {
  /** For pods without own constraints. The default is a preference to spread over hosts and zones. */
  readonly defaultConstraints?: readonly TopologySpreadConstraint[];
  readonly defaultingType?: 'System' | 'List';
}

export function createPodTopologySpread({
  defaultConstraints = [],
  defaultingType,
}: PodTopologySpreadArgs = {}): SchedulerPlugin {
  const listed = defaultingType === 'List' ? defaultConstraints : undefined;
  return definePlugin<FilterState, ScoreState>({
    name: 'PodTopologySpread',
    weight: 2,
    retriedAfter: ['node-added', 'node-changed', 'node-removed', 'pod-placed', 'pod-removed', 'pod-labels'],
    judgesTaints: true,
    mayHelp: maySpread,
    beforeFilter(input) {
      const constraints = constraintsFor(input, 'DoNotSchedule', listed);
      if (constraints.length === 0) return SKIP;
      const counts = constraints.map(() => new Map<string, number>());
      for (const node of nodesOf(input.snapshot)) {
        if (hasAllKeys(node, constraints)) countNode(input, constraints, node, counts);
      }
      return { state: { constraints, counts, least: leastOf(constraints, counts) } };
    },
    filter(state, node) {
      const violated = violatedConstraint(state, node);
      if (violated === undefined) return undefined;
      return domainOf(node, violated.topologyKey) === undefined ? unlabelled : skewed;
    },
    explain(state, node) {
      const violated = violatedConstraint(state, node);
      if (violated === undefined) return [];
      const { topologyKey, maxSkew } = violated;
      return [
        domainOf(node, topologyKey) === undefined
          ? { type: 'spread-label', topologyKey }
          : { type: 'skew', topologyKey, maxSkew },
      ];
    },
    withPod(state, node, pod, change) {
      const { constraints } = state;
      if (!hasAllKeys(node, constraints)) return state;
      const counts = constraints.map(({ topologyKey, matcher }, i) => {
        const domain = state.counts[i] as ReadonlyMap<string, number>;
        const value = domainOf(node, topologyKey) ?? '';
        return matcher.matches(pod.shape) && domain.has(value)
          ? new Map(domain).set(value, (domain.get(value) ?? 0) + change)
          : domain;
      });
      return { constraints, counts, least: leastOf(constraints, counts) };
    },
    beforeScore(input, feasible, placed) {
      const hasOwn = (input.pod.pod.spec.topologySpreadConstraints?.length ?? 0) > 0;
      const constraints =
        hasOwn || listed !== undefined ? constraintsFor(input, 'ScheduleAnyway', listed) : systemDefaults(input);
      if (constraints.length === 0) return SKIP;
      return { state: prepareScore(input, feasible, constraints, { own: hasOwn || listed !== undefined, placed }) };
    },
    score({ constraints, counts, weights, hosts, needsAllKeys }, node) {
      if (needsAllKeys && !hasAllKeys(node, constraints)) return IGNORED;
      let score = 0;
      for (let i = 0; i < constraints.length; i++) {
        const { topologyKey, maxSkew, matcher } = constraints[i] as Constraint;
        const value = domainOf(node, topologyKey);
        if (value === undefined) continue;
        const count =
          topologyKey === HOSTNAME
            ? hosts === undefined
              ? matcher.countOn(node)
              : (hosts.get(node.name) ?? 0)
            : (counts[i]?.get(value) ?? 0);
        score += count * (weights[i] as number) + (maxSkew - 1);
      }
      return Math.round(score);
    },
    normalize: invert,
  });
}

/** The first constraint whose label the node lacks, or whose skew one more pod on the node would exceed. */
function violatedConstraint({ constraints, counts, least }: FilterState, node: NodeInfo): Constraint | undefined {
  for (let i = 0; i < constraints.length; i++) {
    const constraint = constraints[i] as Constraint;
    const value = domainOf(node, constraint.topologyKey);
    if (value === undefined) return constraint;
    const skew = (counts[i]?.get(value) ?? 0) + constraint.selfMatch - (least[i] ?? 0);
    if (skew > constraint.maxSkew) return constraint;
  }
  return undefined;
}

/** Models isSchedulableAfterPodChange and isSchedulableAfterNodeChange. */
function maySpread(waiting: Pod, { node, pod }: ChangeDetail): boolean {
  const constraints = (waiting.spec.topologySpreadConstraints ?? []).filter(
    ({ whenUnsatisfiable }) => whenUnsatisfiable === 'DoNotSchedule',
  );
  // Without own constraints, those of the configuration rejected the pod. They are not known here.
  if (constraints.length === 0) return true;
  if (pod !== undefined) {
    if ((pod.after ?? pod.before)?.metadata.namespace !== waiting.metadata.namespace) return false;
    const matches = (each: Pod | undefined, selector: LabelSelector | undefined): boolean =>
      each !== undefined && matchesSelector(selector, each.metadata.labels);
    return constraints.some(
      ({ labelSelector }) => matches(pod.before, labelSelector) !== matches(pod.after, labelSelector),
    );
  }
  const valuesOf = (each: KubeNode | undefined): string | undefined => {
    const values = constraints.map(({ topologyKey }) => each?.metadata.labels?.[topologyKey]);
    return values.includes(undefined) ? undefined : values.join(' ');
  };
  const [before, after] = [valuesOf(node?.before), valuesOf(node?.after)];
  return before !== after || (after !== undefined && !deepEqual(node?.before?.spec.taints, node?.after?.spec.taints));
}

/** Inverts the scores, so that the node with the fewest pods gets 100. */
function invert(scores: number[]): void {
  let least = Number.MAX_SAFE_INTEGER;
  let most = 0;
  for (const score of scores) {
    if (score === IGNORED) continue;
    if (score < least) least = score;
    if (score > most) most = score;
  }
  for (let i = 0; i < scores.length; i++) {
    const score = scores[i] as number;
    if (score === IGNORED) scores[i] = 0;
    else scores[i] = most === 0 ? MAX_SCORE : Math.floor((MAX_SCORE * (most + least - score)) / most);
  }
}

function prepareScore(
  input: CycleInput,
  feasible: readonly NodeInfo[],
  constraints: readonly Constraint[],
  { own, placed }: { readonly own: boolean; readonly placed: PlacedCounts | undefined },
): ScoreState {
  const compared = own ? feasible.filter((node) => hasAllKeys(node, constraints)) : feasible;
  // For hosts, pods are counted when each node is scored.
  const counts = constraints.map((constraint) =>
    constraint.topologyKey === HOSTNAME
      ? noCounts
      : countForScore(input, compared, constraint, own ? constraints : placed),
  );
  const weights = constraints.map(({ topologyKey }, i) =>
    Math.log((topologyKey === HOSTNAME ? compared.length : (counts[i]?.size ?? 0)) + 2),
  );
  const overHosts = constraints.filter(({ topologyKey }) => topologyKey === HOSTNAME);
  const hosts = overHosts.length === 1 ? placed?.countNodes((overHosts[0] as Constraint).matcher) : undefined;
  return { constraints, counts, weights, hosts, needsAllKeys: own };
}

/** The matching pods on all nodes, in the domains of the feasible ones. This runs for each pod, so it must be fast. */
function countForScore(
  input: CycleInput,
  compared: readonly NodeInfo[],
  constraint: Constraint,
  rest: readonly Constraint[] | PlacedCounts | undefined,
): ReadonlyMap<string, number> {
  const { topologyKey, matcher } = constraint;
  const domain = new Map<string, number>();
  const most = topologyKey === ZONE && rest instanceof PlacedCounts ? rest.zoneCount : Infinity;
  for (let i = 0; i < compared.length && domain.size < most; i++) {
    const value = domainOf(compared[i] as NodeInfo, topologyKey);
    if (value !== undefined && !domain.has(value)) domain.set(value, 0);
  }
  if (domain.size === 0) return domain;
  const { nodeSelector, affinity } = input.pod.pod.spec;
  if (rest instanceof PlacedCounts) {
    if (topologyKey === ZONE && nodeSelector === undefined && affinity?.nodeAffinity === undefined) {
      rest.countZones(matcher, domain);
      return domain;
    }
  }
  const needed = rest === undefined || rest instanceof PlacedCounts ? [] : rest;
  for (const chunk of input.snapshot.chunks) {
    for (let i = 0; i < chunk.length; i++) {
      const node = chunk[i] as NodeInfo;
      const count = matcher.countOn(node);
      if (count === 0) continue;
      const value = domainOf(node, topologyKey);
      const known = value === undefined ? undefined : domain.get(value);
      if (value === undefined || known === undefined || !hasAllKeys(node, needed)) continue;
      if (isIncluded(input, constraint, node)) domain.set(value, known + count);
    }
  }
  return domain;
}

/** Adds a node's matching pods to its domains. */
function countNode(
  input: CycleInput,
  constraints: readonly Constraint[],
  node: NodeInfo,
  counts: readonly Map<string, number>[],
): void {
  for (const [i, constraint] of constraints.entries()) {
    const value = domainOf(node, constraint.topologyKey);
    const domain = counts[i] as Map<string, number>;
    if (value !== undefined && isIncluded(input, constraint, node))
      domain.set(value, (domain.get(value) ?? 0) + constraint.matcher.countOn(node));
  }
}

function isIncluded({ pod }: CycleInput, { source }: Constraint, node: NodeInfo): boolean {
  if (source?.nodeAffinityPolicy !== 'Ignore' && !mayRunOn(pod.pod.spec, node)) return false;
  if (source?.nodeTaintsPolicy !== 'Honor') return true;
  return node.taints.every(
    (taint) => taint.effect === 'PreferNoSchedule' || toleratesAny(pod.pod.spec.tolerations ?? [], taint),
  );
}

/** For each constraint, the number of pods in the emptiest domain. 0 if there are fewer domains than required. */
function leastOf(
  constraints: readonly Constraint[],
  counts: readonly ReadonlyMap<string, number>[],
): readonly number[] {
  return constraints.map(({ minDomains }, i) => {
    const domain = counts[i] as ReadonlyMap<string, number>;
    if (domain.size === 0 || domain.size < minDomains) return 0;
    let least = Number.MAX_SAFE_INTEGER;
    for (const count of domain.values()) least = Math.min(least, count);
    return least;
  });
}

function hasAllKeys(node: NodeInfo, constraints: readonly Constraint[]): boolean {
  return constraints.every(({ topologyKey }) => domainOf(node, topologyKey) !== undefined);
}

/**
 * The pod's own constraints. If it has none, those of the configuration, which apply to the pods of the same Services
 * and owner.
 */
function constraintsFor(
  input: CycleInput,
  when: TopologySpreadConstraint['whenUnsatisfiable'],
  listed: readonly TopologySpreadConstraint[] = [],
): readonly Constraint[] {
  const { pod } = input.pod;
  const own = pod.spec.topologySpreadConstraints ?? [];
  const { siblings } = input;
  const constraints =
    own.length > 0 ? own : siblings === undefined ? [] : listed.map((each) => ({ ...each, labelSelector: siblings }));
  return constraints
    .filter((constraint) => constraint.whenUnsatisfiable === when)
    .map((source) => {
      const selector = withLabelKeys(source, pod.metadata.labels ?? {});
      return constraintOf(input, source.topologyKey, source.maxSkew, selector, source);
    });
}

/** A pod without its own constraints is spread from related pods, over zones and hosts. */
function systemDefaults(input: CycleInput): readonly Constraint[] {
  const { siblings } = input;
  if (siblings === undefined) return [];
  const overHosts = constraintOf(input, HOSTNAME, 3, siblings);
  return [overHosts, { ...overHosts, topologyKey: ZONE, maxSkew: 5 }];
}

function constraintOf(
  { pod }: CycleInput,
  topologyKey: string,
  maxSkew: number,
  selector: LabelSelector | undefined,
  source?: TopologySpreadConstraint,
): Constraint {
  const matcher = createShapeMatcher({ selector, namespaces: new Set([pod.shape.namespace]) }, 'ignored');
  const selfMatch = matchesSelector(selector, pod.shape.labels) ? 1 : 0;
  return { topologyKey, maxSkew, minDomains: source?.minDomains ?? 1, matcher, selfMatch, source };
}

function withLabelKeys(
  { labelSelector, matchLabelKeys = [] }: TopologySpreadConstraint,
  labels: Readonly<Record<string, string>>,
) {
  if (labelSelector === undefined || matchLabelKeys.length === 0) return labelSelector;
  const added = matchLabelKeys.flatMap((key) =>
    labels[key] === undefined ? [] : [{ key, operator: 'In' as const, values: [labels[key]] }],
  );
  return { ...labelSelector, matchExpressions: [...(labelSelector.matchExpressions ?? []), ...added] };
}
