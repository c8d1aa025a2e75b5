// Makes one scheduling decision: filters the nodes, scores the remaining ones, and takes the best. It is pure and
// reports each verdict to `watch`, so that the same function makes and explains a decision.
// Models pkg/scheduler/schedule_one.go.
import {
  type ActiveFilter,
  checkNode,
  checkWithNominated,
  type PreparedFilters,
  prepareFilters,
  type Rejection,
} from './filters.ts';
import type { CycleInput, Prepared, Refusal, SchedulerPlugin } from './framework.ts';
import type { NodeInfo } from './node-info.ts';
import type { Profile } from './profile.ts';
import { nodeAt, nodeNamed, nodesNamed, nodesOf } from './snapshot.ts';
import type { FeasibleNodes, TemplateMemo, TemplateMemos } from './template-memo.ts';
import type { PlacedCounts } from './placed-counts.ts';

export interface Decision {
  /** The chosen node. Empty if no node fits. */
  readonly chosen: string;
  readonly feasible: number;
  /** The number of checked nodes. */
  readonly evaluated: number;
  /** The highest total score, and the number of nodes that have it. */
  readonly best: number;
  readonly ties: number;
  /** The number of nodes for each reason. 0 if a plugin rejected the pod before any node was checked. */
  readonly reasons: ReadonlyMap<string, number>;
  /** The rejected nodes on which the eviction of pods could help. */
  readonly resolvable: readonly NodeInfo[];
  /** The end of the message, if a plugin prevents preemption. */
  readonly epilogue: string | undefined;
  /** The message of a filter that has failed. */
  readonly error: string | undefined;
  /** The plugins that rejected nodes. */
  readonly rejectedBy: ReadonlySet<SchedulerPlugin>;
  readonly filters: readonly ActiveFilter[];
}

export interface CycleWatcher {
  filtered(node: NodeInfo, plugin: SchedulerPlugin, refusal: Refusal | undefined): void;
  scored(node: NodeInfo, plugin: SchedulerPlugin, weighted: number): void;
}

const MIN_FEASIBLE = 100;
const MIN_PERCENT = 5;
const noNodes: readonly NodeInfo[] = [];
const noState: Prepared<unknown> = { state: undefined };

/** `memos` makes decisions about many nodes faster. With `watch`, every plugin judges every node. */
export function decide(profile: Profile, input: CycleInput, watch?: CycleWatcher, memos?: TemplateMemos): Decision {
  const { plugins, percentageOfNodesToScore } = profile;
  const prepared = prepareFilters(plugins, input);
  const outcome = new Outcome(prepared.filters);
  if (prepared.rejection !== undefined) {
    rejectForAllNodes(input, prepared.rejection, outcome, watch);
    return outcome.decision('', noNodes, 0, 0);
  }
  const memo = watch === undefined && prepared.only === undefined ? memos?.memoFor(profile, input) : undefined;
  const found =
    nominatedNode(prepared, input, outcome, watch) ??
    (prepared.only === undefined
      ? filterNodes(prepared, input, outcome, { watch, memo, percentageOfNodesToScore })
      : filterNamedNodes(prepared.only, prepared.filters, input, outcome, watch));
  const feasible = found.nodes;
  const [only] = feasible;
  if (only === undefined || outcome.error !== undefined) return outcome.decision('', noNodes, 0, 0);
  if (feasible.length === 1) return outcome.decision(only.name, feasible, 0, 1);
  const totals = scoreNodes(plugins, input, found, {
    watch,
    memo,
    placed: watch === undefined ? memos?.placed : undefined,
  });
  let best = totals[0] as number;
  let ties = 1;
  for (let i = 1; i < totals.length; i++) {
    const total = totals[i] as number;
    if (total > best) {
      best = total;
      ties = 1;
    } else if (total === best) ties += 1;
  }
  let left = Math.floor(input.draw * ties);
  for (let i = 0; i < totals.length; i++) {
    if (totals[i] === best && left-- === 0)
      return outcome.decision((feasible[i] as NodeInfo).name, feasible, best, ties);
  }
  throw new Error('bug in the lab: no node has the highest score');
}

/**
 * How many feasible nodes end the search: all of up to 100, and a falling share of more. Models numFeasibleNodesToFind.
 */
function enoughNodes(size: number, percentToScore = Math.max(MIN_PERCENT, 50 - Math.floor(size / 125))): number {
  if (size < MIN_FEASIBLE || percentToScore >= 100) return size;
  return Math.max(MIN_FEASIBLE, Math.floor((size * percentToScore) / 100));
}

class Outcome {
  readonly reasons = new Map<string, number>();
  readonly rejectedBy = new Set<SchedulerPlugin>();
  readonly resolvable: NodeInfo[] = [];
  readonly #filters: readonly ActiveFilter[];
  evaluated = 0;
  epilogue: string | undefined;
  error: string | undefined;

  constructor(filters: readonly ActiveFilter[]) {
    this.#filters = filters;
  }

  refuse(node: NodeInfo, { plugin, refusal }: Rejection): void {
    for (const reason of refusal.reasons) this.count(reason, 1);
    if (refusal.isError === true) this.error ??= `running "${plugin.name}" filter plugin: ${refusal.reasons.join()}`;
    if (refusal.resolvable) this.resolvable.push(node);
    this.rejectedBy.add(plugin);
  }

  count(reason: string, nodes: number): void {
    this.reasons.set(reason, (this.reasons.get(reason) ?? 0) + nodes);
  }

