// Decides which pods of lower priority must leave a node, so that a pod that fits nowhere gets a place. It is pure:
// evict.ts deletes the victims. Models pkg/scheduler/framework/preemption and plugins/defaultpreemption.
import type { PodDisruptionBudget } from '../../api/policy/pod-disruption-budget/kind.ts';
import { isEmptySelector, matchesSelector } from '../../api/shared/selectors/selector.ts';
import { parseDateMs } from '../../base/sim/parse-date.ts';
import type { Decision } from './cycle.ts';
import { checkWithNominated, type Trial, withChange } from './filters.ts';
import type { CycleInput } from './framework.ts';
import { type NodeInfo, podsOf } from './node-info.ts';
import type { PodInfo } from './pod-info.ts';
import type { Profile } from './profile.ts';
import { nodeNamed } from './snapshot.ts';

/** A node where the pod fits after the eviction of the victims. */
export interface Candidate {
  readonly nodeName: string;
  /** The most important pod is first. */
  readonly victims: readonly PodInfo[];
  /** How many of them a PodDisruptionBudget protects. */
  readonly violations: number;
}

/** `reasons` has the number of nodes for each reason why no victims can be found. */
export type Preemption =
  | { readonly type: 'found'; readonly candidate: Candidate }
  /** The profile has no preemption. */
  | { readonly type: 'off' }
  | { readonly type: 'ineligible'; readonly why: string }
  | { readonly type: 'hopeless'; readonly reasons: ReadonlyMap<string, number> };

const UNHELPFUL = 'Preemption is not helpful for scheduling';
const NO_VICTIMS = 'No preemption victims found for incoming pod';
/** So many candidates end the search, or a tenth of the nodes if that is more. */
const MIN_CANDIDATES = 100;
/** Makes all priorities positive, so that few pods with a negative priority count less than many. */
const PRIORITY_OFFSET = 2 ** 31;

/** Gets each node that was tried, and why evictions there would not help. */
export type PreemptionWatcher = (nodeName: string, why: string | undefined) => void;

/** Undefined if the pod was rejected before any node was checked, or if there is no node. */
export function findVictims(
  input: CycleInput,
  decision: Decision,
  { preempts = true }: Pick<Profile, 'preempts'> = {},
  watch?: PreemptionWatcher,
): Preemption | undefined {
  if (!preempts) return { type: 'off' };
  if (decision.epilogue !== undefined || input.snapshot.size === 0) return undefined;
  const why = ineligibility(input, decision);
  if (why !== undefined) return { type: 'ineligible', why };
  const { resolvable } = decision;
  const reasons = new Map<string, number>();
  const candidates: Candidate[] = [];
  const enough = Math.max(MIN_CANDIDATES, Math.floor(resolvable.length / 10));
  const offset = Math.floor(input.draw * resolvable.length);
  for (let i = 0; i < resolvable.length && !isEnough(candidates, enough); i++) {
    const node = resolvable[(offset + i) % resolvable.length] as NodeInfo;
    const found = selectVictims(input, { node, filters: decision.filters });
    watch?.(node.name, 'victims' in found ? undefined : found.why.join(', '));
    if ('victims' in found) candidates.push(found);
    else for (const reason of found.why) reasons.set(reason, (reasons.get(reason) ?? 0) + 1);
  }
  const candidate = bestOf(candidates);
  if (candidate !== undefined) return { type: 'found', candidate };
  const unhelpful = input.snapshot.size - resolvable.length;
  if (unhelpful > 0) reasons.set(UNHELPFUL, unhelpful);
  return { type: 'hopeless', reasons };
}

function isEnough(candidates: readonly Candidate[], enough: number): boolean {
  return candidates.length >= enough && candidates.some(({ violations }) => violations === 0);
}

/** Models PodEligibleToPreemptOthers. */
function ineligibility({ snapshot, pod, nominatedNode }: CycleInput, { resolvable }: Decision): string | undefined {
  if (pod.pod.spec.preemptionPolicy === 'Never') return 'not eligible due to preemptionPolicy=Never.';
  const node = nominatedNode === '' ? undefined : nodeNamed(snapshot, nominatedNode);
  // If evictions on the nominated node no longer help, the pod may look for other victims.
  if (node === undefined || !resolvable.includes(node)) return undefined;
  for (const victim of podsOf(node)) {
    if (victim.priority < pod.priority && isLeaving(victim))
      return 'not eligible due to a terminating pod on the nominated node.';
  }
  return undefined;
}

