// Remembers what plugins said about each node for pods with equal needs, so that only changed nodes are judged again
// for the next pod. It holds results of `isLocal` plugins only, which depend on nothing but these needs and the node. A
// decision without it has the same result.
import { type ActiveFilter, checkNode, type Rejection } from './filters.ts';
import type { CycleInput, SchedulerPlugin } from './framework.ts';
import type { NodeInfo } from './node-info.ts';
import type { PodInfo } from './pod-info.ts';
import type { Profile } from './profile.ts';
import type { PlacedCounts } from './placed-counts.ts';

/** The nodes that can take a pod, with their indexes in the snapshot. */
export interface FeasibleNodes {
  readonly nodes: readonly NodeInfo[];
  readonly indexes: readonly number[];
}

/** In smaller clusters, a decision is fast enough. */
const MIN_NODES = 100;
/** Limits the memory. Pods of many Deployments have equal needs. */
const MAX_TEMPLATES = 8;

/** Arrays by the node's index in the snapshot, because a loop over thousands of objects would be slower. */
export class TemplateMemo {
  readonly #nodes: (NodeInfo | undefined)[] = [];
  readonly #rejections: (Rejection | undefined)[] = [];
  /** The scores before normalisation, by the plugin's index in the profile. NaN if they are not known. */
  readonly #scores = new Map<number, Float64Array>();

  check(filters: readonly ActiveFilter[], node: NodeInfo, index: number): Rejection | undefined {
    if (this.#nodes[index] === node) return this.#rejections[index];
    const rejection = checkNode(filters, node);
    this.#nodes[index] = node;
    this.#rejections[index] = rejection;
    for (const scores of this.#scores.values()) scores[index] = Number.NaN;
    return rejection;
  }

  /** Writes the scores of all feasible nodes to `scores`. The nodes must have been checked in the same decision. */
  score(
    score: NonNullable<SchedulerPlugin['score']>,
    state: unknown,
    slot: number,
    { nodes, indexes }: FeasibleNodes,
    input: CycleInput,
    scores: number[],
  ): void {
    let known = this.#scores.get(slot);
    if (known === undefined || known.length < input.snapshot.size) {
      known = new Float64Array(input.snapshot.size).fill(Number.NaN);
      this.#scores.set(slot, known);
    }
    for (let i = 0; i < nodes.length; i++) {
      const index = indexes[i] as number;
      let value = known[index] as number;
      if (Number.isNaN(value)) {
        value = score(state, nodes[i] as NodeInfo, input);
        known[index] = value;
      }
      scores[i] = value;
    }
  }
}

export class TemplateMemos {
  readonly placed: PlacedCounts;
  readonly #memos = new Map<string, TemplateMemo>();

  constructor(placed: PlacedCounts) {
    this.placed = placed;
  }

  /** Undefined if the decision must look at every node anew. */
  memoFor({ schedulerName }: Profile, { snapshot, pod }: CycleInput): TemplateMemo | undefined {
    if (
      snapshot.size < MIN_NODES ||
      snapshot.nominated.size > 0 ||
      pod.hostPorts.length > 0 ||
      pod.others !== undefined
    )
      return undefined;
    const key = `${schedulerName} ${needsOf(pod)}`;
    let memo = this.#memos.get(key);
    if (memo !== undefined) return memo;
    memo = new TemplateMemo();
    const [oldest] = this.#memos.keys();
    if (this.#memos.size >= MAX_TEMPLATES && oldest !== undefined) this.#memos.delete(oldest);
    this.#memos.set(key, memo);
    return memo;
  }
}

/** Everything about a pod that local plugins look at. */
function needsOf({ milliCpu, memoryBytes, scoredMilliCpu, scoredMemoryBytes, pod: { spec } }: PodInfo): string {
  const placement = [spec.tolerations, spec.nodeSelector, spec.affinity?.nodeAffinity];
  return `${milliCpu} ${memoryBytes} ${scoredMilliCpu} ${scoredMemoryBytes} ${JSON.stringify(placement)}`;
}