  decision(chosen: string, feasible: readonly NodeInfo[], best: number, ties: number): Decision {
    const { reasons, resolvable, epilogue, error, evaluated, rejectedBy } = this;
    return {
      chosen,
      feasible: feasible.length,
      evaluated,
      best,
      ties,
      reasons,
      resolvable,
      epilogue,
      error,
      rejectedBy,
      filters: this.#filters,
    };
  }
}

interface Options {
  readonly watch: CycleWatcher | undefined;
  readonly memo: TemplateMemo | undefined;
  readonly placed?: PlacedCounts | undefined;
}

/**
 * The node that the pod is nominated for, if it fits now. Then no other node is checked. Models evaluateNominatedNode.
 */
function nominatedNode(
  { filters }: PreparedFilters,
  input: CycleInput,
  outcome: Outcome,
  watch: CycleWatcher | undefined,
): FeasibleNodes | undefined {
  if (input.nominatedNode === '') return undefined;
  const node = nodeNamed(input.snapshot, input.nominatedNode);
  if (node === undefined || checkWithNominated(filters, input, node) !== undefined) return undefined;
  checkWithNominated(filters, input, node, watch?.filtered);
  outcome.evaluated = 1;
  return { nodes: [node], indexes: [] };
}

function filterNodes(
  { filters }: PreparedFilters,
  input: CycleInput,
  outcome: Outcome,
  { watch, memo, percentageOfNodesToScore }: Options & { readonly percentageOfNodesToScore: number | undefined },
): FeasibleNodes {
  const { snapshot, startIndex } = input;
  const { size } = snapshot;
  const enough = enoughNodes(size, percentageOfNodesToScore);
  // Local filters come first in every profile.
  const local = filters.filter(({ plugin }) => plugin.isLocal === true);
  const others = filters.filter(({ plugin }) => plugin.isLocal !== true);
  const nodes: NodeInfo[] = [];
  const indexes: number[] = [];
  let index = size === 0 ? 0 : startIndex % size;
  for (let looked = 0; looked < size && nodes.length < enough && outcome.error === undefined; looked++) {
    const node = nodeAt(snapshot, index);
    outcome.evaluated += 1;
    const rejection =
      memo === undefined
        ? checkWithNominated(filters, input, node, watch?.filtered)
        : (memo.check(local, node, index) ?? checkNode(others, node));
    if (rejection === undefined) {
      nodes.push(node);
      indexes.push(index);
    } else outcome.refuse(node, rejection);
    index = index + 1 === size ? 0 : index + 1;
  }
  return { nodes, indexes };
}

/** For pods that can only run on nodes with certain names, like those of a DaemonSet. */
function filterNamedNodes(
  { names, plugins }: NonNullable<PreparedFilters['only']>,
  filters: readonly ActiveFilter[],
  input: CycleInput,
  outcome: Outcome,
  watch: CycleWatcher | undefined,
): FeasibleNodes {
  const nodes: NodeInfo[] = [];
  for (const node of nodesNamed(input.snapshot, names)) {
    outcome.evaluated += 1;
    const rejection = checkWithNominated(filters, input, node, watch?.filtered);
    if (rejection === undefined) nodes.push(node);
    else outcome.refuse(node, rejection);
  }
  const excluded = input.snapshot.size - outcome.evaluated;
  const by = plugins.map(({ name }) => name).sort();
  if (excluded > 0) outcome.count(`node(s) didn't satisfy plugin(s) [${by.join(' ')}]`, excluded);
  for (const plugin of plugins) outcome.rejectedBy.add(plugin);
  return { nodes, indexes: [] };
}

function scoreNodes(
  plugins: readonly SchedulerPlugin[],
  input: CycleInput,
  found: FeasibleNodes,
  { watch, memo, placed }: Options,
): number[] {
  const feasible = found.nodes;
  const totals: number[] = new Array(feasible.length).fill(0);
  const scores: number[] = new Array(feasible.length).fill(0);
  for (let slot = 0; slot < plugins.length; slot++) {
    const plugin = plugins[slot] as SchedulerPlugin;
    const { score, normalize, weight = 1 } = plugin;
    if (score === undefined) continue;
    const prepared = plugin.beforeScore?.(input, feasible, placed) ?? noState;
    if (!('state' in prepared)) continue;
    const { state } = prepared;
    if (memo !== undefined && plugin.isLocal === true) memo.score(score, state, slot, found, input, scores);
    else for (let i = 0; i < feasible.length; i++) scores[i] = score(state, feasible[i] as NodeInfo, input);
    normalize?.(scores, state);
    for (let i = 0; i < feasible.length; i++) totals[i] = (totals[i] as number) + (scores[i] as number) * weight;
    if (watch !== undefined)
      for (const [i, node] of feasible.entries()) watch.scored(node, plugin, (scores[i] as number) * weight);
  }
  return totals;
}

/** If a plugin rejects the pod before any node is checked, its reason applies to all nodes. */
function rejectForAllNodes(
  { snapshot }: CycleInput,
  rejection: Rejection,
  outcome: Outcome,
  watch: CycleWatcher | undefined,
): void {
  const { plugin, refusal } = rejection;
  outcome.epilogue = refusal.epilogue;
  outcome.evaluated = snapshot.size;
  outcome.rejectedBy.add(plugin);
  for (const reason of refusal.reasons) outcome.reasons.set(reason, 0);
  for (const node of nodesOf(snapshot)) {
    if (refusal.resolvable) outcome.resolvable.push(node);
    watch?.filtered(node, plugin, refusal);
  }
}