function isLeaving({ pod: { metadata, status } }: PodInfo): boolean {
  if (metadata.deletionTimestamp === undefined) return false;
  const target = status.conditions?.find(({ type }) => type === 'DisruptionTarget');
  return target?.status === 'True' && target.reason === 'PreemptionByScheduler';
}

/**
 * The smallest set of pods that must leave, or the reasons why the pod would not fit even without them. Models
 * SelectVictimsOnNode.
 */
function selectVictims(input: CycleInput, full: Trial): Candidate | { readonly why: readonly string[] } {
  const { node } = full;
  const possible = [...podsOf(node)].filter(({ priority }) => priority < input.pod.priority);
  if (possible.length === 0) return { why: [NO_VICTIMS] };
  let trial = full;
  for (const pod of possible) trial = withChange(trial, pod, -1);
  const rejection = checkWithNominated(trial.filters, input, trial.node);
  if (rejection !== undefined) return { why: rejection.refusal.reasons };
  // Brings back as many pods as possible: first those with a budget, and the more important ones before the others.
  possible.sort(byImportance);
  const { protectedPods, others } = splitByBudget(possible, input.budgets);
  const victims: PodInfo[] = [];
  for (const pod of [...protectedPods, ...others]) {
    const fuller = withChange(trial, pod, 1);
    if (checkWithNominated(fuller.filters, input, fuller.node) === undefined) trial = fuller;
    else victims.push(pod);
  }
  const violations = victims.filter((victim) => protectedPods.includes(victim)).length;
  return { nodeName: node.name, victims: victims.sort(byImportance), violations };
}

/** Higher priorities first, then pods that started earlier. */
function byImportance(one: PodInfo, other: PodInfo): number {
  if (one.priority !== other.priority) return other.priority - one.priority;
  const [start, otherStart] = [startOf(one), startOf(other)];
  return start < otherStart ? -1 : start > otherStart ? 1 : 0;
}

/** A pod that has not started sorts behind all others. */
function startOf({ pod }: PodInfo): string {
  return pod.status.startTime ?? '~';
}

/** Separates the pods whose eviction would violate a PodDisruptionBudget. Models filterPodsWithPDBViolation. */
function splitByBudget(
  pods: readonly PodInfo[],
  budgets: readonly PodDisruptionBudget[],
): { readonly protectedPods: readonly PodInfo[]; readonly others: readonly PodInfo[] } {
  if (budgets.length === 0) return { protectedPods: [], others: pods };
  const allowed = budgets.map(({ status }) => status.disruptionsAllowed);
  const protectedPods: PodInfo[] = [];
  const others: PodInfo[] = [];
  for (const pod of pods) {
    let violates = false;
    for (const [i, budget] of budgets.entries()) {
      if (!covers(budget, pod)) continue;
      const left = (allowed[i] ?? 0) - 1;
      allowed[i] = left;
      if (left < 0) violates = true;
    }
    (violates ? protectedPods : others).push(pod);
  }
  return { protectedPods, others };
}

function covers({ metadata, spec, status }: PodDisruptionBudget, { pod, shape }: PodInfo): boolean {
  if (metadata.namespace !== shape.namespace || Object.keys(shape.labels).length === 0) return false;
  if (spec.selector === undefined || isEmptySelector(spec.selector) || !matchesSelector(spec.selector, shape.labels))
    return false;
  // The API server has already accepted the eviction of this pod, so it costs nothing.
  return status.disruptedPods?.[pod.metadata.name] === undefined;
}

/**
 * Lower is better. Each rule decides only between nodes that are equal for all rules before. Models
 * pickOneNodeForPreemption.
 */
const rules: readonly ((candidate: Candidate) => number)[] = [
  ({ violations }) => violations,
  ({ victims }) => victims[0]?.priority ?? 0,
  ({ victims }) => victims.reduce((sum, { priority }) => sum + priority + PRIORITY_OFFSET, 0),
  ({ victims }) => victims.length,
  ({ victims }) => -latestStart(victims),
];

function bestOf(candidates: readonly Candidate[]): Candidate | undefined {
  let left = candidates;
  for (const rule of rules) {
    if (left.length <= 1) break;
    const costs = left.map(rule);
    const least = Math.min(...costs);
    left = left.filter((_, i) => costs[i] === least);
  }
  return left[0];
}

/** When the oldest of the most important victims started. */
function latestStart(victims: readonly PodInfo[]): number {
  const most = victims[0]?.priority;
  const starts = victims
    .filter(({ priority }) => priority === most)
    .map(({ pod }) => parseDateMs(pod.status.startTime ?? ''));
  return Math.min(...starts.map((start) => (Number.isNaN(start) ? Number.MAX_SAFE_INTEGER : start)));
}
